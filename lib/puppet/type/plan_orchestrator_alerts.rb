# frozen_string_literal: true

require_relative '../../puppet_x/plan/agent/alerts' unless Puppet.run_mode.server?

Puppet::Type.newtype(:plan_orchestrator_alerts) do
  @doc = <<~DOC
    @summary Shows the alerts of this host's orchestrator as warnings of the run.

    Declared by `galera::orchestrator`. Alerts are a port that is taken, certificates that expire soon or cannot be used,
    a refused declaration, and a full disk. The resource never changes and never fails. A `--noop` run does not ask,
    because the request could start the daemon.

    @example
      plan_orchestrator_alerts { '/run/plan-orchestrator/control.sock': }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc "The path of the orchestrator's control socket."
  end

  newproperty(:shown) do
    desc 'Whether the alerts were shown; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def retrieve
      PuppetX::Plan::Alerts.at(resource[:name]).each { |alert| resource.warning(alert) } unless resource.noop?
      :true
    end
  end
end
