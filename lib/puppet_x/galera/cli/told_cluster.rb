# frozen_string_literal: true

require 'time'
require_relative 'backup_status'
require_relative 'health'

module PuppetX
  module Galera
    # One cluster as its orchestrator tells it (docs/orchestrator.openapi.yaml, Overview), in the words of `status`. The
    # orchestrator has judged how it is.
    class ToldCluster
      COPIED = %w[cluster plan health state size paused decisions replicas standbys step].freeze
      ENTRY = %w[code severity cause health member text detail for risk next].freeze

      def initialize(overview, now: Time.now)
        @overview = overview
        @now = now
      end

      # One of the `clusters` of ClusterStatus.
      def to_h
        @overview.slice(*COPIED)
                 .merge('waits_for' => @overview['waits'].map { |wait| wait['text'] },
                        'doubts' => @overview['problems'].map { |problem| doubt(problem) },
                        **@overview.slice('problems', 'waits', 'notices', 'accepted')
                                   .transform_values { |list| list.map { |one| one.slice(*ENTRY) } },
                        'backups' => BackupStatus.from_overview(@overview.fetch('backups', [])),
                        'members' => @overview['members'].map { |member| member(member) })
      end

      private

      def member(told)
        told.slice('certname', 'resource', 'role', 'plan', 'state', 'position', 'old_position', 'replication', 'run',
                   'planned', 'run_obstacle', 'health', 'writer', 'proxies', 'address', 'release', 'duties', 'turn',
                   'service', 'order')
            .merge('seen' => time(told['heard_ms'])&.iso8601)
      end

      def doubt(problem)
        since = time(problem['since_ms'])
        text = [problem['member'], problem['text'], since && "(for #{Health.span(@now - since)})"].compact.join(' ')
        [text, problem['detail']].compact.join('; ')
      end

      def time(milliseconds)
        milliseconds && Time.at(milliseconds / 1000).utc
      end
    end
  end
end
