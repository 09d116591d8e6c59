# frozen_string_literal: true

require 'fileutils'
require_relative '../../system/client_words'
require_relative '../../system/command'
require_relative '../../system/disk'
require_relative 'leg_reader'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Applies archived transactions on a private server, as relay logs of its replication thread. Unlike
        # `mariadb-binlog | mariadb`, that thread expects the error with which a statement was logged, and runs it as
        # the account that has sent it. No connection to a primary is ever opened.
        class Replay
          # The user's settings for replication must not hide a difference. Without symbolic links the server ignores
          # DATA DIRECTORY, which names the running server's files.
          OPTIONS = %w[--server-id=4294967294 --replicate-same-server-id --skip-log-slave-updates
                       --slave-exec-mode=STRICT --slave-ddl-exec-mode=STRICT --slave-skip-errors=OFF
                       --slave-parallel-threads=0 --slave-run-triggers-for-rbr=NO --slave-type-conversions=
                       --replicate-events-marked-for-skip=REPLICATE --gtid-strict-mode=OFF --gtid-ignore-duplicates=OFF
                       --gtid-pos-auto-engines= --init-slave= --relay-log-recovery=OFF --relay-log-space-limit=0
                       --slave-sql-verify-checksum=ON --loose-slave-max-statement-time=0 --skip-symbolic-links].freeze
          FILTERS = %w[do_db ignore_db do_table ignore_table wild_do_table wild_ignore_table].freeze
          RELAY_LOG = 'relay.000001'
          BATCH_BYTES = 256 << 20
          BATCH_LEGS = 500
          POLL = 0.05
          # Columns of SHOW SLAVE STATUS
          FILE = 7
          OFFSET = 8
          RUNNING = 11
          ERROR = 18

          # +directory+: the server's data directory, which belongs to +user+.
          def initialize(archive, directory, user, progress)
            @archive = archive
            @directory = directory
            @user = user
            @progress = progress
          end

          # +session+: a private Session. +total+: how many groups the legs have.
          def call(session, legs, total)
            @session = session
            @total = total
            @done = 0
            @reader = LegReader.new
            position = session.query('SELECT QUOTE(@@gtid_slave_pos)').dig(0, 0)
            session.query(*FILTERS.map { |name| "SET GLOBAL replicate_#{name} = ''" })
            batches(legs).each { |batch| apply(write_relay_log(batch)) }
            raise Damaged, "the archive has #{@done} transactions where its index has #{total}" unless @done == total

            session.query("SET GLOBAL gtid_slave_pos = #{position}")
          end

          private

          def batches(legs)
            bytes = count = 0
            legs.slice_before do |leg|
              full = bytes >= BATCH_BYTES || count >= BATCH_LEGS
              bytes = count = 0 if full
              bytes += leg.segment.bytes
              count += 1
              full
            end
          end

          # Returns the offset at which each group ends, with its Position.
          def write_relay_log(legs)
            Disk.check(@directory)
            create('relay.index') { |index| index.puts("./#{RELAY_LOG}") }
            create(RELAY_LOG) do |relay|
              relay.write(Binlog::MAGIC)
              waiting = legs.dup
              ends = []
              @archive.fetch(legs.map(&:segment), @directory) { |_, path| copy(waiting.shift, path, relay, ends) }
              ends
            end
          end

          def copy(leg, path, relay, ends)
            description = nil
            @reader.each_group(leg, path) do |group, file, before, _|
              relay.write(description = group.description) unless description.equal?(group.description)
              IO.copy_stream(file, relay, group.stop - group.start, group.start)
              ends << [relay.pos, before]
            end
          end

          def create(name)
            File.open(File.join(@directory, name), File::WRONLY | File::CREAT | File::EXCL | File::BINARY,
                      0o600) do |file|
              account = Etc.getpwnam(@user)
              file.chown(account.uid, account.gid)
              yield file
            end
          end

          def apply(ends)
            @session.query("CHANGE MASTER TO MASTER_HOST = 'unused.invalid', MASTER_USE_GTID = no, " \
                           "RELAY_LOG_FILE = '#{RELAY_LOG}', RELAY_LOG_POS = #{Binlog::MAGIC.size}; " \
                           "START SLAVE SQL_THREAD UNTIL RELAY_LOG_FILE = '#{RELAY_LOG}', " \
                           "RELAY_LOG_POS = #{ends.last.first}")
            status = wait(ends)
            count = applied(status, ends)
            raise failure(status[ERROR].to_i, ends[count]&.last) unless count == ends.size && status[ERROR] == '0'

            @done += count
            @session.query('RESET SLAVE ALL')
            FileUtils.rm_f(Dir.glob('relay.*', base: @directory).map { |name| File.join(@directory, name) }
                              .select { |path| File.file?(path) })
          end

          def wait(ends)
            reported = 0
            loop do
              status = @session.query('SHOW SLAVE STATUS').first
              return status if status[RUNNING] == 'No'

              if Command.monotonic > reported + 1
                reported = Command.monotonic
                @progress.call("replayed #{@done + applied(status, ends)} of #{@total} transactions")
                Disk.check(@directory)
              end
              Kernel.sleep(POLL)
            end
          end

          def applied(status, ends)
            return ends.size unless status[FILE] == RELAY_LOG

            ends.bsearch_index { |offset, _| offset > status[OFFSET].to_i } || ends.size
          end

          # The server's own message quotes the statement and its values.
          def failure(number, before)
            cause = number.zero? ? 'its logged error did not occur' : ClientWords.tell("ERROR #{number} (HY000)")
            position = before && (before.statements.zero? ? before.seqno : before.to_a.join('+'))
            Error.new("the replay has failed after position #{position || 'the last one'}: #{cause}",
                      'restore up to that position, or from a later backup; changes that were not replicated, such ' \
                      'as a rolling schema upgrade, can cause this')
          end
        end
      end
    end
  end
end
