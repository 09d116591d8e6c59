# frozen_string_literal: true

require_relative '../archive'
require_relative '../repository'
require_relative 'settings'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Moves segments from the spool to the repository, and then purges the logs that they came from.
        class Uploader
          BATCH = 50

          # state:: the Source::State, or nil
          # time::  if the spool has everything that the member had committed at this time, in Unix seconds
          # seqno:: its last transaction
          # flushed:: the answer for LastWrites, or nil
          Round = Struct.new(:state, :time, :seqno, :flushed)

          def initialize(config, source, spool, report)
            @source = source
            @spool = spool
            @report = report
            @repository = Repository.new(config)
            @archive = Archive.new(@repository)
          end

          # Without new segments it touches the repository only once for each state UUID.
          def call(round)
            until (segments = @spool.segments(BATCH)).empty?
              return unless round.state ? open_repository(round.state) : owned?(segments)

              upload(segments)
            end
            open_repository(round.state) if round.state && owner['state_uuid'] != round.state.state_uuid
            record('flushed', round.flushed) if round.flushed
            @report.update('archived' => { 'time' => round.time, 'seqno' => round.seqno }) if round.time
            purge(round.state) if round.state
          end

          private

          def open_repository(state)
            @repository.open_for_writing(@source.server)
            @repository.storage.check_room(state.datadir)
            record('owner', @repository.labels.merge('state_uuid' => state.state_uuid))
            true
          rescue Foreign
            record('owner', {})
            raise
          end

          # Only the server can say whose repository it is. While it is down, its last answer holds for the same data.
          def owned?(segments)
            uuid, id = owner.values_at('state_uuid', 'repository_id')
            segments.all? { |segment| segment.state_uuid == uuid } && @repository.writable_as?(id)
          end

          def owner
            @spool.read('owner') || {}
          end

          def record(name, content)
            @spool.write(name, content) unless @spool.read(name) == content
          end

          def upload(segments)
            @archive.add(segments, @spool.path('upload')) { |segment| @spool.data(segment) }
            segments.each { |segment| @spool.remove(segment) }
            record('uploaded', { 'file' => segments.last.file })
          end

          # Only logs that the module has switched on: a user's own may have replicas. The file before the last
          # uploaded one stays, because a backup or a state transfer may be copying it.
          def purge(state)
            return unless state.file.start_with?("#{Settings::BASENAME}.")

            files = @source.log_names(state.index).map { |path| File.basename(path) }
            needed = @spool.uploaded_files.map { |file| files.index(file) || 0 }.min
            @source.purge_before(files[needed - 1]) if needed > 1
          end
        end
      end
    end
  end
end
