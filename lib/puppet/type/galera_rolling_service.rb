# frozen_string_literal: true

# @api private
Puppet::Type.newtype(:galera_rolling_service) do
  @doc = <<~DOC
    @summary Postpones the restarts of a `service` of the catalog, for `galera::rolling_service`.

    A refresh of the service is recorded on the node instead of restarting it. This applies wherever the two resources
    stand in the catalog, and also in a run whose tags select only the service.

    @api private
  DOC

  newparam(:service, namevar: true) do
    desc 'The title or the name of the `service` resource.'
  end

  newparam(:health_command) do
    desc 'A shell command that passes while the service is healthy.'
  end

  newparam(:health_timeout) do
    desc 'The seconds for which a run repeats that command after a restart.'
    defaultto 300
    munge { |value| Integer(value) }
  end

  newproperty(:ensure) do
    desc 'With `absent`, Puppet restarts the service again when it is notified.'
    newvalue(:present)
    newvalue(:absent) { resource.give_back }
    defaultto :present

    def retrieve
      should == :present || resource.record.exist? ? :present : :absent
    end
  end

  # A catalog without the service fails before it changes anything. With a misspelt name, all nodes would restart at
  # the same moment.
  def pre_run_check
    return if self[:ensure] == :absent

    require_relative '../../puppet_x/plan/agent/traversal'
    check_service
    @watch = PuppetX::Plan::Traversal::Watch.new(catalog)
    @installing = installing?
    return if @installing

    postpone_refreshes
    observe_execs
    hold_package_restarts
  end

  # Called by the plan's check, after all resources of the catalog
  def check
    status = traversal.status(service_resource)
    applied = !status.nil? && !status.skipped
    note_missed_refreshes
    note_installation(applied)
    restarts.check(start_by_puppet(status))
    restarts.repeat_refused(traversal.applied(execs.refused)) if applied && !service.noop?
  end

  # Like Puppet, it then refreshes the rolling services that subscribe to this one.
  def restart(force:)
    pending.force if force
    subscribers = others.select { |other| traversal.notifies?(service_resource, other.service_resource) }
    restarts.restart { subscribers.reject { |other| other.service.noop? }.each { |other| other.pending.add } }
  end

  # Waits until the rolling services that come first have had their chance in this run.
  def follow
    require_relative '../../puppet_x/galera/rolling/task'
    first = behind
    PuppetX::Galera::Rolling::Task.wait_until(Float::INFINITY) { first.none?(&:plan_running?) }
  end

  def findings
    restarts.findings.merge('behind' => behind.map { |other| other.service.ref })
  end

  def record
    require_relative '../../puppet_x/galera/rolling/record'
    PuppetX::Galera::Rolling::Record.of(service_resource ? service_resource[:name] : self[:service])
  end

  def service
    require_relative '../../puppet_x/galera/rolling/service'
    PuppetX::Galera::Rolling::Service.new(service_resource)
  end

  def pending
    require_relative '../../puppet_x/galera/rolling/pending'
    PuppetX::Galera::Rolling::Pending.new(service, record, execs, packages)
  end

  def give_back
    waits = service_resource ? pending.any? : record.pending?
    warning("a change still waits for a restart of #{self[:service]}: restart it yourself") if waits
    warning("#{self[:service]} is in an unfinished turn: run its after_restart yourself") if record.step
    packages.release
    record.remove
  end

  # The block refreshes +exec+. If that fails, Puppet drops the refresh that the exec would have passed on.
  def observe(exec, &refresh)
    return yield unless traversal.before?(exec, service_resource)

    files = traversal.notifiers(exec).select { |one| one.type == :file }
    begin
      execs.observe(exec, files.map { |file| file[:path] }, &refresh)
    rescue StandardError
      pending.add if traversal.notifies?(exec, service_resource) && !service.noop?
      raise
    end
  end

  def service_resource
    catalog.resource(:service, self[:service])
  end

  def unfinished?
    service.running? && (pending.any? || restarts.in_turn?)
  end

  def plan_running?
    catalog.resources.any? do |one|
      one.type == :plan_process && one[:plan] == 'galera::rolling::service' &&
        one[:parameters]['service'] == title && one.run&.open?
    end
  end

  private

  def set_sensitive_parameters(names) # rubocop:disable Naming/AccessorMethodName -- Puppet's name
    @secret_command = names.include?(:health_command)
    super(names - [:health_command])
  end

  def traversal
    @watch.traversal
  end

  def execs
    require_relative '../../puppet_x/galera/rolling/execs'
    @execs ||= PuppetX::Galera::Rolling::Execs.new(catalog, record)
  end

  def packages
    require_relative '../../puppet_x/galera/rolling/packages'
    PuppetX::Galera::Rolling::Packages.new(service, ref)
  end

  def restarts
    require_relative '../../puppet_x/galera/rolling/restarts'
    commands = catalog.resource(:galera_rolling_commands, title)&.by_step || {}
    PuppetX::Galera::Rolling::Restarts.new(service, record, pending, health, commands)
  end

  # A short health_timeout limits the repetitions, and still leaves one attempt half a minute.
  def health
    require_relative '../../puppet_x/galera/rolling/health'
    require_relative '../../puppet_x/galera/rolling/shell_command'
    limits = { seconds: [self[:health_timeout], 30].max, secret: @secret_command }
    line = self[:health_command]
    command = line && PuppetX::Galera::Rolling::ShellCommand.new('health_command', line, **limits)
    PuppetX::Galera::Rolling::Health.new(service, command, self[:health_timeout])
  end

  def others
    catalog.resources.grep(self.class).select { |other| !other.equal?(self) && other[:ensure] == :present }
  end

  # A service in its turn waits for none: it counts as away, so one in the same group would never get a turn.
  def behind
    first = others.select { |other| traversal.before?(other.service_resource, service_resource) }
    first.empty? || restarts.in_turn? ? [] : first.select(&:unfinished?)
  end

  def note_missed_refreshes
    pending.add if traversal.missed_refresh?(service_resource)
    return if @installing

    skipped = catalog.resources.select { |one| one.type == :exec && traversal.missed_refresh?(one) }
    execs.note_skipped(skipped.select { |exec| traversal.before?(exec, service_resource) })
  end

  def start_by_puppet(status)
    return unless status&.events&.any? { |event| event.name == :service_started && event.status == 'success' }

    !@installing && traversal.notified?(service_resource) ? :changed : :unchanged
  end

  def note_installation(applied)
    installing = @installing && !(applied && service.running?)
    record.update(installing: installing) unless record.exist? && record.installing? == installing
    hold_package_restarts if @installing && !installing
  end

  # A catalog that manages the policy has the last word. A full disk must not keep the catalog from being applied.
  def hold_package_restarts
    policy = packages.class::POLICY
    packages.hold_restarts unless service.noop? || catalog.resource(:file, policy)
  rescue SystemCallError => e
    warning("cannot set up #{policy}, so a package upgrade would restart the service without a turn: #{e.message}")
  end

  def check_service
    unless service_resource
      titles = catalog.resources.select { |one| one.type == :service }.map(&:title).sort
      self.fail("the catalog has no Service[#{self[:service]}]: set 'service' to the title of the service resource. " \
                "Its services are: #{titles.empty? ? 'none' : titles.join(', ')}")
    end
    owner = catalog.resources.find do |one|
      one.type == :plan_process && Array(one[:takes_over]).include?(['Service', service_resource[:name]])
    end
    self.fail("#{owner.reference} restarts #{service_resource.ref} already: remove this resource") if owner
  end

  # Debian's packages start their service with the default settings. Until it is installed, the service must get
  # its real settings at once, or a new cluster would never reach its quorum.
  def installing?
    record.exist? ? record.installing? : !service.running?
  rescue Puppet::Error => e
    debug("#{service.ref} is not installed yet: #{e.message}")
    true
  end

  def postpone_refreshes
    owner = self
    service_resource.define_singleton_method(:refresh) do
      owner.pending.add_and_load
      notice('not restarted here: it restarts in its turn')
    end
  end

  # The catalog's graph does not exist yet, so `observe` picks the execs that concern the service.
  def observe_execs
    owner = self
    observer = Module.new { define_method(:refresh) { owner.observe(self) { super() } } }
    catalog.resources.each { |one| one.singleton_class.prepend(observer) if one.type == :exec }
  end
end
