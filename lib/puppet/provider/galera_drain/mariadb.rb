# frozen_string_literal: true

Puppet::Type.type(:galera_drain).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/drain/handover'
require_relative '../../../puppet_x/galera/drain/hook'
require_relative '../../../puppet_x/galera/drain/shutdown_limits'
require_relative '../../../puppet_x/galera/member/marker'
require_relative '../../../puppet_x/galera/resources/planned_act'

Puppet::Type.type(:galera_drain).provide(:mariadb) do
  include PuppetX::Galera::PlannedAct

  desc 'MariaDB run by systemd, on Linux.'

  # Never in sync: a drain that a killed agent run has begun is repeated, and so is its end.
  def ensure
    return :drained if resource[:ensure] == :serving
    return :not_now if outdated?

    @reason = obstacle
    @reason ? :not_now : :serving
  end

  def ensure=(value)
    value == :drained ? drain : serve
  end

  def plan_data
    { 'drained' => @drained == true, 'started' => marker.exist?, 'reason' => @reason }
  end

  private

  # An obstacle may have come up while the clients left.
  def drain
    service = unit.look
    marker.write(service.invocation)
    PuppetX::Galera::Drain::ShutdownLimits.lift_for_server(service.main_pid, marker.path) if service.running?
    run_hook('drain')
    pending = handover.wait_for_clients if service.running?
    @reason = obstacle
    @drained = @reason.nil?
    return unless pending && @drained

    warning("#{pending} after #{resource[:timeout]} s, and the server is stopped all the same; to give clients more " \
            "time, raise drain_timeout, or shorten the lifetime of their pools' connections")
  end

  def serve
    pending = handover.wait_until_caught_up
    warning("the member takes clients again, although #{pending} after #{resource[:timeout]} s") if pending
    marker.remove
    run_hook('undrain')
    handover.wait_for_load_balancers
  end

  def run_hook(action)
    return unless resource[:command]

    PuppetX::Galera::Drain::Hook.new(action, resource[:command], server: server, timeout: resource[:timeout]).run
  end

  def marker
    PuppetX::Galera::Drain::Marker.new(state)
  end

  def handover
    @handover ||= PuppetX::Galera::Drain::Handover.new(server, timeout: resource[:timeout])
  end
end
