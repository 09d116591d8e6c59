# frozen_string_literal: true

Puppet::Type.type(:galera_stop).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/resources/planned_act'
require_relative '../../../puppet_x/galera/drain/write_pause'
require_relative '../../../puppet_x/galera/backup/last_writes'

Puppet::Type.type(:galera_stop).provide(:mariadb) do
  include PuppetX::Galera::PlannedAct

  desc 'MariaDB run by systemd, on Linux.'

  def stopped
    return :not_now if outdated?

    look = unit.look
    return :true if state.held? && !(look.running? || look.starting? || look.given_up)

    PuppetX::Galera::WritePause.new(server).wait(resource[:settle]) unless resource.noop?
    @reason = obstacle
    @reason ? :not_now : :false
  end

  # The hold comes first, so that nothing can start mariadbd again behind the stop.
  def stopped=(_value)
    state.hold
    resource[:archive] == :true ? stop_and_archive : stop_server
  end

  def plan_data
    { 'reason' => @reason }
  end

  private

  def stop_and_archive
    warnings = PuppetX::Galera::Backup::LastWrites.new(resource[:service]).around_stop { stop_server }
    warnings.each { |text| resource.warning(text) }
  end

  def stop_server
    unit.stop(patience: PuppetX::Galera::Unit::STOP_PATIENCE)
    state.withdraw_token
  end
end
