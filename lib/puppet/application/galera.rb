# frozen_string_literal: true

require 'puppet/application/face_base'
require_relative '../../puppet_x/galera/cli/arguments'
require_relative '../../puppet_x/galera/cli/failure'
require_relative '../../puppet_x/galera/cli/nagios_status'
require_relative '../../puppet_x/galera/cli/status_watch'
require_relative '../../puppet_x/galera/cli/suggestion'

# `puppet galera`: the flags, errors and exit codes of all actions. Only here may names be short or left out. Bolt tasks
# call the face, with exact names.
class Puppet::Application::Galera < Puppet::Application::FaceBase # rubocop:disable Style/ClassAndModuleChildren
  include PuppetX::Galera::Cli

  EXIT_CODES = { 'healthy' => 0, 'maintenance' => 0, 'unknown' => 1 }.freeze
  NOT_HEALTHY = 2
  INTERRUPTED = 130
  RECOVERIES = %i[start bootstrap exclude].freeze
  WITHOUT_ORCHESTRATOR = "If the orchestrator stays away, 'puppet galera emergency_start' on a member shows how to " \
                         "start the cluster without it.\n"
  NO_SUCH_OPTION = [OptionParser::InvalidOption, OptionParser::AmbiguousOption].freeze
  # Not --orchestrator: a second URL may be meant to replace the first, and the command would go to the wrong site.
  LISTS = %i[accept ignore skip].freeze

  # Puppet declares the action's options through this method. Its own handler keeps only the last value.
  def self.option(*declaration, &handler)
    flag = declaration.grep(/\A--/).first.sub('[no-]', '')[/\A[^ =]+/]
    name = flag.delete_prefix('--').tr('-', '_').to_sym
    handler ||= proc { |value| options[name] = combined(flag, value, list: LISTS.include?(name)) }
    super(*declaration, &handler)
  end

  option('--render-as FORMAT') { |format| self.render_as = combined('--render-as', format).to_sym }
  option('--json') { |_| self.render_as = :json }
  option('--dry-run')
  option('--yes')

  # Puppet's own handler exits with 0, and a script would go on as if the member had stopped.
  def preinit
    super
    Signal.trap(:INT) do
      $stderr.write("Interrupted. Work that the cluster has accepted goes on.\n")
      exit(INTERRUPTED)
    end
  end

  def parse_options
    @typed = command_line.args.map(&:scrub)
    super
  rescue OptionParser::ParseError, ArgumentError => e
    Puppet::Util::Log.newdestination(:console)
    self.render_as = :json if @typed.join(' ').match?(/(\A| )--(json|render-as[ =]json)( |\z)/)
    fail_with(e.is_a?(ArgumentError) ? e : ArgumentError.new(option_error(e)))
  end

  # OptionParser expands an unknown flag to the Puppet setting that it abbreviates, and Puppet then ignores it. So
  # `restore --to 9:05` would match top_level_facts_soft_limit, and restore the backup without any later transaction.
  # This refuses such abbreviations, and also the setting `--name`, which users mistake for a way to name a member.
  def handlearg(flag, value)
    setting = Puppet.settings.setting(flag.sub(/\A--(\[no-\])?/, ''))
    typed = @typed.grep(/\A-/).map { |word| word[/\A[^=]*/].sub(/\A--?(no-)?/, '').tr('-', '_') }
    raise OptionParser::InvalidOption if setting.name == :name || (typed & [setting.name.to_s, setting.short]).empty?

    super
  end

  def main
    words = arguments[0...-1]
    answer_nagios(NagiosStatus.within(options[:timeout]) { invoke(words) }) if options[:nagios]
    watch(words) if options[:watch]
    result = @is_default_action && words.any? ? invoke_without_action(words) : invoke(words)
    puts render(result, arguments)
    exit(EXIT_CODES.fetch(health_of(result) || 'healthy', NOT_HEALTHY))
  rescue StandardError => e
    fail_with(with_known_clusters(e))
  end

  private

  def usage
    face.usages.fetch(action.name)
  end

  def answer_nagios(status)
    puts status
    exit(status.exit_code)
  end

  def watch(words)
    Signal.trap(:INT) { exit(INTERRUPTED) }
    StatusWatch.run($stdout) { render(invoke(words), arguments) }
  end

  def invoke(words)
    given = options.reject { |name, _| %i[yes dry_run].include?(name) && !action.option?(name) }
    as_noop = options[:dry_run] && !given[:dry_run]
    given[:noop] = true if as_noop
    result = face.public_send(action.name, *Arguments.new(usage, words, given).complete)
    step = result['to_do_it'] if as_noop && result.is_a?(Hash)
    step ? result.merge('to_do_it' => step.sub('--noop', '--dry-run')) : result
  end

  # `puppet galera WORD` is the status of a cluster, if there is one of that name.
  def invoke_without_action(words)
    raise ArgumentError, no_action(words) if words.size > 1

    status = invoke(words)
    raise ArgumentError, no_action(words) if status['clusters'].empty? && intended(words)

    status
  rescue Puppet::Error => e
    raise unless Failure.kind(e) == 'unknown-cluster'

    raise ArgumentError, "#{e.message}, and #{no_action(words)}"
  end

  def intended(words)
    Suggestion.command(words, face.actions.map(&:to_s))
  end

  def no_action(words)
    command = intended(words)
    fault = face.action?(words.first) ? 'options come after the action' : "'#{words.first}' is not an action"
    command ? "#{fault}; did you mean '#{command}'?" : fault
  end

  # The value of an option, given its earlier ones. An empty item of a list is probably an unset shell variable.
  def combined(flag, value, list: false)
    @values ||= Hash.new([].freeze)
    values = @values[flag] |= [value]
    return value if values.size == 1
    return values.join(',') if list && values.none?(&:empty?)

    raise ArgumentError, "#{flag} was given more than once, as #{values.map(&:inspect).join(' and ')}; give it once"
  end

  def option_error(error)
    flag = error.args.first[/\A[^=]*/]
    words = @typed.take_while { |word| !word.start_with?('-') }
    return "the action comes first: puppet galera <action> #{flag}" unless action
    return no_action(words) if @is_default_action && intended(words)
    return error.message unless NO_SUCH_OPTION.include?(error.class)

    "'#{action.name}' has no option #{flag}#{Suggestion.text(flag, usage.flags)}"
  end

  # `status` and `members` do not ask for the names first, since they work without an orchestrator.
  def with_known_clusters(error)
    return error unless Failure.kind(error) == 'unknown-cluster' && !usage.needs_cluster?

    Names.new(PuppetX::Plan::Operator.at(options[:orchestrator])).unknown_cluster(arguments.first)
  rescue PuppetX::Plan::Operator::Failed
    error
  end

  def health_of(result)
    return result.health if result.respond_to?(:health)
    return unless result.is_a?(Hash)

    result['finished'] == false ? 'unfinished' : result['health']
  end

  def fail_with(error)
    answer_nagios(NagiosStatus.new('unknown', error.message)) if @typed.include?('--nagios')
    Puppet.log_exception(error)
    $stderr.write(WITHOUT_ORCHESTRATOR) if RECOVERIES.include?(action&.name) && Failure.kind(error) == 'unavailable'
    named = " #{action.name}" if action && !@is_default_action
    $stderr.write("See 'puppet galera#{named} --help'.\n") if error.is_a?(ArgumentError)
    puts render_as.render(Failure.to_h(error)) if %i[json yaml].include?(render_as&.name)
    exit(1)
  end
end
