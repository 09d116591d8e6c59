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
    postpone_refreshes unless @installing
  end

  # Called by the plan's check, after all resources of the catalog
  def after_catalog
    traversal = @watch.traversal
    restarts.postpone if traversal.missed_refresh?(service_resource)
    status = traversal.status(service_resource)
    installing = @installing && (status.nil? || status.skipped || !service.running?)
    record.update(installing: installing) unless record.exist? && record.installing? == installing
  end

  def record
    require_relative '../../puppet_x/galera/rolling/record'
    PuppetX::Galera::Rolling::Record.of(service_resource ? service_resource[:name] : self[:service])
  end

  def service
    require_relative '../../puppet_x/galera/rolling/service'
    PuppetX::Galera::Rolling::Service.new(service_resource)
  end

  def restarts
    require_relative '../../puppet_x/galera/rolling/health'
    require_relative '../../puppet_x/galera/rolling/restarts'
    health = PuppetX::Galera::Rolling::Health.new(service, self[:health_command], quiet: @secret_command)
    PuppetX::Galera::Rolling::Restarts.new(service, record, health, timeout: self[:health_timeout])
  end

  def give_back
    pending = service_resource ? restarts.pending? : record.pending?
    warning("a change still waits for a restart of #{self[:service]}: restart it yourself") if pending
    record.remove
  end

  private

  def set_sensitive_parameters(names) # rubocop:disable Naming/AccessorMethodName -- Puppet's name
    @secret_command = names.include?(:health_command)
    super(names - [:health_command])
  end

  def service_resource
    catalog.resource(:service, self[:service])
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
      owner.restarts.postpone
      notice('not restarted here: it restarts in its turn')
    end
  end
end
