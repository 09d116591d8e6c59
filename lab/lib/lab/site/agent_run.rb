# frozen_string_literal: true

require 'open3'

module Lab
  # One `puppet agent -t` on one machine, its output shown line by line as it comes, with the machine's name before it.
  class AgentRun
    MEANINGS = {
      0 => 'nothing to change',
      1 => 'the run failed, or another one holds the lock',
      2 => 'changed',
      4 => 'failures',
      6 => 'changed, with failures',
      124 => 'did not end in time'
    }.freeze
    OK = [0, 2].freeze
    # Far more than a run may take; one that hangs must not hang the lab.
    LIMIT_SECONDS = 600
    # Puppet calls ps twice about the process that has the lock, and gives up if that ends meanwhile. It may be a
    # watcher's run, or after a power cut any process that got the same number.
    STALE_LOCK = /Execution of 'ps .* -o (comm|args)=' returned 1/
    LIMIT = %W[timeout --kill-after=10 #{LIMIT_SECONDS}].freeze
    ARGUMENTS = %w[agent -t --color=false].freeze
    # Waits for a run that the member's watcher has started.
    BESIDE_WATCHER = %w[--waitforlock 1 --maxwaitforlock 300].freeze

    # Resources whose changes are the main steps of a run.
    STEP = %r{\ANotice:\s/Stage.*/((?:Package|Db_snapshot_install|Galera_bootstrap|Galera_member)\[.*|
                                   Service\[[^\]]*\]/ensure:.*)}x

    class << self
      # Whether only the main steps, warnings and errors are shown.
      attr_accessor :brief
    end

    # What is shown of a line then, or nil.
    def self.summary(line)
      line[STEP, 1] || line[/\ANotice: .*?\b(waiting for .*|Applied catalog.*)/, 1] || line[/\A(Warning|Error): .*/]
    end

    # `lines` are pairs of the seconds since the start and the text that came then.
    Outcome = Struct.new(:name, :code, :seconds, :lines, keyword_init: true) do
      def output
        lines.map(&:last).join
      end

      def ok?
        OK.include?(code)
      end

      # Only log lines count: a diff of pluginsync has these words, too.
      def dead_letters
        output.lines.grep(/\A\w+: .*a message was refused/)
      end

      def meaning
        MEANINGS.fetch(code) { code > 128 ? "killed by signal #{code - 128}" : 'unknown exit code' }
      end
    end

    # All at the same time; outcomes in the order of the machines.
    def self.together(machines, *, shown: true)
      Shell.in_parallel(machines) { |machine| new(machine, *, shown: shown).call }
    end

    def self.table(outcomes)
      width = outcomes.map { |outcome| outcome.name.length }.max
      outcomes.map do |run|
        format("%-#{width}<name>s  exit code %<code>3d  %<seconds>6.1f s  %<meaning>s",
               name: run.name, code: run.code, seconds: run.seconds, meaning: run.meaning)
      end
    end

    # `shown`: whether its output goes to the lab's own as it comes.
    def initialize(machine, *arguments, shown: true)
      @machine = machine
      @arguments = arguments
      @shown = shown
    end

    # With a block: called with each line as it comes.
    def call(&)
      @machine.request_certificate
      outcome = run(&)
      outcome.code == 1 && outcome.output.match?(STALE_LOCK) ? run(&) : outcome
    end

    private

    def run
      from = Shell.now
      lines = []
      command = @machine.inside(*LIMIT, *@machine.puppet, *ARGUMENTS, *@arguments)
      command += QuickPuppet.agent_arguments(@machine) if Machine.quick_puppet
      status = Open3.popen2e(*command) do |input, output, thread|
        input.close
        output.each_line do |line|
          lines << [Shell.now - from, show(line)]
          yield lines.last.last if block_given?
        end
        thread.value
      end
      Outcome.new(name: @machine.name, code: status.exitstatus || (128 + status.termsig),
                  seconds: Shell.now - from, lines: lines)
    end

    def show(line)
      text = line.scrub.gsub(/\e\[[0-9;]*m/, '')
      shown = self.class.brief ? self.class.summary(text) : text.chomp
      Shell.puts_locked("#{@machine.name}: #{shown}") if @shown && shown
      text
    end
  end
end
