# frozen_string_literal: true

require_relative '../checks/kept_rows'
require_relative '../checks/leftovers'
require_relative '../checks/votes'

module Lab
  # What must hold when the cluster is whole again. It is created before the outage.
  class OutageChecks
    # Until a run that a watcher has started is over.
    SETTLE_SECONDS = 30
    REPLICA_SECONDS = 120

    def initialize(outage, workload)
      @outage = outage
      @workload = workload
      @servers = outage.setup.servers
      @uuids = state_uuids
      @bootstraps = Scenario.bootstraps(@servers)
      @votes = Votes.new
    end

    # By rule. The block runs the agents until they change nothing, and returns their last runs. The rows are compared
    # before that, since the status has called the cluster healthy, unless a rolling restart may be between two turns.
    def complaints(course, orders)
      restarting = @outage.planned? || %i[rolling_restart bad_setting].include?(@outage.circumstance)
      rows = lost_rows(orders) unless restarting
      last = yield
      { rows: rows || lost_rows(orders), runs: bad_runs(course.runs, last), bootstraps: other_cluster(course),
        votes: @outage.may_cause_vote? ? [] : @votes.complaints(@servers), leftovers: leftovers,
        replica: lagging_replica(orders) }
    end

    def new_bootstraps
      Scenario.bootstraps(@servers) - @bootstraps
    end

    private

    def state_uuids
      @servers.map { |machine| Status.wsrep(machine)&.fetch('wsrep_cluster_state_uuid', nil) }.uniq
    end

    # Only after a vote or a split may acknowledged rows be in a kept copy instead of the cluster.
    def lost_rows(orders)
      kept = KeptRows.new(@servers)
      absent = { 'app.transactions' => @workload.history.promised - ids('app.transactions') }
      absent[Inconsistency::TABLE] = Inconsistency::IDS - ids(Inconsistency::TABLE) if @outage.vote?
      @workload.history.kept_aside(absent['app.transactions']) if @outage.vote? || @outage.split?
      found = absent.filter_map { |table, ids| complaint_of_copies(kept, table, ids) } + @workload.complaints +
              @servers.filter_map { |machine| lost_orders(machine, orders) }
      kept.remove if found.empty?
      found
    end

    def ids(table, machine = @servers.first)
      machine.run('mariadb', '-BNe', "SET wsrep_sync_wait = 1; SELECT id FROM #{table}").split.map(&:to_i)
    end

    def complaint_of_copies(kept, table, ids)
      lost = kept.lacking(table, ids)
      Shell.say "#{(ids - lost).length} acknowledged rows of #{table} are only in kept copies" if ids != lost
      "#{lost.length} acknowledged rows of #{table} are neither in the cluster nor in a kept copy" unless lost.empty?
    end

    def lost_orders(machine, orders)
      lost = orders - ids('outside.orders', machine)
      "#{machine.name} lacks #{lost.size} of the #{orders.size} rows of pooled clients" if lost.any?
    rescue Error => e
      "the rows of pooled clients cannot be read on #{machine.name}: #{e.message.lines.last.strip}"
    end

    def lagging_replica(orders)
      replica = @outage.setup.replica
      return [] if replica.nil? || Shell.within?(REPLICA_SECONDS) { lost_orders(replica, orders).nil? }

      ["#{lost_orders(replica, orders)}: #{replica.try(*replica.puppet, 'galera', 'replica').out.split.join(' ')}"]
    end

    def bad_runs(earlier, last)
      last.reject { |run| run.code.zero? }.map { |run| "#{run.name}: its runs keep ending with #{run.code}" } +
        (earlier + last).flat_map(&:dead_letters).map(&:strip)
    end

    # An operator's bootstrap gives the cluster a new UUID.
    def other_cluster(course)
      count = new_bootstraps
      same = state_uuids == @uuids || course.operator.steps.any? { |step| step.action == :bootstrap }
      [("#{count} bootstraps, where #{@outage.restarts.max} may be" unless @outage.restarts.cover?(count)),
       ("the state UUID was #{@uuids.join} and is #{state_uuids.join(', ')}" unless same)].compact
    end

    def leftovers
      remove_replaced_state(Machine.new(@outage.subject)) if @outage.circumstance == :old_image
      found = nil
      Shell.within?(SETTLE_SECONDS) do
        found = Leftovers.new(Cluster.new).complaints
        found << 'the last runs left the cluster incomplete' unless @outage.setup.whole?
        found.empty?
      end
      found
    end

    # An agent keeps aside a state file that is older than the orchestrator's record. That is no leftover.
    def remove_replaced_state(machine)
      machine.run('find', "#{machine.platform.statedir}/galera", '-name', '*.json.replaced-*', '-delete')
    end
  end
end
