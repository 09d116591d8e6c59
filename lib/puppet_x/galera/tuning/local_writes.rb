# frozen_string_literal: true

require_relative '../member/member_state'
require_relative '../system/durable'

module PuppetX
  module Galera
    module Tuning
      # Whether the server refuses writes that it would not replicate, as the cluster has decided
      # (plans/cluster/local_writes.plan).
      #
      # That is one flag of wsrep_mode. An option file would replace the site's own flags, so the member records it in
      # its state directory, and galera-unit adds it to them.
      class LocalWrites
        FLAG = 'DISALLOW_LOCAL_GTID'
        # SHOW does not fail on MariaDB 10.5, which has no wsrep_mode.
        QUERY = "SHOW GLOBAL VARIABLES WHERE Variable_name = 'wsrep_mode';\n"

        # +answers+: whether the server takes queries.
        def initialize(server, state, answers:)
          @server = server
          @state = state
          @answers = answers
        end

        # 'allowed', 'refused', or 'lapsed' if SET GLOBAL has removed the flag from the running server.
        def observe
          return 'allowed' unless File.exist?(file)

          running_flags&.none?(FLAG) ? 'lapsed' : 'refused'
        end

        def refuse
          @state.prepare
          Durable.write(file, '')
          change_flags { |flags| flags | [FLAG] }
        end

        def allow
          change_flags { |flags| flags - [FLAG] } unless @server.configured('wsrep_mode').to_s.upcase.include?(FLAG)
          Durable.unlink(file)
        end

        private

        def running_flags
          @server.execute(QUERY)[/\t(.*)/, 1]&.split(',') if @answers
        end

        def change_flags
          flags = running_flags
          @server.execute("SET GLOBAL wsrep_mode = '#{yield(flags).join(',')}';\n") if flags
        end

        def file
          File.join(@state.path, 'refuses-local-writes')
        end
      end
    end
  end
end
