# frozen_string_literal: true

require 'json'

module Lab
  # What people are told of the cluster, beside what its members are: the orchestrator's overview (which its page
  # shows), its metrics, and the exit code of `puppet galera status`. A member counts when its watcher runs.
  class ToldStatus
    LOOPBACK = 'http://127.0.0.1:8147'
    # Until a changed server, and a machine that is gone, must be known.
    SERVER_SECONDS = 5
    MACHINE_SECONDS = 15
    ARBITRATOR = 'galera::arbitrator'
    EXIT_CODES = { 'healthy' => 0, 'maintenance' => 0, 'unknown' => 1 }.freeze
    NOT_HEALTHY = 2
    HEALTH = /^plan_orchestrator_cluster_health\{cluster="(?<cluster>[^"]*)",health="(?<health>\w+)"\} 1$/
    SERVING = /^plan_orchestrator_member_serving\{cluster="#{Settings::CLUSTER}",member="([^"]*)"\} ([01])$/

    def initialize(cluster)
      @cluster = cluster
    end

    # What still differs when it must be known, or nil. Nothing is said where no orchestrator runs.
    def complaint
      from = Shell.now
      loop do
        found = difference
        # A machine may just be going.
        seconds = @cluster.members.all?(&:running?) ? SERVER_SECONDS : MACHINE_SECONDS
        return found if found.nil? || Shell.now > from + seconds
      end
    end

    # The same with the command, which takes a second.
    def complaint_of_command
      overview = one_overview or return
      machine = @cluster.server.machine
      result = machine.try(*machine.puppet, 'galera', 'status', Settings::CLUSTER)
      later = one_overview or return
      codes = [overview, later].map { |one| EXIT_CODES.fetch(one['health'], NOT_HEALTHY) }
      return if codes.include?(result.status)

      "`puppet galera status` ends with #{result.status} where the cluster is #{later['health']}:\n" \
        "#{result.out}#{result.err}"
    end

    # The block restarts the orchestrator, which knows nothing of the watchers until each has called again.
    def await_watchers_after
      before = watched_members
      yield
      Shell.wait_until('the watchers to report again', seconds: MACHINE_SECONDS) { (before - watched_members).empty? }
    end

    private

    def watched_members
      one_overview.to_h.fetch('members', []).select { |member| member['watched'] }.map { |member| member['certname'] }
    end

    def difference
      metrics = fetch('/metrics') or return
      overview = one_overview or return
      watched = overview['members'].select { |member| member['watched'] }
      wrong = watched.filter_map { |member| difference_of(member, metrics) }
      shown = metrics.scan(HEALTH).to_h[Settings::CLUSTER]
      wrong << "the metrics say #{shown}, the overview #{overview['health']}" if shown != overview['health']
      wrong << "it is #{overview['health']} without a next step" if lacks_next_step?(overview)
      wrong.join('; ') unless wrong.empty?
    end

    def difference_of(member, metrics)
      machine = @cluster.members.find { |one| one.certname == member['certname'] } or return
      serves = member['plan'] == ARBITRATOR ? runs_arbitrator?(machine) : serves?(machine)
      told = member['health'] == 'healthy'
      measured = metrics.scan(SERVING).to_h[member['certname']] == '1'
      return if told == measured && (told == serves || (serves && impaired?(member, machine)))

      "#{machine.name} #{serves ? 'serves' : 'does not serve'}, and is shown as #{member['state']} " \
        "(#{member['health']}, metric #{measured ? 1 : 0})"
    end

    # It is Primary, but lags or refuses clients, or its watcher is dead. The scenarios in health.rb check the causes.
    def impaired?(member, machine)
      return !machine.try('pgrep', '-x', 'galera-watch').ok? if member['health'] == 'unknown'

      member['health'] == 'degraded' && %w[Primary/Synced Primary/Donor/Desynced].include?(member['state'])
    end

    # An orchestrator of an earlier release has neither notices nor next steps for problems.
    def lacks_next_step?(overview)
      overview.key?('notices') && overview['health'] != 'healthy' &&
        (overview['problems'] + overview['waits']).none? { |one| one['next'] }
    end

    # It has no data, and answers no SQL.
    def runs_arbitrator?(machine)
      machine.running? && machine.try('pgrep', '-x', 'garbd').ok?
    end

    def serves?(machine)
      return false unless machine.running?

      status = Status.wsrep(machine)
      !status.nil? && status['wsrep_cluster_status'] == 'Primary' &&
        %w[Synced Donor/Desynced].include?(status['wsrep_local_state_comment'])
    rescue Error # it was cut in this very moment
      false
    end

    def one_overview
      text = fetch('/plan/v1/overview') or return
      JSON.parse(text)['clusters'].find { |one| one['cluster'] == Settings::CLUSTER }
    end

    # nil while the server or its orchestrator is off, or is of an earlier release.
    def fetch(path)
      machine = @cluster.server.machine
      return unless machine.running?

      answer = machine.try('curl', '--silent', '--fail', '--max-time', SERVER_SECONDS, LOOPBACK + path)
      answer.out if answer.ok?
    end
  end
end
