# frozen_string_literal: true

require_relative '../system/activity'
require_relative '../system/command'
require_relative 'journal'
require_relative 'server_program'

module PuppetX
  module Galera
    # One systemd service, as systemd shows it and as little as possible: no state is kept between calls.
    class Unit
      PROPERTIES = %w[ActiveState SubState Result MainPID Job NRestarts LoadState ConditionResult InvocationID
                      ControlGroup].freeze
      # With and without version 1 of control groups beside version 2
      CONTROL_GROUPS = %w[/sys/fs/cgroup /sys/fs/cgroup/systemd].freeze
      COMMAND_TIMEOUT = 30
      POLL = 0.05
      # A long wait asks systemd less often.
      LONGEST_POLL = 2
      # Seconds without progress after which a server that stops is killed: one that was Synced, one whose shutdown
      # began earlier, and one in its crash recovery.
      STOP_PATIENCE = 900
      LATE_PATIENCE = 60
      RECOVERY_PATIENCE = 600
      RECOVER = /\A--wsrep[-_]recover\z/.freeze

      # A look at the unit. +job+: systemd has something queued for it (a start that is under way, for instance).
      # +given_up+: a server that did not end when systemd told it to, as its process ID. MariaDB's units never kill one
      # (SendSIGKILL=no): they fail, and it stays, serves nobody, and keeps the data locked.
      Look = Struct.new(:load_state, :active_state, :sub_state, :result, :main_pid, :job, :restarts, :invocation,
                        :given_up, :processes, keyword_init: true) do
        # All processes of the unit.
        def pids
          [main_pid, *processes].select(&:positive?).uniq
        end

        def stopping?
          active_state == 'deactivating'
        end

        def running?
          main_pid.positive? && File.exist?("/proc/#{main_pid}")
        end

        # It starts, or will start again by itself, though nothing may run at this moment.
        def starting?
          !running? && (job || active_state == 'activating')
        end

        # The last start has ended without a running service.
        def failed?
          return false if running?

          active_state == 'failed' || sub_state == 'auto-restart' || (active_state == 'inactive' && !job)
        end
      end

      attr_reader :name

      # For the verbs that take no unit
      def self.systemctl(*arguments, **options)
        Command.run('systemctl', *arguments, **options)
      end

      def initialize(name)
        @name = name.end_with?('.service') ? name : "#{name}.service"
      end

      # These three return a Command::Result.
      def control(*arguments, **options)
        Unit.systemctl(*arguments, name, **options)
      end

      def show(properties)
        control('show', "--property=#{properties.join(',')}")
      end

      # Starts it as a transient unit.
      def launch(*arguments, **options)
        Command.run('systemd-run', "--unit=#{name}", '--collect', *arguments, **options)
      end

      def active?
        control('is-active', '--quiet').ok?
      end

      def look
        result = show(PROPERTIES)
        values = result.out.lines.to_h { |line| line.chomp.split('=', 2) }
        unless result.ok? && values.key?('ActiveState')
          raise Puppet::Error, "cannot check whether #{name} is running: systemctl show: #{result.complaint}"
        end

        Look.new(load_state: values['LoadState'], active_state: values['ActiveState'],
                 sub_state: values['SubState'], result: values['Result'], main_pid: values['MainPID'].to_i,
                 job: values['Job'].to_i.positive?, restarts: values['NRestarts'].to_i,
                 invocation: values['InvocationID'], given_up: given_up(values),
                 processes: processes(values['ControlGroup'].to_s))
      end

      # Does a script still run that is to call mariadbd, while it has InnoDB recover, for instance?
      def prepares?(look)
        arguments_of_mariadbd(look).nil?
      end

      # Was the main process called with --wsrep-new-cluster? True as well of a script that has yet to call mariadbd.
      def makes_new_cluster?(look)
        arguments = arguments_of_mariadbd(look)
        arguments.nil? || arguments.include?('--wsrep-new-cluster')
      end

      # The position with which start-mariadbd called the server that runs, as "UUID:SEQNO"; nil when it did not.
      def start_position(look)
        (arguments_of_mariadbd(look) || []).join("\n").scan(/^--wsrep[-_]start[-_]position=(.*)/).flatten.last
      end

      # Queues the start and returns. A former failure is forgotten first: it would count against the start limit.
      def start
        before = look
        finish_stop(LATE_PATIENCE) if before.given_up
        control('reset-failed') if before.active_state == 'failed'
        result = control('start', '--no-block')
        raise Puppet::Error, "systemctl start #{name}: #{result.complaint}" unless result.ok?
      end

      # Returns when no server is left. A shutdown is killed only after +patience+ seconds without progress. The crash
      # recovery before a start may finish: it joins nothing, and start-mariadbd ends after it if the member is held.
      # Any other start is killed at once: it ignores the request to stop, and could become Primary.
      def stop(patience:)
        before = look
        if recovers?(before)
          wait_while_active(RECOVERY_PATIENCE) { |now| !recovers?(now) }
          before = look
        end
        control('stop', '--no-block')
        return kill if before.active_state == 'activating'

        finish_stop(before.given_up || before.stopping? ? LATE_PATIENCE : patience)
      end

      # For work whose result nobody wants any more: it is killed after so many seconds, even if it advances.
      def cancel(seconds)
        control('stop', '--no-block')
        kill unless wait_until_stopped(seconds)
      end

      # The newest lines the service itself wrote, oldest first; of its last start where systemd knows it.
      def journal(lines, invocation = nil)
        invocation.to_s.empty? ? Journal.of_unit(name, lines) : Journal.of_start(name, lines, invocation.to_s)
      end

      private

      def recovers?(look)
        look.active_state == 'activating' && look.pids.any? { |pid| command_line(pid).any?(RECOVER) }
      end

      def finish_stop(patience)
        return if wait_while_active(patience, shutdown: true) { |now| stopped?(now) }

        Puppet.warning("#{name} has made no progress for #{patience} seconds while it stops, and is killed")
        kill
      end

      # The kernel needs time to free a large buffer pool.
      def kill
        control('kill', '--signal=KILL')
        return if wait_while_active(COMMAND_TIMEOUT) { |now| stopped?(now) }

        raise Puppet::Error, "#{name} did not stop, even after SIGKILL; check `systemctl status #{name}`"
      end

      def given_up(values)
        return if values['MainPID'].to_i.positive? || !%w[failed inactive].include?(values['ActiveState'])

        processes(values['ControlGroup'].to_s).find { |left| server?(command_line(left)) }
      end

      def processes(group)
        return [] if group.empty?

        files = CONTROL_GROUPS.map { |root| File.join(root, group, 'cgroup.procs') }
        files.select { |file| File.file?(file) }.flat_map { |file| File.readlines(file).map(&:to_i) }
      rescue SystemCallError # the group went with its last process
        []
      end

      # nil while a script runs that has yet to call it; none when nothing runs.
      def arguments_of_mariadbd(look)
        words = command_line(look.main_pid)
        words.drop(1) if words.empty? || server?(words)
      end

      def server?(words)
        ServerProgram::NAMES.include?(File.basename(words.first.to_s))
      end

      def command_line(pid)
        File.binread("/proc/#{pid}/cmdline").split("\0")
      rescue Errno::ENOENT, Errno::ESRCH
        []
      end

      def wait_until_stopped(seconds)
        deadline = Command.monotonic + seconds
        loop do
          return true if stopped?(look)
          return false if Command.monotonic >= deadline

          Kernel.sleep(POLL)
        end
      end

      # True as soon as the block accepts the unit's state; false after +patience+ seconds without progress.
      def wait_while_active(patience, shutdown: false)
        began = Command.monotonic
        now = look
        activity = Activity.new(limit: patience, shutdown: shutdown) { now.pids }
        until yield(now)
          return false if activity.stalled?

          Kernel.sleep(((Command.monotonic - began) / 100).clamp(POLL, LONGEST_POLL))
          now = look
        end
        true
      end

      def stopped?(look)
        !(look.running? || look.job || look.given_up)
      end
    end
  end
end
