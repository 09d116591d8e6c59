# frozen_string_literal: true

require 'json'
require_relative '../backup/config'
require_relative '../backup/estimate'
require_relative '../backup/repository'
require_relative '../backup/requested_run'
require_relative '../backup/sites/demotion'
require_relative '../backup/target'
require_relative '../comparison/comparison'
require_relative '../comparison/findings'
require_relative '../comparison/migration_check'
require_relative '../doctor/member_checks'
require_relative '../drain/switchover'
require_relative '../restore/staging'
require_relative '../mariadb/server'

module PuppetX
  module Galera
    module Background
      # What each task of a job does. The results are JSON for the operator's command.
      class JobTasks
        # Of each list of tables. The watcher drops a status file of more than 16 KiB.
        MAX_LIST_BYTES = 5000
        BACKUP_FIELDS = %w[id member state_uuid seqno time size verified].freeze

        def initialize(id, request, progress)
          @id = id
          @request = request
          @options = JSON.parse(request['options'])
          @progress = progress
        end

        def backup
          Backup::RequestedRun.new(config, @progress, @id).call.slice(*BACKUP_FIELDS)
        end

        # Only the comparisons that the cluster begins by itself have options (plans/cluster/status/migrations.plan).
        def compare
          found = @options.empty? ? compare_all : check_migration
          lists = found.slice('differences', 'unchecked')
          lists.values.flatten.each { |text| Puppet.notice(text) }
          short = lists.transform_values { |texts| shortened(texts) }
          found.merge(short, 'more' => lists.values.sum(&:size) - short.values.sum(&:size))
        end

        # Yields when the cluster may be stopped.
        def demote(&ready)
          Backup::Sites::Demotion.new(config, @progress).call(@id, @request.fetch('members'), &ready)
        end

        def doctor
          Doctor::MemberChecks.new(server, @request.fetch('context')).call
        end

        def preview
          target = Backup::Target.resolve(source, @options['target'])
          estimate = Backup::Estimate.new(source, target, server.datadir)
          { 'name' => config.name, 'target' => target.to_h, 'estimate' => estimate.to_h }
        end

        def restore
          target = Backup::Target.from_h(source, @options['target'])
          Restore::Staging.new(server, @progress).prepare(source, target, owner: Backup::Repository.new(config))
        end

        def switchover
          Switchover.new(server, @options, @progress).call
        end

        private

        def comparison
          Comparison.new(server, @progress, id: @id, member: @request['member'], members: @request['members'])
        end

        def compare_all
          comparison.call do |tally, outline_only|
            found = tally.findings_of(@request['member'])
            Comparison::Findings.new.record(found, tally.pending, outline_only: outline_only)
          end
        end

        def check_migration
          Comparison::MigrationCheck.new(comparison, server.datadir).call(@options)
        end

        def shortened(texts)
          bytes = 0
          texts.take_while { |text| (bytes += text.bytesize) <= MAX_LIST_BYTES }
        end

        def config
          @config ||= Backup::Config.only(@options['name'])
        end

        def source
          @source ||= Backup::Repository.new(config, cluster: @options['from'] || config.cluster)
        end

        def server
          @server ||= Server.new(@request['service'])
        end
      end
    end
  end
end
