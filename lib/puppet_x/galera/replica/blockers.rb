# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    module Replica
      # Ends the sessions that keep the replay waiting for a lock. All later readers of that table would wait, too.
      class Blockers
        PATIENCE_SECONDS = 30
        WAITING = "SELECT QUERY_ID FROM information_schema.PROCESSLIST WHERE USER = 'system user' AND (STATE LIKE " \
                  "'Waiting for%lock' OR ID IN (SELECT trx_mysql_thread_id FROM information_schema.INNODB_TRX WHERE " \
                  "trx_state = 'LOCK WAIT'))"
        HOLDERS = 'SELECT DISTINCT ID FROM information_schema.METADATA_LOCK_INFO JOIN information_schema.PROCESSLIST ' \
                  "ON ID = THREAD_ID WHERE USER <> 'system user' AND LOCK_TYPE <> 'User lock'"
        # The session may just have ended.
        KILL = 'BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR 1094 DO 0; KILL %d; END'

        def initialize(session)
          @session = session
          @since = {}
        end

        # The server does not show for which lock a session waits, so this ends all that have held one for the whole
        # time.
        def check
          now = Command.monotonic
          holders = @session.query(WAITING).empty? ? [] : @session.query(HOLDERS).flatten
          @since = holders.to_h { |id| [id, @since.fetch(id, now)] }
          @since.select { |_, time| now > time + PATIENCE_SECONDS }.each_key do |id|
            Puppet.warning("ending session #{id}, which held locks while the replay waited for #{PATIENCE_SECONDS} s")
            @session.query(format(KILL, id.to_i))
          end
        end
      end
    end
  end
end
