# frozen_string_literal: true

require_relative '../system/command'
require_relative 'barrier'
require_relative '../mariadb/description'
require_relative 'exchange'
require_relative 'scan'
require_relative '../mariadb/session'
require_relative 'tally'

module PuppetX
  module Galera
    # Checks that all members have the same data, while they take writes. It runs on all of them at about the same time.
    #
    # In each round, the members take a snapshot at the same seqno (Barrier), compute checksums in it (Scan), and send
    # them to each other through a replicated table (Exchange). Each then comes to the same result (Tally). Later rounds
    # check only the tables that differed, or were changed by DDL.
    class Comparison
      # Seconds. +start+: for the others to begin. +silence+: after which a member counts as dead. +gate+: for all to
      # reach the barrier.
      Limits = Struct.new(:start, :silence, :gate, keyword_init: true)
      LIMITS = Limits.new(start: 180, silence: 60, gate: 10).freeze
      BARRIER_ATTEMPTS = 5
      OUTLINE_NOTE = 'only columns, indexes and rows were compared, because the members have different versions of ' \
                     'MariaDB or of this module'

      attr_reader :server, :exchange

      # +id+ names this comparison, and +members+ all who take part, among them +member+.
      def initialize(server, progress, id:, member:, members:)
        @server = server
        @progress = progress
        @members = members
        @snapshots = 0
        @exchange = Exchange.new(server, id: id, member: member, members: members, limits: LIMITS)
        @barrier = Barrier.new(server, @exchange, LIMITS.gate)
      end

      # Compares everything. {'tables' => how many were compared, 'differences' => texts, 'unchecked' => texts,
      # 'seqno' => of round 1, 'notes' => texts}. Yields the finished Tally, and whether it has only the outline of the
      # Description.
      def call
        together do
          tally = compare { Description.read(@server) { tick('listing the tables') } }
          yield tally, outline_only? if block_given?
          summary(tally)
        end
      end

      # In the block, all members must call `compare` and `in_snapshot` in the same order.
      def together
        check_server
        @exchange.open(->(names) { report("waiting for #{names.join(', ')}") }) do
          @exchange.post('format', [Description::FORMAT, @server.status.version.to_s[/[\d.]+/]])
          yield
        end
      end

      # Returns the finished Tally. The block reads {key => entry}; after round 1 it gets the keys that are left.
      def compare(&catalog)
        Tally.new.tap { |tally| round(tally, &catalog) until tally.finished? }
      end

      # Yields a session in a snapshot that all members have taken at the same seqno, and a name for that step.
      def in_snapshot
        number = @snapshots += 1
        Session.open(@server) do |session|
          session.query(Scan::SETTINGS)
          seqno = snapshot(session, number)
          @first_seqno ||= seqno
          yield session, number
        end
      end

      def summary(tally)
        tally.to_h.merge('seqno' => @first_seqno, 'notes' => outline_only? ? [OUTLINE_NOTE] : [])
      end

      # Known once all members have begun. Even a minor release of MariaDB may print a definition differently.
      def outline_only?
        @formats ||= @exchange.read('format').values_at(*@members).uniq
        @formats.size > 1
      end

      # To be called often during long work
      def tick(text)
        @exchange.keep_alive
        report(text)
      end

      private

      # With wsrep_on = OFF, our own writes would make the members differ.
      def check_server
        status = @server.status
        unless status.cluster_status == 'Primary'
          raise Puppet::Error, "the database server is not Primary#{" (#{status.reason})" if status.reason}; " \
                               "'puppet galera status' shows what to do"
        end
        return if @server.execute("SELECT @@global.wsrep_on + 0;\n").strip == '1'

        raise Puppet::Error, "the database server runs with wsrep_on = OFF; run 'SET GLOBAL wsrep_on = ON' there"
      end

      def round(tally)
        before = yield tally.pending
        again = 'checking again: ' if tally.pending
        checksums = in_snapshot do |session|
          Scan.new(session, before.values_at(*keys(tally, before)).compact).call { |text| tick("#{again}#{text}") }
        end
        tally.add(@exchange.gather("#{@snapshots} results", results(before, yield(tally.pending), checksums, tally)))
      end

      def keys(tally, *catalogs)
        return tally.pending if tally.pending

        all = catalogs.flat_map(&:keys).uniq
        outline_only? ? all.select { |key| Description.outline?(key) } : all
      end

      def snapshot(session, number)
        (1..BARRIER_ATTEMPTS).each do |attempt|
          seqno = @barrier.snapshot(session, "#{number}.#{attempt}")
          return seqno if seqno
        end
        raise Puppet::Error, "the members could not take their snapshots at the same position (#{@barrier.failure}); " \
                             "try again when 'puppet galera status' shows no lag and no running backup"
      end

      # A snapshot does not cover definitions, so a table counts only if it was the same before and after the round.
      def results(before, after, checksums, tally)
        keys(tally, before, after).each_with_object({}) do |key, all|
          next unless before[key] || after[key]

          stable = before[key]&.version == after[key]&.version
          all[key] = stable ? before[key].summary.merge(checksums.fetch(key, Scan::SKIPPED)) : Scan::CHANGED
        end
      end

      def report(text)
        return if @reported && Command.monotonic < @reported + 1

        @reported = Command.monotonic
        @progress.call(text)
      end
    end
  end
end
