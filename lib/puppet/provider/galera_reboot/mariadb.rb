# frozen_string_literal: true

Puppet::Type.type(:galera_reboot).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/drain/shutdown_limits'
require_relative '../../../puppet_x/galera/resources/planned_act'

Puppet::Type.type(:galera_reboot).provide(:mariadb) do
  include PuppetX::Galera::PlannedAct

  desc 'MariaDB run by systemd, on Linux.'

  def begun
    return :not_now if outdated?

    @reason = obstacle if resource[:members]
    @reason = 'no file asks for the reboot any more' if resource[:files]&.none? { |path| File.exist?(path) }
    @reason ? :not_now : :false
  end

  # The shutdown may end the command before it returns.
  def begun=(_value)
    PuppetX::Galera::Drain::ShutdownLimits.lift_for_reboot if resource[:members]
    result = PuppetX::Galera::Command.run('/bin/sh', '-c', resource[:command], timeout: 120)
    return if result.ok? || result.status == 128 + Signal.list.fetch('TERM')

    raise Puppet::Error, "the machine was not rebooted, because reboot_command failed: #{result.complaint}"
  end

  def plan_data
    { 'reason' => @reason }
  end
end
