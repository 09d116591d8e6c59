# frozen_string_literal: true

module Lab
  # What happens to a production cluster while a condition stands. Each public method is an event, and runs in a
  # PairCourse.
  module PairEvents
    # Each removes its cause before it returns.
    module Failures
      PEAK_SECONDS = 30
      FREEZE_SECONDS = 10

      def writer_killed
        fail_members(:kill, writer)
      end

      def writer_frozen
        fail_members(:freeze, writer)
      end

      def writer_loses_power
        fail_members(:cut, writer)
      end

      def third_loses_power
        fail_members(:cut, third)
      end

      def all_lose_power
        fail_members(:cut, *setup.servers)
      end

      # It follows the writer, while the other members answer at once.
      def peak_of_load
        @outage.overloaded = writer.address
        limit_threads(16)
        OutsideClient.peak([setup.clients[:proxy]], ca: setup.clients[:ca]) { sleep PEAK_SECONDS }
        limit_threads('DEFAULT')
      end

      # As for snapshots
      def short_freeze
        Shell.in_parallel(setup.servers) { |machine| machine.drive.frozen { sleep FREEZE_SECONDS } }
      end

      def proxy_loses_writer
        Network.sever(setup.proxy_names.last, writer.name) { sleep Outage::HINDERED }
      end

      private

      # The condition may have stopped the subject's server.
      def limit_threads(count)
        command = ['mariadb', '-e', "SET GLOBAL thread_pool_max_threads = #{count}"]
        setup.servers.each { |one| one.name == subject.name ? one.try(*command) : one.run(*command) }
      end
    end

    # The module may refuse a command, or put off a change.
    module PlannedWork
      # It needs no agent run, so no condition explains a timeout.
      def switchover
        complaints[:switchover] = ['it has not finished in time'] if command('switchover').status == 2
      end

      def rolling_restart
        command('restart')
      end

      def rebuild
        command('rebuild', third.certname, '--discard')
      end

      def backup
        operator.galera('backup', '--timeout', "#{OutageOperator::COMMAND_SECONDS}s")
      end

      def static_setting
        change_settings('back_log' => 100 + @outage.number)
      end

      def dynamic_setting
        change_settings('max_connections' => 200 + @outage.number)
      end

      def renewed_certificate
        setup.renew_certificate
        run_agents
      end
    end
  end
end
