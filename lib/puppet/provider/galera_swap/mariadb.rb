# frozen_string_literal: true

Puppet::Type.type(:galera_swap).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/restore/swap'

Puppet::Type.type(:galera_swap).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def swapped
    record.summary == { 'id' => resource[:id], 'state' => 'done' } ? :false : :true
  end

  # The cluster goes on without a member that could not begin the swap.
  def swapped=(_value)
    look = unit.look
    if !state.held? || look.running? || look.starting? || look.given_up
      raise Puppet::Error, "#{unit.name} is not stopped, so its data was not replaced"
    end

    state.await_recovery
    PuppetX::Galera::Restore::Swap.new(state).call
  rescue Puppet::Error, SystemCallError => e
    record.fail_with(e.message) unless state.swapping
    raise
  end

  def kept
    record.read['kept']
  end

  private

  def record
    @record ||= PuppetX::Galera::Background::JobRecord.new('restore', state)
  end
end
