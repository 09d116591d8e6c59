# frozen_string_literal: true

Puppet::Type.type(:db_snapshot_leftover).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/member/member_state'

Puppet::Type.type(:db_snapshot_leftover).provide(:mariadb) do
  desc 'MariaDB run by systemd, on Linux.'

  # What is needed to look closer is loaded when there is something to look at.
  def left?
    begun = state.installing
    return false if begun.nil? || resource.awaited_datadirs.include?(begun['datadir'])

    require_relative '../../../puppet_x/galera/snapshot/installation'
    require_relative '../../../puppet_x/galera/mariadb/unit'
    look = PuppetX::Galera::Unit.new(resource[:service]).look
    return false if look.running? || look.given_up

    installation(begun).removable?
  end

  def remove
    installation(state.installing).remove
  end

  private

  def installation(begun)
    PuppetX::Galera::Snapshot::Installation.new(
      datadir: PuppetX::Galera::Datadir.new(begun['datadir']), state: state, user: resource[:user], timeout: 600
    )
  end

  def state
    @state ||= PuppetX::Galera::MemberState.new
  end
end
