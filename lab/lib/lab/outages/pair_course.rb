# frozen_string_literal: true

require_relative 'outage_course'
require_relative 'pair_conditions'
require_relative 'pair_events'

module Lab
  # One Pair on the lab's machines. Its rules know nothing of the condition, nor of the event.
  class PairCourse < OutageCourse
    include PairConditions
    include PairEvents::Failures
    include PairEvents::PlannedWork

    # For a member or a client to serve again
    RETURN_SECONDS = 120
    # The default of `drain_timeout`, most of which the clients with a session use up
    DRAIN_SECONDS = 60

    def call
      assign_roles
      await_pools
      public_send(@outage.condition) { meet_event }
      recover
      await_pools if seconds
      complaints[:sessions] = @clients.call.needless_cuts unless @outage.may_move_clients?
      self
    end

    private

    # A condition of one member concerns the `subject`.
    attr_reader :writer, :subject, :third

    def setup
      @outage.setup
    end

    # The watchers have had their time during the event.
    def first_reading
      NEXT_READING / 3
    end

    def assign_roles
      @writer = Shell.wait_until('a writer', seconds: RETURN_SECONDS, every: 0.5) do
        setup.servers.find { |one| @server.machine.try('curl', '-fm5', "http://#{one.address}:9200/writer").ok? }
      end
      @subject, @third = setup.servers.reject { |machine| machine.name == writer.name }
      @outage.subject = subject.name
      Shell.say "the writer is #{writer.name}, the subject #{subject.name}"
    end

    # Without a Primary component, a condition may rightly hold up the recovery from a failure.
    def meet_event
      before = serving
      Shell.step(@outage.event) { public_send(@outage.event) }
      return if !@outage.planned? && serving.empty? && !Shell.within?(RETURN_SECONDS / 2) { serving.any? }

      complaints.update(members: missing_members(before), overview: [*ToldStatus.new(Cluster.new).complaint])
    end

    def missing_members(names)
      return [] if Shell.within?(RETURN_SECONDS) { (names - serving).empty? }

      ["#{(names - serving).join(', ')} did not return: #{operator.current_status}"]
    end

    def serving
      setup.servers.select { |machine| Status.wsrep(machine).to_h >= Status::SYNCED }.map(&:name)
    end

    def await_pools
      since = Shell.now + 1 # a commit may be on its way to the log
      Shell.wait_until('the pooled clients', seconds: RETURN_SECONDS, every: 1) { @clients.call.pools_judged?(since) }
    end

    # A member's return would wake the clients that hang on it, so it stays away until they have moved.
    def fail_members(way, *machines)
      has_quorum = serving.size > 2 * machines.size
      @faults.strike(machines.map { |machine| Outage::Departure.new(machine.name, way) })
      has_quorum ? await_pools : sleep(Outage::HINDERED)
      Shell.in_parallel(machines) { |machine| @faults.repair(machine, way) }
    end

    def command(*arguments, seconds: OutageOperator::COMMAND_SECONDS)
      operator.galera(*arguments, '--yes', '--timeout', "#{seconds}s").tap do |result|
        Shell.say "#{arguments.first} ends with #{result.status}: #{result.err.lines.last&.strip}" unless result.ok?
      end
    end

    def command!(*arguments)
      result = command(*arguments, seconds: OutageOperator::COMMAND_SECONDS + DRAIN_SECONDS)
      raise Error, "puppet galera #{arguments.first} has failed: #{result.err}" unless result.ok?
    end

    def sql(machine, statements)
      machine.run('mariadb', '--execute', "SET wsrep_sync_wait = 1; SELECT 1 FROM app.accounts; #{statements}")
    end

    def change_settings(settings)
      setup.change(@server.environment, settings)
      run_agents
    end

    def run_agents
      operator.runs.concat(AgentRun.together(setup.servers, *AgentRun::BESIDE_WATCHER, shown: false))
    end
  end
end
