# frozen_string_literal: true

require_relative '../checks/advice'

module Lab
  # A person who reads `puppet galera status` and does only what it advises. The operator knows what was done to the
  # subject of the outage, and gives up its data first where the advice leaves a choice.
  class OutageOperator
    # They may lose data, so they are taken only when the other advice has not helped.
    DECISIONS = %i[exclude bootstrap].freeze
    # Seconds that the same advice must have stood, with and without other steps.
    PATIENCE = 100
    PATIENCE_WITHOUT_CHOICE = 10
    COMMAND_SECONDS = 60

    # `steps`: those that were taken. `runs`: of agents. `transcript`: what the operator read and did.
    attr_reader :steps, :runs, :transcript

    def initialize(outage, cluster)
      @outage = outage
      @server = cluster.server.machine
      @steps = []
      @runs = []
      @transcript = []
      @first_seen = {}
    end

    # Reads the status once. Returns whether it is healthy.
    def satisfied?
      @status = galera('status')
      @status.ok?
    end

    # Follows the status that was read last. Returns whether it had any advice.
    def act
      advised = Advice.steps(@status.out)
      advised = advised.reject { |step| step.action == :end_maintenance } if keeps_maintenance?
      decisions, harmless = advised.partition { |step| DECISIONS.include?(step.action) }
      age = Shell.now - (@first_seen[advised] ||= Shell.now)
      stuck = age > (harmless.empty? ? PATIENCE_WITHOUT_CHOICE : PATIENCE)
      decision = (decisions - steps).first if stuck
      (decision ? [decision] : merge_runs(harmless)).each { |step| take(step) }
      !advised.empty?
    end

    # The heading and the problems.
    def current_status
      status = galera('status')
      [status.out.lines.first, *Advice.paragraphs(status.out), status.err].join(' ').split.join(' ')
    end

    def galera(action, *)
      execute(@server, *@server.puppet, 'galera', action, Settings::CLUSTER, *)
    end

    private

    # The others must recover without that member, unless the cluster waits for it.
    def keeps_maintenance?
      !@status.ok? && !@status.out.include?('the end of the maintenance')
    end

    # Agents run at the same time, as they may wait for each other.
    def merge_runs(harmless)
      agents, others = harmless.partition { |step| step.action == :run_agent }
      agents.empty? ? others : [*others, Advice::Step.new(:run_agent, agents.flat_map { |step| named(step) }.uniq.sort)]
    end

    def take(step)
      Shell.say "operator: #{step}"
      log("operator: #{step}")
      steps << step
      send(step.action, step)
    end

    def run_agent(step)
      runs.concat(AgentRun.together(machines(step.names), *AgentRun::BESIDE_WATCHER, shown: false))
    end

    def start(_step)
      galera('start', '--timeout', "#{COMMAND_SECONDS}s")
    end

    def compare(_step)
      galera('compare')
    end

    def rebuild(step)
      galera('rebuild', Settings.certname(named(step).first), '--yes', '--timeout', "#{COMMAND_SECONDS}s")
    end

    def end_maintenance(step)
      galera('maintenance', Settings.certname(step.names.first), 'off', '--yes', '--timeout', "#{COMMAND_SECONDS}s")
    end

    def end_lock(step)
      on(step.names, 'systemctl', 'stop', Circumstance::BACKUP_UNIT)
    end

    # Of two Primary components, the one that was made by hand.
    def stop(step)
      on(@outage.split? ? [@outage.subject] : named(step), 'systemctl', 'stop', Settings::MARIADB_UNIT)
    end

    def restart(step)
      on(step.names, 'systemctl', 'restart', '--no-block', Settings::MARIADB_UNIT)
    end

    def empty_datadir(step)
      on([expendable(step)], 'sh', '-c', "systemctl stop #{Settings::MARIADB_UNIT} && " \
                                         'mv /var/lib/mysql /var/lib/mysql.$$ && mariadb-install-db --user=mysql')
    end

    def exclude(step)
      name = expendable(step)
      galera('exclude', @outage.setup.names.include?(name) ? Settings.certname(name) : name, '--yes')
    end

    # Among several, the one with the highest position whose data nobody has meddled with.
    def bootstrap(step)
      candidates = step.names.one? ? step.names : @outage.setup.data_names - [(@outage.subject if @outage.habit?)]
      positions = galera('members').out
      newest = candidates.max_by { |name| positions[/#{name}\.\S+ .*\h{12}:(\d+)/, 1].to_i }
      galera('bootstrap', Settings.certname(newest), '--yes')
    end

    def expendable(step)
      named(step).include?(@outage.subject) ? @outage.subject : named(step).first
    end

    def named(step)
      step.names.empty? ? @outage.setup.names : step.names
    end

    def machines(names)
      names.map { |name| Machine.new(name) }
    end

    def on(names, *command)
      machines(names).each { |machine| execute(machine, 'timeout', COMMAND_SECONDS, *command) }
    end

    def execute(machine, *command)
      machine.try(*command).tap do |result|
        log("#{machine.name}# #{command.join(' ')}\n#{result.out}#{result.err}exit code #{result.status}")
      end
    end

    def log(text)
      transcript << "#{Time.now.strftime('%T')} #{text}\n"
    end
  end
end
