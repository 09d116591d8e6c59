# frozen_string_literal: true

require_relative 'circumstance'
require_relative 'faults'
require_relative 'outage_operator'

module Lab
  # One outage on the lab's machines, until the cluster is whole and its status healthy, or there is no way out.
  class OutageCourse
    # From when everything is back.
    WHOLE_SECONDS = 420
    # The watchers have this long before the operator first reads the status, and between two readings.
    FIRST_READING = 30
    NEXT_READING = 15
    # Only an operator can end these, so the first reading comes sooner.
    ATTENDED = %i[maintenance tied_vote].freeze
    # The operator gives up when the status has had no advice for this long.
    WITHOUT_ADVICE = 150
    SEEN_EVERY = 0.5
    # Between two groups, where the cluster may not be taking writes. Faults that interrupt something come at once.
    BRIEF_WAIT = 3
    RESTARTS = 3

    # `seconds`: from when everything was back until the cluster was whole; nil if it never was.
    # `complaints`: by rule, what went wrong meanwhile.
    attr_reader :operator, :seconds, :complaints

    # `clients`: as OutsideClient.watch yields them
    def initialize(outage, cluster, workload, clients)
      @clients = clients
      @complaints = {}
      @outage = outage
      @server = cluster.server
      @workload = workload
      @faults = Faults.new(outage.setup)
      @circumstance = Circumstance.new(outage, workload, @faults, @server)
      @operator = OutageOperator.new(outage, cluster)
    end

    def call
      @outage.setup.declare(@server.environment, wait: @outage.wait)
      fail_module if @outage.module_fault
      @faults.with_spare_switches do
        @circumstance.prepare
        depart
        come_back
        @circumstance.correct
        recover
        @circumstance.clean_up if seconds
      end
      self
    ensure
      @server.machine.running? ? @server.start_orchestrator : @server.boot
    end

    # The agent runs that were started by hand.
    def runs
      @circumstance.runs.map(&:value) + operator.runs
    end

    private

    # For longer than the proxy's client may fail
    def fail_module
      ModuleFault.new(@outage.module_fault, @outage.setup.servers).during { sleep OutsideClient::LIMIT_SECONDS + 5 }
    end

    def depart
      @server.stop_orchestrator if @outage.orchestrator == :down
      @outage.groups.each_with_index do |group, at|
        if @outage.primary_after?(at) then @workload.wait_for_rows(@outage.rows)
        elsif at.positive? && !Outage::MOMENTS.include?(@outage.circumstance) then let_clients_write
        end
        @faults.strike(group)
      end
      @server.machine.cut if @outage.orchestrator == :cut
      @from = Shell.now
    end

    def let_clients_write
      wanted = @workload.rows + @outage.rows
      deadline = Shell.now + BRIEF_WAIT
      sleep 0.05 until @workload.rows >= wanted || Shell.now > deadline
    end

    def come_back
      repairs = @outage.departures.map do |departure|
        -> { at(@outage.returns.fetch(departure.name)) { @faults.repair(Machine.new(departure.name), departure.way) } }
      end
      if @outage.habit? && @outage.circumstance != :pc_bootstrap
        repairs << -> { at(@outage.returns.fetch(@outage.subject)) { @circumstance.finish } }
      end
      repairs << -> { at(@outage.orchestrator_at) { disturb } } unless @outage.orchestrator == :up
      Shell.in_parallel(repairs, &:call)
    end

    # What becomes of the orchestrator.
    def disturb
      case @outage.orchestrator
      when :down then @server.start_orchestrator
      when :cut then @server.boot
      when :killed then @server.kill_orchestrator
      when :restarted then RESTARTS.times { |count| at(@outage.orchestrator_at + (3 * count)) { restart_orchestrator } }
      end
    end

    def restart_orchestrator
      @server.stop_orchestrator
      @server.start_orchestrator
    end

    # The moments are the experiment.
    def at(seconds)
      sleep [@from + seconds - Shell.now, 0].max
      yield
    end

    def recover
      over = false
      split = Thread.new { @circumstance.finish { over } } if @outage.circumstance == :pc_bootstrap
      @seconds = follow_advice
    ensure
      over = true
      split&.join
    end

    def first_reading
      ATTENDED.include?(@outage.circumstance) ? NEXT_READING : FIRST_READING
    end

    # Returns what `seconds` is.
    def follow_advice
      from = advised_at = Shell.now
      reading = from + first_reading
      until Shell.now > [from + WHOLE_SECONDS, advised_at + WITHOUT_ADVICE].min
        sleep SEEN_EVERY until (whole = @outage.setup.whole?) || Shell.now > reading
        seconds = Shell.now - from
        return seconds if operator.satisfied? && whole
        next sleep(4) if Shell.now < reading # the status may lag

        advised_at = Shell.now if operator.act
        reading = Shell.now + NEXT_READING
      end
    end
  end
end
