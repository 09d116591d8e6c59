# frozen_string_literal: true

require 'json'

module PuppetX
  module Galera
    # What this member's watcher has just reported. Without a running watcher it is empty.
    class WatcherReport
      DIRECTORY = '/run/galera-watch'
      # Seconds. The watcher rewrites its file after each poll.
      MAX_AGE = 6

      # One hash for each member of this node
      def self.all
        Dir.glob(File.join(DIRECTORY, '*.status'))
           .select { |path| (Time.now - File.mtime(path)).abs <= MAX_AGE }
           .map { |path| JSON.parse(File.read(path, encoding: Encoding::UTF_8)) }
      rescue JSON::ParserError, SystemCallError => e # a recovery must not depend on the watcher
        Puppet.warning("cannot read the watcher's report in #{DIRECTORY} (#{e.class}); restart galera-watch")
        []
      end

      def initialize(reports = self.class.all)
        @reports = reports
        @of_writer = reports.find { |report| %w[writer leaving].include?(report.dig('seen', 'writer')) } || {}
      end

      # By duty, the 'level' and 'code' of its limit. nil if no watcher reports them. An arbitrator beside the
      # server has only a part of them.
      def duties
        @reports.filter_map { |report| report['duties'] }.max_by(&:size)
      end

      def codes
        @reports.flat_map { |report| report.fetch('codes', []) }.uniq
      end

      def writer?
        !@of_writer.empty?
      end

      # Whether the watcher closes the sessions of the writer's port when it hands over.
      def writer_behind_proxy?
        @of_writer.fetch('proxies', {}).any? { |_, proxy| proxy['state'] != 'silent' }
      end

      def awaited_sessions
        @of_writer.fetch('awaited_sessions', []).map do |session|
          "a #{session['work']} of #{session['account']} (session #{session['id']})"
        end
      end
    end
  end
end
