# frozen_string_literal: true

# Puppet Server loads this file, too, and needs nothing of what a run needs: that is loaded when a run begins.
Puppet::Type.newtype(:plan_process) do
  @doc = <<-DOC
    @summary Runs a plan as a process on this node, from before the first resource of the catalog is applied.

    The process exchanges messages with its orchestrator while Puppet applies the catalog. After all other resources, Puppet
    applies the resources that the plan requests, in one or more batches, until the plan has nothing left to do or `wait` is
    over. The next run continues.

    Declare it directly, or in a define of your own such as `galera::host`. Events and reports then refer to the define.

    @example Your own plan in plans/node.plan of the module shop
      # plan shop::node {
      #   public String $greeting
      #   action greet {
      #     _ <- main::catalog_done
      #     File.new { title => '/etc/motd', content => "${greeting}\n" } -> resources_to_sync
      #   }
      # }
      plan_process { 'greeter':
        plan       => 'shop::node',
        bundle     => galera::plan_bundle('shop::node'),
        parameters => { 'greeting' => 'hello' },
      }

    @example A define around it; events are sent to Shop::Node['this']
      define shop::node (String $greeting) {
        plan_process { "Shop::Node[${title}]":
          plan       => 'shop::node',
          bundle     => galera::plan_bundle('shop::node'),
          parameters => { 'greeting' => $greeting },
        }
      }

    @example A member of a process in the orchestrator, admitted by the compiler
      plan_process { "Shop::Node[${title}]":
        plan       => 'shop::node',
        bundle     => galera::plan_bundle('shop::node'),
        parameters => { 'cluster' => 'shop_1' },
        cluster    => 'shop_1',
        admission  => galera::admission('shop_1', "Shop::Node[${title}]"),
      }
  DOC

  newproperty(:ensure) do
    desc 'Whether the process exists. With `absent` it leaves its orchestrator, and its state is removed.'
    newvalue(:present)
    newvalue(:absent)
    defaultto :present

    # The process tells what it does by the resources it applies, so there is nothing to report here.
    def retrieve
      should
    end

    def insync?(_current)
      true
    end
  end

  newparam(:process) do
    desc <<~DOC
      The name of the process, which identifies it together with the certname. A define uses its own reference, such as
      `Galera::Host[cluster_member]`. Any other name stands for `Plan_process[name]`.
    DOC
    isnamevar

    validate do |value|
      raise Puppet::Error, 'the title of a plan_process must not be empty' if value.to_s.strip.empty?
    end
  end

  newparam(:plan) do
    desc 'The name of the plan, such as `galera::host`.'

    validate do |value|
      next if value.to_s.match?(/\A[a-z][a-z0-9_]*(::[a-z][a-z0-9_]*)*\z/)

      raise Puppet::Error, "`plan` must be the name of a plan such as galera::host, not #{value.inspect}"
    end
  end

  newparam(:bundle) do
    desc 'The plan with everything that it uses, as returned by `galera::plan_bundle`.'

    validate do |value|
      next if value.is_a?(Hash) && value['files'].is_a?(Array)

      raise Puppet::Error, "`bundle` must be the result of galera::plan_bundle, not a #{value.class}"
    end
  end

  newparam(:parameters) do
    desc <<~DOC
      Values for the plan's public variables, by name. `Deferred` values are resolved before the first resource. Wrap a
      secret one in `Sensitive`, even if its function returns a `Sensitive`.
    DOC

    validate do |value|
      raise Puppet::Error, "`parameters` must be a hash, not a #{value.class}" unless value.is_a?(Hash)
    end
  end

  newparam(:cluster) do
    desc 'The title of the process in the orchestrator to which this one belongs; `$cluster` in the plan.'
  end

  newparam(:admission) do
    desc <<~DOC
      The signed permission to join the cluster, as returned by `galera::admission`. Without it the orchestrator rejects the
      process.
    DOC

    validate do |value|
      next if value.is_a?(String)

      raise Puppet::Error, "`admission` must be the result of galera::admission, not a #{value.class}"
    end
  end

  newparam(:formerly) do
    desc <<~DOC
      Names that the process may have had, each with its admission, as returned by `galera::former_admissions`. If the
      node has a process of the same plan under one of them, this resource continues it, and it keeps that name.
    DOC

    validate do |value|
      next if value.is_a?(Hash)

      raise Puppet::Error, "`formerly` must be the result of galera::former_admissions, not a #{value.class}"
    end
  end

  newparam(:named_by, array_matching: :all) do
    desc <<~DOC
      Names of `parameters` by which the orchestrator's plan knows the process, such as ['host']. Once the plan has
      acted on what it `takes_over`, they keep their values until the process leaves. Without `takes_over`, a former
      process with other values is continued only in the same cluster.
    DOC
  end

  newparam(:orchestrator) do
    desc "The URL of the orchestrator, or an array of those that share a store. Default: port 8146 of the node's Puppet
      Servers."

    validate do |value|
      next if value != [] && Array(value).all? { |url| url.to_s.match?(%r{\Ahttps://[^/]+/?\z}) }

      raise Puppet::Error, "`orchestrator` must be a URL such as https://puppet.example.com:8146, not '#{value}'"
    end
  end

  newparam(:wait) do
    desc 'The maximum number of seconds that a run waits for other processes.'
    defaultto 120

    validate do |value|
      next if value.to_s.match?(/\A\d+\z/)

      raise Puppet::Error, "`wait` must be a number of seconds, not #{value.inspect}"
    end

    munge { |value| Integer(value.to_s, 10) }
  end

  newparam(:takes_over, array_matching: :all) do
    desc <<~DOC
      Resources of the catalog that the plan takes over, as pairs of type and name: [['Service', 'mariadb']]. Puppet
      enforces their `ensure` only until the plan acts on them.
    DOC

    munge { |value| value.first.is_a?(Array) ? value : [value].reject(&:empty?) }
  end

  newparam(:acts_by, array_matching: :all) do
    desc "The resource types with which the plan acts on these resources, such as ['Galera_member']."

    munge { |value| [value].flatten }
  end

  newparam(:despite_failures) do
    desc 'With `true`, the plan also runs if a resource that this one requires has failed, for example to report that.'
  end

  newparam(:trusted) do
    desc "`$trusted` of the manifest, for the plan. The plan also finds the node's `certificate` (PEM) in it."
  end

  newparam(:server_facts) do
    desc '`$server_facts` of the manifest, for the plan.'
  end

  newparam(:watcher_run) do
    desc 'Internal: marks the catalog of a run that `galera-watch` starts. Not for manifests.'
  end

  # The run of this process; nil before the run began, or when the run leaves it out.
  attr_reader :run

  validate do
    next if self[:ensure] == :absent

    self.fail('`plan` is missing: set it to the name of a plan, such as shop::node') unless self[:plan]
    self.fail("`bundle` is missing: set it to galera::plan_bundle('#{self[:plan]}')") unless self[:bundle]
  end

  # The events of the catalog that wait for a word of this process.
  def awaited_by
    @awaited_by ||= []
  end

  # The events of the catalog that are addressed to this process.
  def events_sent
    @events_sent ||= []
  end

  def watcher_run?
    !self[:watcher_run].nil?
  end

  # By which others name the process.
  def reference
    title.match?(/\A[A-Z]\w*(::[A-Z]\w*)*\[.+\]\z/m) ? title : ref
  end

  # The process that it runs, which keeps its name when the resource is renamed.
  def identity
    require_relative '../../puppet_x/plan/agent/identity'
    @identity ||= PuppetX::Plan::Identity.new(self)
  end

  # Puppet asks each resource for more of them, before a run.
  def generate
    require_relative '../../puppet_x/plan/agent/place'
    @place ||= PuppetX::Plan::Place.behind(self)
    nil
  end

  # The plan runs from before the first change. Where the host is left out it does not, and yet nobody else may act on
  # what the plan acts on.
  def pre_run_check
    require_relative '../../puppet_x/plan/agent/expiry'
    require_relative '../../puppet_x/plan/agent/run'
    return if gone?

    run = PuppetX::Plan::Run.new(self)
    return run.hold if deselected? || !scheduled?

    PuppetX::Plan::Expiry.warnings.each { |text| warning(text) } if self[:cluster]
    @run = run
    @place.run = run if @place
    run.start
  end

  private

  # Absent, and nothing is left of it.
  def gone?
    return false unless self[:ensure] == :absent

    !File.exist?(PuppetX::Plan::Run.state_file(identity.reference)) || identity.continued_by_another?
  end

  # By `--tags` and `--skip_tags`, as the transaction will see it.
  def deselected?
    return false unless catalog.host_config?

    wanted = Puppet[:tags].to_s.split(/\s*,\s*/)
    unwanted = Puppet[:skip_tags].to_s.split(/\s*,\s*/)
    (!wanted.empty? && !tagged?(*wanted)) || (!unwanted.empty? && tagged?(*unwanted))
  end

  def scheduled?
    schedule = self[:schedule] && catalog.resource(:schedule, self[:schedule])
    return true if schedule.nil? || Puppet[:ignoreschedules]

    schedule.match?(Puppet::Util::Storage.cache(self)[:checked].to_i)
  end
end
