# frozen_string_literal: true

require_relative 'sql'

module Lab
  # Rows that are written all the time while something happens to a cluster, to any member that takes them. Each that
  # was ever acknowledged must be on every member in the end.
  class Ledger
    TABLE = 'lab.ledger'
    # Between rows, so that writing them takes little of the time that members need.
    PAUSE = 0.05
    # Until rows are acknowledged that must be: Galera waits some seconds before it takes a member for dead.
    PATIENCE = 60
    # One that answered nothing for so long hangs, and is asked last for some time: each question to it costs seconds.
    HANGS = 1
    LAST_FOR = 10
    NO_GREETING = 'reading initial communication packet'

    # The time between two acknowledged rows: seconds, when it was over, and how long each answer was waited for. As
    # text, it tells of those that took longest.
    Gap = Struct.new(:seconds, :over, :answers) do
      def stall
        seconds - answers.sum { |answer, took| answer.include?(NO_GREETING) ? took : 0 }
      end

      def to_s
        waited = answers.max_by(3) { |_, took| took }
                        .map { |answer, took| format('%<answer>s, %<took>.2f s', answer: answer, took: took) }
        format('%<seconds>.1f s until %<over>s (%<waited>s)',
               seconds: seconds, over: over.strftime('%H:%M:%S.%L'), waited: waited.join('; '))
      end
    end

    def initialize(machines)
      @machines = machines
      @hung_at = {}
      @sessions = machines.to_h { |machine| [machine.name, Sql.new(machine)] }
      @acknowledged = []
      @gaps = []
      start_gap
    end

    # Returns what the block returns; rows are written until it ends. May be called again.
    def keep
      make_table
      @over = false
      @gaps.clear
      writer = Thread.new { write until @over }
      yield
    ensure
      @over = true
      writer&.join
      @sessions.each_value(&:close)
    end

    def rows
      @acknowledged.length
    end

    # Rows go on to be acknowledged.
    def wait_for_rows(count)
      wanted = rows + count
      Shell.wait_until("#{count} rows to be acknowledged", seconds: PATIENCE) { rows >= wanted }
    end

    # The longest time without an acknowledged row, in seconds, while they were written last.
    def longest_gap
      @gaps.map(&:seconds).max || 0
    end

    # As longest_gap, without the time spent on connecting to a server that never greeted the client. A server that
    # shuts down keeps its socket open until it has left the cluster, while the others take writes.
    def longest_stall
      @gaps.map(&:stall).max || 0
    end

    # How many rows there are, and where the time of the longest gap went.
    def to_s
      "#{rows} rows acknowledged, the longest gap took #{@gaps.max_by(&:seconds) || 'no time'}"
    end

    # One sentence for each member that lacks a row, or has other rows than the first.
    def complaints
      held = @machines.select(&:exist?).to_h { |machine| [machine.name, rows_of(machine)] }
      lacking = held.transform_values { |rows| @acknowledged - rows }.reject { |_, rows| rows.empty? }
      found = lacking.map { |name, rows| "#{name} lacks #{rows.length} acknowledged rows, the first is #{rows.min}" }
      found << 'the members hold different rows' if held.values.map(&:sort).uniq.length > 1
      found
    rescue Error => e
      [e.message]
    end

    private

    def make_table
      made = any_member('CREATE DATABASE IF NOT EXISTS lab') &&
             any_member("CREATE TABLE IF NOT EXISTS #{TABLE} (id BIGINT PRIMARY KEY) ENGINE=InnoDB")
      raise Error, 'no member takes the table of the ledger' unless made

      @next = rows_of(@machines.first).max.to_i
      start_gap
    end

    def start_gap
      @last = Shell.now
      @answers = Hash.new(0)
    end

    def write
      sleep PAUSE
      @next += 1
      return unless any_member("INSERT INTO #{TABLE} VALUES (#{@next})")

      @acknowledged << @next
      @gaps << Gap.new(Shell.now - @last, Time.now, @answers)
      start_gap
    end

    # True when one of them did it.
    def any_member(statement)
      in_turn.any? { |machine| ask(machine, statement) }
    end

    def ask(machine, statement)
      asked_at = Shell.now
      @sessions.fetch(machine.name).query(statement)
      answer = "#{machine.name}: taken"
      true
    rescue Error => e # the machine is off, or was cut in this very moment
      @hung_at[machine.name] = Shell.now if Shell.now - asked_at > HANGS
      answer = e.message
      false
    ensure
      @answers[answer] += Shell.now - asked_at
    end

    def in_turn
      hanging, others = @machines.shuffle.partition do |machine|
        @hung_at.key?(machine.name) && Shell.now - @hung_at[machine.name] < LAST_FOR
      end
      others + hanging
    end

    # As it is when all that was acknowledged before has come there.
    def rows_of(machine)
      sql = Sql.new(machine)
      sql.query("SET SESSION wsrep_sync_wait = 1; SELECT id FROM #{TABLE}").flatten.map(&:to_i)
    ensure
      sql&.close
    end
  end
end
