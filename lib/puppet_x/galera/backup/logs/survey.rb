# frozen_string_literal: true

require_relative '../../mariadb/unit'
require_relative '../../system/command'
require_relative '../archive'
require_relative '../repository'
require_relative 'coverage'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Reports what can be restored from the repository, asks for a backup after a gap, and merges the member's index
        # files.
        class Survey
          # Seconds between two surveys, if the member has uploaded something and if not
          BUSY_SECONDS = 120
          IDLE_SECONDS = 600
          # It takes at most this share of the time, apart from a single long survey that fills the cache.
          SHARE = 0.02
          # Gaps cause so many backups at most within so many seconds, since each is a load on a member.
          EXTRA_BACKUPS = 4
          BACKUP_PAUSE = 6 * 3600

          def initialize(config, source, spool, report)
            @config = config
            @source = source
            @report = report
            @repository = Repository.new(config)
            @archive = Archive.new(@repository, Cache.new(spool.path(Cache::FOLDER)))
            @durations = [0]
          end

          # Does nothing if it is too early, or the member has never uploaded.
          def call
            archived = @report.read['archived']
            return raise_last unless archived && due?(archived['seqno'])

            began = Command.monotonic
            survey(archived)
          ensure
            note_survey(archived['seqno'], began) if began
          end

          private

          def raise_last
            raise @error if @error
          end

          def due?(seqno)
            return true unless @ended

            pause = seqno == @seqno && @settled ? IDLE_SECONDS : BUSY_SECONDS
            Command.monotonic - @ended >= [pause, @durations.min / SHARE].max
          end

          def note_survey(seqno, began)
            @seqno = seqno
            @ended = Command.monotonic
            @durations = [@durations.last, @ended - began]
          end

          def survey(archived)
            @error = @settled = nil
            @archive.refresh
            backups = @repository.backups
            report(Coverage.new(@archive, backups).spans, backups, archived) if backups.any?
            @archive.update_cache(backups)
            merge
          rescue Puppet::Error => e
            raise @error = e
          end

          def report(spans, backups, archived)
            span = spans.last
            now = Time.now.to_i
            gap = gap_after(span, now)
            @settled = span.beyond.nil? && span.seqno >= archived['seqno'].to_i && current?(span)
            restorable = { 'checked' => now, 'from' => span.backup.time.to_i, 'until_seqno' => span.seqno, 'gap' => gap,
                           'until' => [span.time / 1000, *(archived['time'] if @settled)].max,
                           'lost' => spans.filter_map(&:lost).last }
            needed = gap && !pause?(backups, now)
            @report.update('restorable' => restorable, 'needs_backup' => (backups.last.started.to_i + 1 if needed))
            start_backup if needed || !current?(span)
          end

          def gap_after(span, now)
            { 'after_seqno' => span.seqno, 'time' => span.time / 1000, 'cause' => span.cause } if span.gap?(now * 1000)
          end

          def pause?(backups, now)
            backups.count { |backup| backup.extra? && backup.started.to_i > now - BACKUP_PAUSE } >= EXTRA_BACKUPS
          end

          # Whether the cluster still has the state UUID of the span.
          def current?(span)
            @archive.index_files.none? { |file| file.state_uuid != span.backup.state_uuid && file.closed > span.time }
          end

          # The unit finds out whether another member is already at it.
          def start_backup
            result = Unit.new("galera-backup-#{@config.name}.service").control('start', '--no-block')
            raise Error, "cannot start a backup: #{result.complaint}" unless result.ok?
          end

          # The backup's own status reports a repository that refuses deletion.
          def merge
            now = History.milliseconds(Time.now)
            return unless @config.delete? && @archive.merge_due?(@config.member, now) && @source.state

            @repository.open_for_writing(@source.server)
            @archive.merge(@config.member, now)
          rescue Denied => e
            Puppet.warning("index files are not merged: #{e.text}") unless @denied
            @denied = true
          end
        end
      end
    end
  end
end
