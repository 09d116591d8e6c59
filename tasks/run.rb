# frozen_string_literal: true

require 'json'
require 'stringio'

# Runs a Bolt task as an action of `puppet galera`. That is the target's own copy, which matches its orchestrator. It is
# called in this process, so that no parameter can be taken for an option.
class GaleraTask
  CONFIRM = 'run the task again with confirm=true, and without --noop'
  # The target needs this release or the last one. Its library names only the release before its own.
  PEER_OF_LAST_RELEASE = '0.8.0'
  GET_MODULE = "Run the task on the orchestrator's host, after 'puppet agent -t' there."
  RESTORE_OPTIONS = %w[timeout title from backup until until_seqno latest skip cancel].freeze
  COPY_OPTIONS = %w[backup until until_seqno latest skip directory remove].freeze
  TASKS = {
    'status' => -> { status },
    'members' => -> { members },
    'history' => -> { invoke(:history, [@cluster], options('since', 'commands', 'limit')) },
    'check_upgrade' => -> { invoke(:check_upgrade, [@parameters['release']], options('service')) },
    'copy_store' => -> { invoke(:copy_store, [], options('directory', 'keep')) },
    'start' => -> { start },
    'stop' => -> { change(:stop, [], 'timeout') },
    'demote' => -> { change(:demote, [], 'timeout', 'title', 'force') },
    'promote' => -> { on_replica(:promote, [], 'force', 'undo', 'title') },
    'replica' => -> { on_replica(:replica, [*@parameters['action']], 'until', 'until_seqno') },
    'restart' => -> { change(:restart, [*@member], 'timeout', 'reboot', 'cancel', 'allow_read_only', 'force') },
    'switchover' => -> { change(:switchover, [*@member], 'timeout', 'max_wait', 'cut') },
    'maintenance' => lambda {
      change(:maintenance, [@member, switch], 'timeout', 'for', 'until', 'allow_read_only', 'force')
    },
    'rebuild' => -> { change(:rebuild, [@member], 'timeout', 'from', 'discard', 'cancel', 'force') },
    'open_copy' => -> { invoke(:open_copy, [*@parameters['directory']], options('close', 'service')) },
    'explain_start' => -> { invoke(:explain_start, [], options('service')) },
    'pause' => -> { change(:pause, [], 'timeout', 'for', 'until') },
    'resume' => -> { change(:resume, [], 'timeout') },
    'backup' => -> { job(:backup, 'timeout', 'title') },
    'backups' => -> { backups },
    'statements' => -> { on_member(:statements, 'around', 'within', 'match', 'transactions', 'limit') },
    'restore_copy' => -> { on_member(:restore_copy, *COPY_OPTIONS) },
    'restore_table' => -> { restore_table },
    'compare' => -> { job(:compare, 'timeout') },
    'doctor' => -> { doctor },
    'restore' => -> { change(:restore, [], *RESTORE_OPTIONS) },
    'emergency_start' => -> { emergency_start },
    'emergency_join' => -> { emergency(:emergency_join, [@parameters['line']]) },
    'exclude' => -> { change(:exclude, [@member], 'forget') },
    'forget_replica' => -> { change(:forget_replica, [@member]) },
    'bootstrap' => -> { change(:bootstrap, [@member]) }
  }.freeze

  # What Bolt shows as a failure
  class Error < StandardError
    def initialize(kind, message, result = {})
      super(message)
      @kind = kind
      @result = result
    end

    def to_h
      @result.merge('_error' => { 'kind' => "galera/#{@kind}", 'msg' => message, 'details' => {} })
    end
  end

  def initialize(parameters)
    @parameters = parameters
    @cluster, @member = parameters.values_at('cluster', 'member')
    @apply = parameters['confirm'] == true && !parameters['_noop']
  end

  def run
    task = TASKS.fetch(@parameters['_task'].to_s.delete_prefix('galera::')) do
      raise Error.new('invalid-input', "there is no task #{@parameters['_task'].inspect}")
    end
    instance_exec(&task)
  end

  private

  # The command falls back to the node's stored state, which a plan would mistake for the cluster's.
  def status
    result = invoke(:status, [*@cluster], options('max_age'))
    return result if result['source'] == 'orchestrator'

    raise Error.new('unavailable', result['note'])
  end

  def members
    rows = status['clusters'].flat_map do |cluster|
      cluster['members'].map { |member| { 'cluster' => cluster['cluster'] }.merge(member) }
    end
    { 'members' => rows }
  end

  def backups
    given = options('from', 'adopt', 'rehearse', 'verify')
    invoke(:backups, [*@parameters['title']], given.merge(@apply ? { yes: true } : {}))
  end

  def on_member(action, *names)
    invoke(action, [*@parameters['title']], options('from', *names))
  end

  def on_replica(action, arguments, *names)
    result = invoke(action, arguments, options(*names).merge(@apply ? { yes: true } : { noop: true }))
    result.key?('done') ? checked(result) : result
  end

  def restore_table
    given = options('as', 'service').merge(@apply ? { yes: true } : {})
    checked(invoke(:restore_table, @parameters.values_at('schema', 'table'), given))
  end

  # The command acts without --yes and returns a status. The task behaves like the other tasks.
  def start
    preview = invoke(:start, [@cluster], options.merge(dry_run: true)).merge('finished' => nil, 'status' => nil)
    return checked(preview) unless @apply

    last = invoke(:start, [@cluster], options('timeout', 'reason'))
    result = preview.merge('done' => true, 'waits_for' => [])
    return checked(result) if @parameters['timeout'].to_s.match?(/\A0[^1-9]*\z/)

    finished = last['finished'] == true
    checked(result.merge('finished' => finished, 'status' => (last unless finished)))
  end

  # These change nothing in the cluster, so they need no confirmation.
  def job(action, *names)
    result = invoke(action, [@cluster], options(*names))
    raise Error.new('unfinished', 'The job has not finished in time.', result) if result['finished'] == false
    raise Error.new('different', 'The members have different rows.', result) if result['health'] == 'different'
    raise Error.new('unchecked', 'Not everything could be compared.', result) if result['health'] == 'unknown'

    result
  end

  def doctor
    result = invoke(:doctor, [@cluster], options('timeout', 'ignore', 'bundle'))
    raise Error.new('at-risk', 'The doctor has found problems.', result) if result['health'] == 'at_risk'
    raise Error.new('unchecked', 'Not everything could be checked.', result) if result['health'] == 'unknown'

    result
  end

  def emergency_start
    emergency(:emergency_start, @parameters['lines'] || [], options('prepare').merge(@apply ? { yes: true } : {}))
  end

  def emergency(action, arguments, flags = {})
    accepted = Array(@parameters['accept']).join(',')
    result = invoke(action, arguments, options('timeout').merge(flags, accept: accepted))
    return result if result['health'] == 'healthy'

    reason = result['refusal'] || result['risks'].map { |name, text| "risk '#{name}': #{text}" }.join('; ')
    raise Error.new('refused', PuppetX::Plan::Table.printable(reason), result) if result['health'] == 'blocked'

    raise Error.new('unfinished', 'The member is not Synced yet.', result)
  end

  def switch
    { 'begin' => 'on', 'end' => 'off' }.fetch(@parameters['action']) do
      raise Error.new('invalid-input', "action must be 'begin' or 'end'")
    end
  end

  def change(action, arguments, *names)
    checked(invoke(action, [@cluster, *arguments], options('reason', *names).merge(@apply ? { yes: true } : {})))
  end

  def checked(result)
    result = result.merge('to_do_it' => (CONFIRM unless result['done']))
    return result unless result['finished'] == false

    cluster = result['status']['clusters'].first
    reasons = cluster['waits_for'].map { |text| "it waits for #{text}" } + cluster['doubts'] + run_obstacles(cluster)
    summary = "The work has not finished. The health of #{@cluster} is '#{cluster['health']}'"
    raise Error.new('unfinished', PuppetX::Plan::Table.printable([summary, *reasons].join('; ')), result)
  end

  def run_obstacles(cluster)
    cluster['members'].filter_map { |row| "#{row['certname']}: #{row['run_obstacle']}" if row['run_obstacle'] }
  end

  # As the command line gives them: a flag is true or absent, and any other value is text.
  def options(*names)
    given = @parameters.slice('orchestrator', *names).select { |_, value| value }
    given.to_h { |name, value| [name.to_sym, value == true || value.to_s] }
  end

  def invoke(action, arguments, options)
    raise Error.new('not-installed', "The module on this host is too old. #{GET_MODULE}") if too_old?(action)

    options = options.merge(noop: true) if @parameters['_noop']
    begin
      without_progress { face.public_send(action, *arguments, options) }
    rescue ArgumentError => e
      raise Error.new('invalid-input', e.message)
    rescue Puppet::Error => e
      raise Error.new(kind_of(e), e.message)
    end
  end

  # An old command may lack options, or act in spite of --noop.
  def too_old?(action)
    return true unless face.action?(action) && defined?(PuppetX::Plan::Operator::OLDEST_PEER_RELEASE)

    Gem::Version.new(PuppetX::Plan::Operator::OLDEST_PEER_RELEASE) < Gem::Version.new(PEER_OF_LAST_RELEASE)
  end

  # Over SSH with a tty, standard error would be mixed into the JSON.
  def without_progress
    original = $stderr
    $stderr = StringIO.new
    yield
  ensure
    $stderr = original
  end

  def kind_of(error)
    case error.cause
    when PuppetX::Plan::Operator::NotTaken then error.cause.code == 'malformed' ? 'invalid-input' : 'refused'
    when PuppetX::Plan::Operator::UnknownCluster then 'unknown-cluster'
    else 'unavailable'
    end
  end

  # Where `puppet` finds a subcommand: among the agent's plugins, and in the modules of its environment.
  def face
    @face ||= begin
      require 'puppet'
      Puppet.initialize_settings
      Puppet.lookup(:environments).get(Puppet[:environment])&.each_plugin_directory { |lib| $LOAD_PATH << lib }
      require 'puppet/face'
      require 'puppet/face/galera'
      Puppet::Face[:galera, :current]
    end
  rescue LoadError => e
    raise Error.new('not-installed', "'puppet galera' is not available to this account (#{e.message}). #{GET_MODULE}")
  end
end

begin
  puts JSON.generate(GaleraTask.new(JSON.parse($stdin.read.force_encoding(Encoding::UTF_8))).run)
rescue GaleraTask::Error => e
  puts JSON.generate(e.to_h)
  exit 1
end
