# frozen_string_literal: true

require_relative '../backup/archive'
require_relative '../mariadb/installed_version'
require_relative 'host'
require_relative 'statement'

module PuppetX
  module Galera
    module Replica
      # What the repository has for a replica. A proof begins at the newest backup that the replica has passed, and is
      # repeated only when the archive has changed.
      class Feed
        INVENTORY_SECONDS = 60
        BACK_UP = "run 'puppet galera backup' on the orchestrator's host"

        attr_reader :repository, :archive

        def initialize(host, cache = Backup::Logs::Cache.new(File.join(Host::DIRECTORY, 'cache')))
          @host = host
          @repository = host.repository
          @archive = Backup::Archive.new(repository, cache)
          @past_local_ddl = host.setting('skip_local_ddl') || ->(seqno, text) { passes?(seqno, text) }
          @goals = {}
          @releases = {}
          @listed = 0.0
        end

        def refresh
          archive.refresh
          versions = archive.index_files.map(&:version)
          @goals.clear unless versions == @versions
          @versions = versions
          refresh_backups if versions.empty? || Command.monotonic >= @listed + INVENTORY_SECONDS
        end

        # Those with logs, newest first
        def backups
          found = (@inventory ||= repository.inventory).usable.reject(&:long_term?).reverse
          return found if found.any?

          repository.check_present
          raise AdvisedError.new("the repository #{repository.location} has no backup", BACK_UP)
        end

        # The Logs::Goal from the newest backup that the replica has passed and that logs continue, or nil.
        def own_goal
          uuid, position, seed = @host.state.read.values_at('state_uuid', 'position', 'seed')
          seqno = [position.first, seed].max
          goal_among(backups.select { |backup| backup.state_uuid == uuid && backup.seqno <= seqno })
        end

        # Since the replica's seed, as far as the repository still has the logs. See Logs::History#false_seqnos.
        def false_seqnos
          uuid, seed = @host.state.read.values_at('state_uuid', 'seed')
          oldest = backups.reverse.find { |backup| backup.state_uuid == uuid && backup.seqno >= seed } or return []
          archive.history(oldest).false_seqnos(seed)
        end

        def goal_among(candidates)
          candidates.each do |backup|
            goal = @goals[backup.id] ||= archive.goal(backup, Float::INFINITY, past_local_ddl: @past_local_ddl)
            return goal if goal.route.passages.any?
          end
          nil
        end

        # The last Position of the goal that was logged by +time+. Without a time it is the last of all.
        def end_of(goal, time)
          seqno = [goal.route.reach, *(goal.history.seen_by(time).to_i if time)].min.to_i
          seqno > goal.route.origin.seqno ? Backup::Logs::Position.new(seqno, 0) : goal.route.origin
        end

        # Of the installed server
        def release
          start_id = @host.database.start_id
          @releases[start_id] ||= Release.parse(InstalledVersion.ask(@host.database.server.command.program))
        end

        private

        # DDL that a member has not replicated
        def passes?(seqno, text)
          Statement.keeps_rows?(text) || seqno <= (@host['accepted_ddl'] || -1)
        end

        def refresh_backups
          @inventory = nil unless @inventory&.current?
          @goals.clear
          archive.cache.keep_only([*backups.map(&:id), *archive.index_files.map { |file| file.hour.to_s }.uniq,
                                   *archive.data_files.days])
          @listed = Command.monotonic
        end
      end
    end
  end
end
