# frozen_string_literal: true

require 'json'
require_relative 'statement_text'

module PuppetX
  module Galera
    module Backup
      module Logs
        # A logged write without a seqno: DDL, the change of a sequence, or a commit that Numbering has rejected.
        #
        # digest::       the same on all members that log the same text
        # unseen, seen:: the last time at which it was not in this member's log, and the first at which it was
        # file, stop::   where it ends in that log
        # text::         see StatementText; nil for a sequence or such a commit
        Statement = Struct.new(:digest, :unseen, :seen, :file, :stop, :schema, :text) do
          def self.of(group, sighting, file, stop = group.stop)
            query = group.query if group.ddl || !group.counter
            new(group.digest, *sighting, file, stop, group.schema && Plan::Table.printable(group.schema),
                query && StatementText.of(query))
          end

          # Whether it is a commit that this log has as SQL. The members that applied it have logged its rows.
          def recomputed?
            !schema.nil? && text.nil?
          end
        end

        # The transactions +low+ to +high+, without a hole in their seqnos, and what leads to them in one member's log.
        # A change of membership uses up a seqno, so two logs that have the same transaction +low+ have the same run.
        #
        # after::      the transaction before +low+; nil if the log does not continue from one
        # stamp::      of the transaction +low+, see Binlog::Group; +last_stamp+: of +high+
        # complete::   false if the member has committed something between +after+ and +low+ that it has not logged
        # statements:: those between +after+ and +low+
        Run = Struct.new(:after, :low, :high, :stamp, :last_stamp, :complete, :statements) do
          def self.from_a(fields)
            run = new(*fields)
            run.statements = run.statements.map { |statement| Statement.new(*statement) } unless run.statements.empty?
            run
          end

          # Whether a dumped run has DDL, or may lack a change of accounts.
          def self.notable?((_after, _low, _high, _stamp, _last_stamp, complete, statements), accounts_changed)
            (accounts_changed && !complete) || statements.any? { |statement| Statement.new(*statement).text }
          end

          # How many seqnos before +low+ its log does not account for
          def hole
            after ? low - after - 1 - statements.size : 0
          end

          def ddl?
            statements.any?(&:text)
          end

          # Of its transactions above +from+ up to +to+, and the statements before them
          def count_between(from, to)
            return 0 if high <= from || low > to

            [high, to].min - (low > from ? low - 1 - statements.size : from)
          end

          def dump
            [after, low, high, stamp, last_stamp, complete, statements.map(&:to_a)]
          end
        end

        # The index of one archived file: some seconds of one member's log, which end with a transaction. Times are Unix
        # milliseconds on that member's clock.
        #
        # since, closed:: it was written between these times
        # after_stamp::   of the transaction after which it begins
        # marks::         a flat list of unseen, seen, seqno: when the transactions up to that seqno appeared
        # local::         how many writes it leaves out because they were not replicated
        # local_tables::  some of the tables of these writes, or nil
        # local_ddl::     [seqno, text] of DDL that was not replicated, and came after that transaction; or nil
        # reservations::  see Reservations; or nil
        # plugins::       the rows of mysql.plugin at its end, each as NAME=LIBRARY; nil if they are not known
        # settings::      if it has DDL, the values of the ReplaySettings at its end; or nil
        # invokers::      by the digest of a statement, the account of its Invoker; or nil
        # accounts_changed:: true if accounts or servers may have changed during it; 'unknown' in an archiver's first
        # without_charset::  digests of statements, see Binlog::Group#lacks_charset?; or nil
        # volatile::      digests of statements, see Volatile; or nil
        # tables::        the names of those whose rows it changes; nil if they are not known
        # unnumbered::    [after, low, digest] of each commit that has become a statement of that Run. It is nil if
        #                 release 0.5.0 or older wrote the segment, and took each Xid for a seqno.
        # parts, counters:: see JoinedSegment. They are not stored.
        # lost::          the path of its data if the repository lacks that. It is not stored.
        # resumed::       the seqno with which the server was started, if that was just before this segment
        # start::         [seqno, time] with which its server has bootstrapped the cluster, if it did
        # file::          the member's binary log in which it ends
        Segment = Struct.new(:name, :member, :state_uuid, :since, :closed, :bytes, :runs, :after_stamp, :marks,
                             :local, :resumed, :start, :file, :local_tables, :local_ddl, :plugins, :invokers, :lost,
                             :accounts_changed, :without_charset, :reservations, :volatile, :tables,
                             :unnumbered, :parts, :counters, :settings, keyword_init: true) do
          def self.from_h(hash)
            @places ||= members.map(&:to_s).each_with_index.to_h
            segment = new
            hash.each { |name, value| segment[@places[name]] = value if @places.key?(name) }
            segment.runs = hash.fetch('runs').map { |run| Run.from_a(run) }
            segment
          end

          def dump
            to_h.merge(runs: runs.map(&:dump)).transform_keys(&:to_s).compact
          end

          # At least the first, the last and the notable ones. An Outline has these without reading anything.
          alias_method :main_runs, :runs

          # Differs if anything in it does.
          def fingerprint
            JSON.generate(dump)
          end

          # +run+: that of the next transaction. +digests+: of those of its statements that are commits.
          def append(run, digests)
            digests.each { |digest| unnumbered << [run.after, run.low, digest] }
            last = runs.last
            return runs << run unless last && run.low == last.high + 1 && run.statements.empty?

            last.high = run.high
            last.last_stamp = run.last_stamp
          end

          def mark(seqno, sighting)
            marks[-2] == sighting.last ? marks[-1] = seqno : marks.push(*sighting, seqno)
          end

          # The transaction that it continues, or nil.
          def after
            main_runs.first.after
          end

          def first_seqno
            after || main_runs.first.low
          end

          def last_seqno
            main_runs.last.high
          end

          def last_stamp
            main_runs.last.last_stamp
          end

          # Whether a statement between these seqnos may have changed accounts without being logged.
          # It would have changed them in the +others+, too.
          def unlogged_grant?(seqnos, others)
            return false unless accounts_changed

            main_runs.select { |run| !run.complete && seqnos.cover?(run.after) }.any? do |run|
              accounts_changed == true || others.none? { |other| other.kept_accounts_before?(run) }
            end
          end

          # Without +plugins+, the server did not answer when the segment was closed.
          def kept_accounts_before?(run)
            plugins && !accounts_changed && first_seqno <= run.after && last_seqno >= run.low
          end

          # The run that has the first transaction above +seqno+.
          def run_above(seqno)
            runs.bsearch { |run| run.high > seqno }
          end

          # That run, and all later ones
          def runs_above(seqno)
            runs.drop(runs.bsearch_index { |run| run.high > seqno } || runs.size)
          end

          # The last transaction up to +seqno+ that it knows of, or nil.
          def floor(seqno)
            run = run_above(seqno)
            return last_seqno unless run

            run.low <= seqno ? seqno : (run.after if run.after && run.after <= seqno)
          end

          def contains?(seqno)
            run = run_above(seqno - 1)
            !run.nil? && run.low <= seqno
          end

          # nil if the index does not have it.
          def stamp_of(seqno)
            return after_stamp if seqno == after

            run = run_above(seqno - 1)
            { run.high => run.last_stamp, run.low => run.stamp }[seqno] if run
          end

          # [unseen, seen] of one of its transactions
          def sighting(seqno)
            marks.each_slice(3).find { |_, _, last| last >= seqno }.first(2)
          end

          # The last transaction that was in the log at this time, or nil.
          def seen_by(time)
            last = marks.each_slice(3).select { |_, seen, _| seen <= time }.map(&:last).max
            last && floor(last)
          end

          # Without the transactions above +seqno+; nil if none remains.
          def up_to(seqno)
            return if main_runs.first.low > seqno

            kept = runs.select { |run| run.low <= seqno }.map(&:dup)
            kept.last.last_stamp = nil
            kept.last.high = [kept.last.high, seqno].min
            Segment.new(**to_h.merge(runs: kept, marks: marks))
          end

          # Without its claim to continue an earlier transaction.
          def detached
            first = Run.new(nil, *runs.first.to_a[1..4], false, [])
            Segment.new(**to_h.merge(runs: [first, *runs.drop(1)], marks: marks, after_stamp: nil))
          end
        end
      end
    end
  end
end
