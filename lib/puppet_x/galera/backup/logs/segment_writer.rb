# frozen_string_literal: true

require 'securerandom'
require_relative 'binlog'
require_relative 'invoker'
require_relative 'local_writes'
require_relative 'segment'
require_relative 'volatile'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Copies replicated event groups into the file of the next segment, which is itself a binary log, and builds its
        # index. Statements are held back until a transaction follows them.
        class SegmentWriter
          MAX_TABLES = 500
          COPY_BYTES = 1 << 20

          # The seqno with which the server was started, for the next segment.
          attr_writer :resumed
          # Its LocalWrites
          attr_reader :local

          def initialize(spool, member)
            @spool = spool
            @member = member
            @held = []
            @local = LocalWrites.new
            @closed = 0
            @buffer = ''.b
            @accounts = [nil]
          end

          def bytes
            @segment ? @segment.bytes : 0
          end

          # +sighting+: [unseen, seen]. Returns the Statement.
          def add_statement(file, group, sighting)
            @held << [group, group.read(file)]
            Statement.of(group, sighting, File.basename(file.path))
          end

          # The same, instead of the last one
          def replace_statement(file, group, sighting)
            @held.pop
            add_statement(file, group, sighting)
          end

          # +run+: see Chain#add_transaction. A block gives more fields of the Segment, if this begins a new one.
          def add_transaction(file, group, run, sighting)
            open_segment(sighting.first, yield) unless @segment
            held = @held.last(run.statements.size).each { |statement, events| write_statement(statement, events) }
            @held.clear
            @local.place_before(run)
            copy(file, group)
            note_tables(group)
            @segment.append(run, held.filter_map { |one, _| one.digest if one.counter })
            @segment.mark(run.high, sighting)
          end

          # Copies what was added. Call it before the source is closed.
          def flush
            file, start, stop = @extent
            @extent = nil
            # IO.copy_stream would end early on overlayfs, while the server's last write has not returned.
            while file && start < stop
              bytes = file.pread([stop - start, COPY_BYTES].min, start, @buffer)
              start += @out.write(bytes)
            end
          rescue EOFError
            raise Error, "#{file.path} was truncated while it was read"
          end

          # Hands the segment to the spool. Returns it, or nil if there is none. The block gives Source#unlogged.
          def seal(now, file)
            return unless @segment

            flush
            @out.close
            segment = @segment
            segment.closed = @closed = [now, @closed + 1].max
            segment.name = "#{segment.closed}-#{SecureRandom.hex(8)}"
            note_writes(segment)
            accounts, segment.plugins, settings = yield
            segment.settings = settings if @ddl
            note_accounts(segment, accounts) if accounts
            segment.file = file
            @spool.add(segment, @out.path)
            File.unlink(@out.path)
            @segment = nil
            segment
          end

          def close
            @out&.close
          end

          private

          def open_segment(since, fields)
            @out = File.open(@spool.path('open'), 'wb', 0o600)
            @out.sync = true
            @out.write(Binlog::MAGIC)
            @description = @ddl = nil
            @tables = {}
            @segment = Segment.new(member: @member, since: since, bytes: 0, runs: [], marks: [], resumed: @resumed,
                                   unnumbered: [], **fields)
            @resumed = nil
          end

          # A statement that the last checksums have seen may still belong to this segment.
          def note_accounts(segment, checksums)
            segment.accounts_changed = @accounts.any? || 'unknown' unless @accounts.all?(checksums)
            @accounts = [@accounts.last, checksums].compact
          end

          def note_writes(segment)
            @local.move_to(segment)
            segment.reservations = @local.reservations.take(@tables.keys)
            segment.tables = @tables.keys if @tables.size <= MAX_TABLES
          end

          def note_tables(group)
            @ddl = true if group.ddl
            group.maps.each { |map, _, _| @tables[map.name] = true }
          end

          def write_statement(group, events)
            write(group.description) { @out.write(events) }
            (@segment.without_charset ||= []) << group.digest if group.lacks_charset?
            (@segment.volatile ||= []) << group.digest if Volatile.statement?(group.query.to_s)
            note_tables(group)
            account = Invoker.new(events).account if group.standalone
            (@segment.invokers ||= {})[group.digest.to_s] = account if account
          end

          def write(description)
            flush
            @out.write(description) unless description.equal?(@description)
            @description = description
            yield
          end

          # Adjacent groups are copied together.
          def copy(file, group)
            @segment.bytes += group.stop - group.start
            return @extent[2] = group.stop if @extent && @extent[0].equal?(file) && @extent[2] == group.start

            write(group.description) { @extent = [file, group.start, group.stop] }
          end
        end
      end
    end
  end
end
