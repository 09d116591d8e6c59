# frozen_string_literal: true

require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?
require_relative '../../puppet_x/plan/agent/run_id' unless Puppet.run_mode.server?

# @api private
Puppet::Type.newtype(:galera_rolling_step) do
  @doc = <<~DOC
    @summary Checks or restarts the service of a `galera_rolling_service`.

    Requested by the plan of `galera::rolling_service`, which gets the state of the service as `data`.

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:service) do
    desc 'The title of the `galera_rolling_service`.'
  end

  newparam(:run) do
    desc 'The id of the agent run that may act. In any other run the resource does nothing.'
  end

  newparam(:force) do
    desc 'With `true`, the step `restart` restarts the service although no change is pending.'
  end

  newproperty(:step) do
    desc '`check` checks a new start, or one that has failed before. `follow` waits for the rolling services that
      come first in the catalog. `restart` makes a pending restart.'
    newvalue(:check)
    newvalue(:follow)
    newvalue(:restart) { resource.begin_restart }

    def retrieve
      return should unless resource.current?
      return resource.restart_due? ? :pending : should if should == :restart

      resource.begin_step
      should
    end

    def change_to_s(_current, _desired)
      'restarts in its turn'
    end
  end

  # A plan requests again what a killed run has left unfinished. The turn was valid only in that run.
  def current?
    self[:run] == PuppetX::Plan::RunId.of(catalog)
  end

  def restart_due?
    is_forced = self[:force] == true
    declaration.service.running? && (is_forced || declaration.pending.any?)
  end

  def begin_step
    start { self[:step] == :check ? declaration.check : declaration.follow }
  end

  def begin_restart
    start do
      declaration.restart(force: self[:force] == true)
      notice('restarted in its turn, and healthy again')
    end
  end

  # See PuppetX::Plan::Batch#going_on?
  def plan_continue
    @task&.resume
  end

  def start(&work)
    require_relative '../../puppet_x/galera/rolling/task'
    @task = PuppetX::Galera::Rolling::Task.new(&work)
  end

  def declaration
    catalog.resource(:galera_rolling_service, self[:service])
  end

  def plan_data
    declaration.findings.merge('step' => self[:step].to_s) if current?
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_rolling_step, applied_once: true)
