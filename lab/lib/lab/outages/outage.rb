# frozen_string_literal: true

require_relative 'module_fault'
require_relative 'outage_course'

module Lab
  # One outage as it was drawn: what the cluster is busy with or what an administrator did before, who goes and how,
  # who comes back when, and what becomes of the orchestrator meanwhile.
  class Outage
    # A power cut; kill -9 of the server, which systemd starts again; a clean stop of it; a shutdown of the machine.
    ENDINGS = %i[cut kill stop shutdown].freeze
    # The server keeps running: without a link or routes to other members, on a full disk, or stopped by SIGSTOP.
    HINDRANCES = %i[partition no_route full_disk freeze].freeze
    WAYS = [*ENDINGS, :cut, *HINDRANCES].freeze
    ORDERLY = %i[stop shutdown].freeze
    # What is going on when the faults come.
    MOMENTS = %i[transfer ddl rolling_restart].freeze
    # What is done to one member before the others fail. After pc.bootstrap it either keeps running or is rebooted.
    HABITS = %i[pc_bootstrap pc_bootstrap_and_reboot emptied_datadir forgotten_lock old_image
                maintenance vote].freeze
    # What the cluster runs with when the faults come.
    SETTINGS = %i[weights bad_setting].freeze
    # These are outages by themselves: no member fails besides.
    WITHOUT_FAULTS = %i[pc_bootstrap tied_vote locked_out].freeze
    CIRCUMSTANCES = [nil, nil, nil, nil, *MOMENTS, :ddl, *(HABITS | WITHOUT_FAULTS), *SETTINGS, :long_partition].freeze
    # They need a quorum without one member.
    OF_THREE = %i[maintenance vote tied_vote].freeze
    # How many go, in turns; nil: all of them.
    SCOPES = [nil, nil, 1, nil, 2].freeze
    ORCHESTRATOR = [*%i[up] * 5, :down, :down, :restarted, :killed, :cut].freeze
    # Seconds a run waits for others: one gives up before they come, another sees them come.
    WAITS = [10, 30, 120].freeze
    # Seconds within which the members are back after the last has gone, and the orchestrator is.
    BACK = 15.0
    # A hindrance lasts at least until Galera has noticed it.
    HINDERED = 12.0
    # Three times as long as watchers need to stop a cluster that they have given up.
    LONG_PARTITION = 75.0
    # Transactions that are acknowledged between two who go one after the other.
    ROWS = (1..15)

    Departure = Struct.new(:name, :way)

    # `groups`: those of a group go at the same instant. `returns`: seconds after the last has gone, by name.
    # `subject`: the member that the circumstance is about. `variant`: 0 or 1, where it has two forms.
    attr_reader :number, :setup, :circumstance, :subject, :groups, :rows, :returns, :orchestrator, :orchestrator_at,
                :wait, :variant

    def initialize(number, setup, random, circumstance = nil)
      @number = number
      @setup = setup
      @size = setup.names.length
      @circumstance = circumstance if possible?(circumstance)
      @subject = setup.data_names.sample(random: random)
      @groups = draw_groups(draw_names(random), random)
      @rows = random.rand(ROWS)
      @returns = draw_returns(random)
      @orchestrator = ORCHESTRATOR.sample(random: random)
      @orchestrator_at = random.rand(0.0..BACK)
      @wait = WAITS.sample(random: random)
      @variant = random.rand(2)
    end

    def course(*)
      OutageCourse.new(self, *)
    end

    # The address of a writer that the outage has overloaded
    attr_accessor :overloaded

    def planned?
      false
    end

    def departures
      groups.flatten
    end

    # Every third outage begins with one, and they take turns.
    def module_fault
      ModuleFault::KINDS.keys.rotate(number / 3).first if (number % 3).zero?
    end

    def habit?
      HABITS.include?(circumstance)
    end

    def split?
      %i[pc_bootstrap pc_bootstrap_and_reboot].include?(circumstance)
    end

    def vote?
      %i[vote tied_vote].include?(circumstance)
    end

    def may_cause_vote?
      vote? || split? || groups.flatten.any? { |departure| departure.way == :full_disk }
    end

    # Whether it concerns all members.
    def full?
      departures.length + (habit? ? 1 : 0) == @size
    end

    # Whether servers only end, so that it is known which of them stay Primary.
    def predictable?
      circumstance.nil? && setup.arbitrator.nil? && departures.all? { |departure| ENDINGS.include?(departure.way) }
    end

    # Is there surely a Primary component when the first `count` groups have gone? Who crashes counts against those who
    # are left; who leaves says so, but is not always heard when another leaves at that instant.
    def primary_after?(count)
      component = @size
      predictable? && groups.first(count).all? do |group|
        unheard = group.one? ? group.count { |departure| !ORDERLY.include?(departure.way) } : group.length
        component -= group.length
        unheard < component
      end
    end

    # How often the cluster may be bootstrapped by it: never where a part of it stayed Primary.
    def restarts
      return (0..0) if circumstance == :long_partition
      return (0..) unless predictable?

      primary_after?(groups.length) ? (0..0) : (0..1)
    end

    def to_s
      gone = groups.map { |group| group.map { |departure| "#{departure.way} #{departure.name}" }.join(' + ') }
      back = returns.sort_by(&:last).map { |name, at| format('%<name>s %<at>.0f', name: name, at: at) }
      "[#{setup}] #{[*module_fault, *about_circumstance, *gone].join(', then ')}; back: #{back.join(', ')} " \
        "(wait #{wait})#{about_orchestrator}"
    end

    private

    def possible?(circumstance)
      setup.data_names.length > 1 && (@size > 2 || !OF_THREE.include?(circumstance))
    end

    def about_circumstance
      return "#{circumstance} #{subject}" if habit? || %i[transfer tied_vote weights].include?(circumstance)

      circumstance&.to_s
    end

    def about_orchestrator
      return if orchestrator == :up

      format('; orchestrator %<what>s, %<at>.0f', what: orchestrator, at: orchestrator_at)
    end

    # The subject of a habit counts as one who goes.
    def draw_names(random)
      count = SCOPES[(number - 1) % SCOPES.length] || @size
      return [] if WITHOUT_FAULTS.include?(circumstance)
      return setup.names if circumstance == :long_partition

      habit? ? (setup.names - [subject]).sample(count - 1, random: random) : setup.names.sample(count, random: random)
    end

    # One time in four the power of the whole room fails.
    def draw_common_way(names, random)
      return %i[partition no_route].sample(random: random) if circumstance == :long_partition

      :cut if random.rand < 0.25 && names.length > 1
    end

    def draw_groups(names, random)
      way = draw_common_way(names, random)
      return [names.map { |name| Departure.new(name, way) }] if way

      names.each_with_object([]) do |name, groups|
        departure = Departure.new(name, WAYS.sample(random: random))
        if groups.empty? || random.rand < 0.5
          groups << [departure]
        else
          groups.last << departure
        end
      end
    end

    # Half of the time all at once.
    def draw_returns(random)
      return setup.names.to_h { |name| [name, LONG_PARTITION] } if circumstance == :long_partition

      together = random.rand < 0.5
      [*departures, *(habit? ? [Departure.new(subject)] : [])].to_h do |departure|
        at = together ? 0.0 : random.rand(0.0..BACK)
        [departure.name, HINDRANCES.include?(departure.way) ? [at, HINDERED].max : at]
      end
    end
  end
end
