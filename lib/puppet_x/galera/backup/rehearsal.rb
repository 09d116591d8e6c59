# frozen_string_literal: true

require 'json'
require_relative '../system/account_files'
require_relative '../system/command'
require_relative 'busy_sequences'
require_relative 'contents'
require_relative 'preparation'
require_relative 'rehearsal_result'
require_relative 'target'

module PuppetX
  module Galera
    module Backup
      # Restores one backup, replays the archive up to the position of the next, and compares the result with that one.
      # The two copies of the data exist one after the other.
      class Rehearsal
        MAX_PROBLEM = 600

        def self.directory(config)
          File.join(config.work_directory, 'galera-rehearsal')
        end

        # Also what a power cut has left.
        def self.remove_copy(config)
          AccountFiles.new(config.user).remove_directory(directory(config))
        end

        def initialize(repository, from, to)
          @repository = repository
          @from = from
          @to = to
        end

        # Why the archive is known not to lead from one backup to the other, or nil.
        def obstacle
          return "the state UUID has changed after backup #{@from.id}" if @from.state_uuid != @to.state_uuid
          return "MariaDB was upgraded after backup #{@from.id}" if @from.release != @to.release

          target
          nil
        rescue Logs::Goal::Unreachable => e
          e.text
        end

        # Records and returns the RehearsalResult. Raises if this member cannot tell, such as for lack of room.
        def call(progress)
          result = RehearsalResult.new(member: @repository.config.member, from_backup: @from.id, to_backup: @to.id,
                                       from_time: @from.time.to_i, until_time: @to.time.to_i, until_seqno: @to.seqno,
                                       transactions: target.transactions, data_size: @from.data_size,
                                       log_bytes: target.log_bytes)
          result.problem = compare(result, progress)&.slice(0, MAX_PROBLEM)
          result.time = Time.now.to_i
          @repository.write(@to.path(Manifest::REHEARSAL), JSON.pretty_generate(result.dump))
          result
        end

        private

        # A seqno alone does not say which of the DDL around it a backup has.
        def target
          @target ||= begin
            origin = Logs::Goal.new(Archive.new(@repository).history(@to, @to.seqno + 1), @to, @to.seqno).route.origin
            Target.resolve(@repository, 'backup' => @from.id, 'until_seqno' => "#{origin.seqno}+#{origin.statements}")
          end
        end

        def compare(result, progress)
          began = Command.monotonic
          replayed = contents(target, progress) do |preparation|
            result.seconds = (Command.monotonic - began).ceil
            result.replay_seconds = preparation.replay_seconds
          end
          expected = contents(Target.resolve(@repository, 'backup' => @to.id), progress)
          result.tables = expected.table_count
          differences = replayed.differences(expected) do |sequences|
            BusySequences.new(@repository, @to, progress).among(sequences)
          end
          "after the replay #{Logs::Omissions.list(differences)}" if differences.any?
        rescue Snapshot::PrivateServer::Died => e
          e.message.split.join(' ')
        rescue Logs::Replay::Failed, Damaged => e
          return e.text if @repository.backups.map(&:id).include?(@from.id)

          raise Error.new("backup #{@from.id} has expired during the rehearsal", 'raise `keep` or `keep_for`')
        end

        def contents(target, progress)
          preparation = Preparation.new(@repository, target, progress)
          preparation.examine(Rehearsal.directory(@repository.config)) do |session|
            yield preparation if block_given?
            Contents.new(session, progress)
          end
        ensure
          Rehearsal.remove_copy(@repository.config)
        end
      end
    end
  end
end
