# frozen_string_literal: true

require_relative 'segment'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Decides how each transaction in one member's log connects to the one before it.
        #
        # Seqnos cannot tell: conflicts, changes of membership and DDL leave holes in them. With wsrep_gtid_mode the
        # server counts everything replicated that it commits, logged or not, and logs that count in its GTIDs. The
        # count is only compared within one log, since members' GTIDs can differ.
        class Chain
          # The last transaction, or nil after a break.
          attr_reader :seqno, :stamp
          # Those after it
          attr_reader :statements

          # +saved+: what to_a returned directly after a transaction.
          def initialize(saved = [])
            @seqno, @stamp, @gtid = saved
            @statements = []
            @complete = true
          end

          def to_a
            [@seqno, @stamp, @gtid]
          end

          # Something may be missing here.
          def cut
            @seqno = @stamp = @gtid = @numbers = @restarted = nil
            @statements = []
            @complete = true
          end

          # A server was started and has ended again, and nobody has seen with which position.
          def restart_unobserved
            @restarted = :unobserved
            @numbers = nil
          end

          # A server was started with the data at +seqno+ and +gtid+ ([domain, number] or nil), and has logged
          # everything since. A crash can have cost the log its end. A recovered position can have the number 0; the
          # server then counts on from its log.
          #
          # +numbers+: if it has bootstrapped the cluster, Binlog#earlier_numbers, because it counts on from these.
          def restart(seqno, gtid, numbers: nil)
            unless ends_at?(seqno, gtid)
              cut
              @seqno = seqno
            end
            @gtid = gtid if gtid && !(@gtid && gtid.last.zero?)
            @numbers = numbers
            @restarted = (:joined unless numbers)
          end

          def add_statement(group, statement)
            count(group)
            @statements << statement
          end

          # Returns a Run with this transaction.
          def add_transaction(group)
            count(group)
            cut if @seqno && group.seqno <= @seqno
            complete = !@seqno.nil? && (@complete || group.seqno - @seqno - 1 == @statements.size)
            run = Run.new(@seqno, group.seqno, group.seqno, group.stamp, group.stamp, complete,
                          @seqno ? @statements : [])
            @seqno = group.seqno
            @stamp = group.stamp
            @gtid = [group.domain, group.number]
            @statements = []
            @complete = true
            run
          end

          private

          def ends_at?(seqno, gtid)
            return false if @seqno.nil? || seqno < @seqno + @statements.size

            seqno == @seqno + @statements.size || (!gtid.nil? && gtid == @gtid)
          end

          def count(group)
            previous = @numbers ? [group.domain, @numbers.fetch([group.domain, group.server_id], 0)] : @gtid
            next_one = previous == [group.domain, group.number - 1]
            @complete = false if !next_one || @restarted == :unobserved
            cut if @restarted && !next_one # a state transfer may have brought any number of transactions
            @gtid = [group.domain, group.number]
            @numbers = @restarted = nil
          end
        end
      end
    end
  end
end
