# frozen_string_literal: true

require 'fileutils'
require_relative '../member/status_file'
require_relative '../system/command'
require_relative 'error'

module PuppetX
  module Galera
    module Backup
      # The status file of one galera::backup, from which the cluster's overview and its alerts are made.
      class Status
        BOOT_ID = '/proc/sys/kernel/random/boot_id'
        # Within one phase, progress is written no more often than this.
        PROGRESS_SECONDS = 5

        # +work+: 'backup' or 'rehearsal'.
        def initialize(name, directory: Background::StatusFile::DIRECTORY, work: 'backup')
          @work = work
          @directory = directory
          @file = Background::StatusFile.new("#{work}-#{name}", directory: directory)
        end

        def read
          @file.read
        end

        def declared?(fields)
          content = @file.read
          content.key?('declared') && content.slice(*fields.keys) == fields
        end

        def declare(fields)
          update do |content|
            since = fields['rehearse_every'] && (content['rehearsing_since'] || Time.now.to_i)
            { 'declared' => content['declared'] || Time.now.to_i, 'rehearsing_since' => since }.merge(fields)
          end
        end

        def remove
          @file.remove
        end

        # +backups+: the usable ones, oldest first. +remark+: 'code', 'text' and 'next', or nil.
        def report(backups, remark)
          summary = { 'oldest' => backups.first, 'newest' => backups.last,
                      'verified' => backups.select(&:verified?).last }.transform_values { |one| brief(one) }
          summary.merge!('checked' => Time.now.to_i, 'count' => backups.size,
                         'unreplicated' => unreplicated(backups.last))
          update { { 'repository' => summary, 'remark' => remark } }
        end

        def report_rehearsals(last, passed)
          update { { 'results' => { 'checked' => Time.now.to_i, 'last' => last&.dump, 'passed' => passed&.dump } } }
        end

        # Records how the block has ended. That a member is ineligible is not a failure of the backups.
        def attempt
          yield.tap { update { { 'error' => nil } } }
        rescue Ineligible
          raise
        rescue StandardError, SignalException => e
          update { { 'error' => describe(e) } }
          raise
        end

        def running
          @since = Time.now.to_i
          @phase = nil
          progress('starting')
          yield
        ensure
          @since = nil
          idle
        end

        # Also for what a process has left that was killed. The caller holds the MemberLock.
        def idle
          update { { 'running' => nil, 'process' => nil } }
        end

        def progress(text)
          phase = text[/\w+/]
          return if !@since || (phase == @phase && Command.monotonic - @written < PROGRESS_SECONDS)

          @phase = phase
          @written = Command.monotonic
          process = { 'pid' => Process.pid, 'boot_id' => File.read(BOOT_ID).strip }
          update { { 'running' => { 'since' => @since, 'progress' => text }, 'process' => process } }
        end

        private

        # An agent run, the timer's run and an operator's job may write at the same time.
        def update
          FileUtils.mkdir_p(@directory, mode: 0o700)
          File.open(@directory) do |lock|
            lock.flock(File::LOCK_EX)
            @file.update(yield(@file.read))
          end
        end

        def unreplicated(manifest)
          tables = manifest&.unreplicated
          { 'count' => tables.size, 'tables' => tables.first(25), 'member' => manifest.member } if tables&.any?
        end

        def brief(manifest)
          manifest && { 'id' => manifest.id, 'time' => manifest.time.to_i, 'seqno' => manifest.seqno,
                        'bytes' => manifest.size, 'member' => manifest.member }
        end

        def describe(error)
          text, advice = error.is_a?(Error) ? [error.text, error.advice] : error.message
          text = "the #{@work} was interrupted by #{text}" if error.is_a?(SignalException)
          { 'time' => Time.now.to_i, 'text' => text.gsub(/\s+/, ' ')[0, 600], 'next' => advice }.compact
        end
      end
    end
  end
end
