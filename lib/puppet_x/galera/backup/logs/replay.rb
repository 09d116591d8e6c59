# frozen_string_literal: true

require_relative '../../mariadb/server'
require_relative '../../system/client_words'
require_relative '../../system/command'
require_relative '../../system/disk'
require_relative '../../system/forecast'
require_relative 'applier'
require_relative 'invoker'
require_relative 'leg_reader'
require_relative 'merger'
require_relative 'sequences'
require_relative 'skips'
require_relative 'statement_settings'
require_relative 'table_check'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Applies the archived transactions of a Target on a private server. It fetches them and writes the next relay
        # log while the server applies the previous one. Rows that follow DDL on their table wait for it, because they
        # are checked against its result.
        class Replay
          # The logs cannot be applied to the backup. Trying again does not help.
          class Failed < Error; end

          # Downloads and relay logs double between these sizes, so that an idle server soon has work.
          FIRST_BYTES = 1 << 20
          BATCH_BYTES = 128 << 20
          BATCH_LEGS = 500
          # The private server lacks disk space or memory.
          EXHAUSTED = [3, 5, 1021, 1037, 1038, 1041, 1114, 1135, 1206].freeze

          # +directory+: the server's data directory.
          def initialize(target, directory, config, progress)
            @target = target
            @directory = directory
            @config = config
            @progress = progress
            @files = AccountFiles.new(config.user)
            @skipped = target.skipped
            @skipped_tables = target.skips.tables
            @unseen_tables = @skipped_tables.dup
            @merger = Merger.new { |map| !@skipped_tables.include?(map.name) && @tables.mergeable?(map) }
            @reader = LegReader.new(merger: @merger, apart: @skipped)
            @done = @reported = 0
          end

          # +session+: a private Session. +pid+: of its server.
          def call(session, pid)
            @forecast = Forecast.new
            @applier = Applier.new(session, Server.new(@config.service), pid, @target.history)
            @tables = TableCheck.new(session)
            @settings = StatementSettings.new(session)
            @sequences = Sequences.new(session, @target.history, @target.legs.first.from, @skipped_tables)
            batches(@target.legs).each { |legs| replay(legs) }
            apply
            @sequences.advance(@target.legs.last.to) { apply }
            @settings.reset
            check_completion
            finish
          end

          private

          def finish
            @applier.finish
          end

          def batches(legs)
            bytes = count = previous = 0
            legs.slice_before do |leg|
              full = bytes >= size_after(previous) || count >= BATCH_LEGS
              previous = bytes if full
              bytes = count = 0 if full
              bytes += leg.segment.bytes
              count += 1
              full
            end
          end

          def size_after(bytes)
            (2 * bytes).clamp(FIRST_BYTES, BATCH_BYTES)
          end

          def replay(legs)
            waiting = legs.dup
            @target.archive.fetch(legs.map(&:segment)) do |segment, path|
              report
              @settings.follow(segment)
              @reader.each_group(waiting.shift, path) do |group, file, *positions, merged|
                next @done += 1 if @skipped.include?(positions.last)
                raise half_archived(group, segment, positions) if group.phase == :start

                merged ? add_merged(group, file, positions, merged) : add(group, file, positions)
              end
            end
          end

          # The rows of CREATE TABLE … SELECT come with their table.
          def add(group, file, positions)
            prepare_ddl(group, file, positions.first) if group.ddl
            ignored = group.maps.select { |map, _| skip?(map) || !(group.ddl || applicable?(map, positions)) }
            log_for(group).add(group, positions) do
              group.standalone ? @log.write(with_invoker(group, file)) : copy(group, file, ignored)
            end
            return unless group.ddl

            @tables.forget(group)
            @merger.forget
            @ddl_waits = true
          end

          def add_merged(last, file, positions, merged)
            log_for(last).add(last, positions, merged) { @log.write(merged.join(last.read(file))) }
          end

          def log_for(group)
            @target.check(group)
            hand_over if @log && !room_for?(group)
            @log || (@log = new_log)
          end

          def new_log
            RelayLog.new(@directory, @files)
          end

          def prepare_ddl(group, file, position)
            @sequences.advance(position) { apply }
            invoker = Invoker.new(with_invoker(group, file)).account if group.standalone
            @settings.prepare(group.query.to_s, invoker) { apply }
          end

          def room_for?(group)
            @log.takes?(group) && @log.bytes < size_after(@running ? @running.bytes : 0)
          end

          # The applier passes over rows without a table map. With a replication filter, it would also pass over
          # CREATE ROLE and ALTER SEQUENCE.
          def copy(group, file, ignored_maps)
            rest = ignored_maps.inject(group.start) do |start, (_, offset, length)|
              @log.copy(file, start, offset)
              offset + length
            end
            @log.copy(file, rest, group.stop)
          end

          # Nobody could grant a role without an administrator, so root stands in if no log has the account.
          def with_invoker(group, file)
            events = group.read(file)
            invoker = Invoker.new(events)
            return events if invoker.account

            account = @target.history.invoker(group.digest)
            account ||= %w[root localhost] if StatementText.of(group.query).match?(/\ACREATE (OR REPLACE )?ROLE /i)
            account ? invoker.fill(account, checksum: group.checksum?) : events
          end

          def skip?(map)
            @unseen_tables.delete(map.name)
            @skipped_tables.include?(map.name)
          end

          # Raises if the rows do not fit their table.
          def applicable?(map, positions)
            apply if @ddl_waits && !@tables.known?(map)
            return false if @tables.memory?(map)

            mismatch = @tables.mismatch(map) or return true
            apply
            raise failure(positions, mismatch, "leave that table's rows out with --skip #{map.name}")
          end

          # Returns when all that was added is applied.
          def apply
            hand_over if @log
            wait
            @ddl_waits = false
          end

          def hand_over
            wait
            @applier.start(@running = @log)
            @log = nil
          end

          def wait
            return unless @running

            index, error = @applier.wait(@running) { report }
            return retry_unmerged(index, error) if index

            @done += @running.transactions
            @running.remove
            @running = nil
          end

          # The server has rolled back all transactions that were merged with the failed one.
          def retry_unmerged(index, error)
            rest = @running.unmerged_from(index) unless EXHAUSTED.include?(error)
            raise refused(index, error) unless rest

            @done += @running.transactions(index)
            @applier.reset
            @running.remove
            @applier.start(@running = rest)
            wait
          end

          def report
            return if Command.monotonic < @reported + 1

            @reported = Command.monotonic
            done = @done + (@running ? @running.transactions(@applier.applied(@running)) : 0)
            total = @target.transactions
            @progress.call(@forecast.append_to("replayed #{done} of #{total} transactions", done.fdiv(total)))
            Disk.check(@directory)
          end

          def check_completion
            total = @target.transactions
            raise Damaged, "the archive has #{@done} transactions where its index has #{total}" unless @done == total
            raise Skips.unknown_table(@unseen_tables.first) if @unseen_tables.any?
          end

          # The server's own message quotes the statement and its values.
          def refused(index, error)
            group = @running.group(index)
            cause = error.zero? ? 'its logged error did not occur' : ClientWords.tell("ERROR #{error} (HY000)")
            if EXHAUSTED.include?(error)
              return Error.new("the replay has run out of disk space or memory: #{cause}", 'free some, and try again')
            end

            positions = @running.positions[index] || @running.positions.last
            failure(positions, [group && StatementText.of_group(group)[0, 300], cause].compact.join(': '),
                    "leave it out with --skip #{@target.route.text(positions.last)}")
          end

          def half_archived(group, segment, positions)
            failure(positions, "#{StatementText.of(group.query)}: release 0.3.0 archived only its first phase",
                    "move the file #{segment.name} out of the repository, so that another member's log is used. If " \
                    "that statement failed, give --skip #{@target.route.text(positions.last)}")
          end

          def failure(positions, cause, way_past)
            before, after = positions.map { |position| @target.route.text(position) }
            Failed.new(Plan::Table.printable("the replay has failed at position #{after}: #{cause}"),
                       "restore with --until-seqno #{before} or from a later backup, or #{way_past}")
          end
        end
      end
    end
  end
end
