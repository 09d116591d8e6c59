# frozen_string_literal: true

require_relative '../../mariadb/unit'
require_relative '../logs/collector'
require_relative '../logs/report'
require_relative '../logs/source'
require_relative '../logs/spool'
require_relative 'guard'
require_relative 'takeover'

module PuppetX
  module Galera
    module Backup
      module Sites
        # A member's job for `puppet galera demote`. It waits for the cluster's stop, and publishes where its log ends.
        class Demotion
          POLL_SECONDS = 0.3
          # The command may have ended before it stopped the cluster, and a much later stop is no demotion.
          PATIENCE_SECONDS = 3600
          UPLOAD_SECONDS = 90

          def initialize(config, progress, spool: Logs::Spool.new(config.name), unit: Unit.new(config.service))
            @config = config
            @progress = progress
            @spool = spool
            @unit = unit
          end

          # Yields when nothing here speaks against the stop.
          def call(id, members, fence = Guard.new(@config).fence)
            check_archive
            Deadline.new.call { check_repository(Records.new(Repository.new(@config))) }
            yield
            wait_for('the server to stop') { stopped? }
            fence.demote(id, members) do
              raise Error.new('the server was started again', 'repeat the demotion') unless stopped?

              end_of_log.tap { |last| wait_for('the last upload') { uploaded?(last.fetch('seqno')) } }
            end
          end

          private

          def check_archive
            unless @config.replicas?
              raise Error.new("galera::backup '#{@config.name}' has no replicas", "set 'replicas => true'")
            end

            cursor
            uploaded = Logs::Report.new(@config.name).read.dig('archived', 'time').to_i
            return if stopped? || uploaded >= Time.now.to_i - UPLOAD_SECONDS

            raise Error.new("this member has not archived its logs for #{UPLOAD_SECONDS} s",
                            "see 'journalctl -u galera-archive-#{@config.name}' there")
          end

          # The start that takes a demotion back needs the same.
          def check_repository(records)
            records.check_coherent
            records.check_writable
            rival = records.promotions.first
            raise Takeover.preceded_by(rival['host']) if rival
          end

          def stopped?
            unit = @unit.look
            %w[inactive failed].include?(unit.active_state) && unit.pids.empty?
          end

          def cursor
            @spool.read('cursor') or raise Error.new('this member has archived nothing yet', 'try again in a minute')
          end

          def uploaded?(seqno)
            cursor.dig('chain', 0) >= seqno && @spool.segments(1).empty?
          end

          # Its last transaction, and the number of replicated statements after that
          def end_of_log
            from = cursor
            context = Logs::Collector::Context.new(*from.fetch('context'))
            seqno = from.dig('chain', 0)
            statements = 0
            groups = []
            each_group_after(from, context) { |group| groups << group unless group.domain == context.local_domain }
            Logs::Numbering.new(groups, seqno).check
            groups.each do |group|
              statements = group.seqno ? 0 : statements + 1
              seqno = group.seqno || seqno
            end
            { 'state_uuid' => context.state_uuid, 'seqno' => seqno, 'statements' => statements }
          end

          def each_group_after(from, context, &block)
            source = Logs::Source.new(@config.service, @config.user)
            paths = source.log_names(context.index).map { |name| File.expand_path(name, context.datadir) }
            paths.drop(paths.index(from['file']) || raise(lost_log)).each_with_index do |path, index|
              source.files.open(path) do |file|
                log = Logs::Binlog.new(file)
                raise lost_log if index.zero? && log.fingerprint(from['offset']) != from['fingerprint']

                log.each_group(index.zero? ? from['offset'] : log.first_offset, &block)
              end
            end
          end

          def lost_log
            Error.new('the archiver has not read the present log', 'start the cluster, and demote it again')
          end

          def wait_for(what)
            @progress.call("waiting for #{what}")
            deadline = Command.monotonic + PATIENCE_SECONDS
            until yield
              raise Error.new("gave up waiting for #{what}", 'check the status') if Command.monotonic > deadline

              Kernel.sleep(POLL_SECONDS)
            end
          end
        end
      end
    end
  end
end
