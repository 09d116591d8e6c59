# frozen_string_literal: true

require_relative 'data_marks'
require_relative '../mariadb/error_log'

module PuppetX
  module Galera
    # The gate that a member's data passes before a full state transfer replaces it.
    module Gate
      # Why Galera has rejected a member's data. Only the server's log says so, and that may be gone after a reboot, so
      # the result is recorded with the data.
      class Verdict
        LOG_LINES = 5000
        # For each result of the transaction, such as "0000000000000000:   1/2", how many of the voters had it
        VOTE = %r{^ *(\h{16}): +(\d+)/(\d+)$}.freeze
        SUCCESS = '0000000000000000'
        WINNER = /^Winner: (\h{16})$/.freeze
        OUTVOTED = /Inconsistent by consensus|is inconsistent with group|negative vote/.freeze
        REJECTED = Regexp.union(OUTVOTED, /[Ii]nconsistency|consistency compromi|Reversing history|Failed writeset/)

        def initialize(datadir, unit, server)
          @marks = DataMarks.new(datadir)
          @unit = unit
          @server = server
        end

        # For a server that is stopped or has left its cluster: 'outvoted' by a majority; 'lost' against fewer
        # members on which the write has succeeded; 'tied'; 'unclear' if the log shows none of these; or nil if the data
        # was not rejected.
        def find
          return unless @marks.suspect?

          @marks.verdict || (from_log if @marks.rejected_in_service? || log.match?(REJECTED))
        end

        # The last start has logged another error, before a transfer touched the data.
        def failed_otherwise?
          find.nil? && log.include?('[ERROR]')
        end

        private

        def from_log
          ballot = log.split(OUTVOTED, 2).first.to_s.split('Votes over ').grep(WINNER).last if log.match?(OUTVOTED)
          count(ballot.to_s)
        end

        # Galera names the winner as soon as the missing votes cannot change it. With gcs.vote_policy = 1 that is at the
        # first success, so the log seldom shows how many members have lost.
        def count(ballot)
          votes = ballot.lines.filter_map { |line| VOTE.match(line) }
          winner = votes.find { |vote| vote[1] == ballot[WINNER, 1] } or return 'unclear'
          voters = winner[3].to_i
          return 'outvoted' if winner[2].to_i * 2 > voters

          against = (votes - [winner]).sum { |vote| vote[2].to_i }
          return 'tied' if against * 2 == voters

          winner[1] == SUCCESS ? 'lost' : 'unclear'
        end

        def log
          @log ||= begin
            file = @server.error_log
            lines = file ? ErrorLog.new(file).of_last_start(LOG_LINES) : @unit.journal(LOG_LINES)
            lines.drop(lines.rindex { |line| line.match?(ErrorLog::STARTED) } || 0).join("\n")
          end
        end
      end
    end
  end
end
