# frozen_string_literal: true

require 'json'
require 'securerandom'
require_relative '../doctor/cluster_checks'
require_relative 'health'
require_relative 'job_summary'
require_relative 'operator_errors'
require_relative 'operator_word'
require_relative 'progress'

module PuppetX
  module Galera
    # One job that a command asks of a cluster's members, and follows through what their watchers report.
    class ClusterJob
      include OperatorErrors

      ACCEPTED = "the job goes on: 'puppet galera status' shows the cluster"
      GONE = { 'state' => 'failed', 'error' => 'the member no longer reports' }.freeze

      # The last overview of the cluster, and the certnames of those that run the job
      attr_reader :overview, :members

      # +api+: an Operator. +options+: for Background::Job.
      def initialize(api, cluster, task, options, out: $stderr)
        @api = api
        @cluster = cluster
        @task = task
        @options = options
        @id = SecureRandom.hex(6)
        @progress = Progress.new(api, cluster, out: out, quiet: true)
        @shown = {}
      end

      # Returns what OperatorWord does. +members+ are then those that run the job. +terms+: more fields of the request.
      def submit(apply: true, terms: {})
        @overview = with_puppet_errors { @api.overviews(@cluster, Health.new.max_age).first }
        request = { 'task' => @task, 'id' => @id, 'options' => JSON.generate(@options), **terms,
                    'unavailable' => names { |row| unavailable?(row) },
                    'silent' => names { |row| !reporting?(row) } }
        word = Cli::JobSummary.attach(request, @options) do |value|
          OperatorWord.new(@api, @cluster, nil).say('job_requests', 'add --yes', done: apply, value: value) do |changed|
            @members = runners(changed)
          end
        end
        word.merge('said' => word['said'].drop(1))
      end

      # Yields the members' status files of this job, by certname, until the block returns a true value or +seconds+
      # have passed. Returns that value, or nil.
      def follow(seconds)
        result = nil
        with_puppet_errors(ACCEPTED) do
          @progress.follow(seconds) do |overview|
            @overview = overview
            show_handover if @task == 'switchover'
            result = yield(statuses.each { |name, status| show(name, status) })
          end
        end
        result || nil
      end

      # The result of the first member that finishes, or nil if none does in time. Raises if all fail.
      def result(seconds)
        follow(seconds) do |all|
          raise Puppet::Error, failure(all) if all.values.all? { |status| status['state'] == 'failed' }

          all.values.find { |status| status['state'] == 'done' }&.fetch('result')
        end
      end

      # Whether a member was at work on it in the last overview.
      def running?
        statuses.values.any? { |status| status['state'] == 'running' }
      end

      def failure(statuses)
        failed = statuses.select { |_, status| status['state'] == 'failed' }
        texts = failed.group_by { |_, status| status['error'] }.map do |error, group|
          "#{group.map(&:first).join(', ')}: #{error}"
        end
        Plan::Table.printable("The #{@task} failed on #{texts.join('; and on ')}")
      end

      private

      # A variable of the module has its name in front if an heir has one of the same name.
      def runners(variables)
        name, key = @task == 'restore' ? %w[restore job] : ['jobs', @task]
        variables.fetch("galera::#{name}") { variables[name] }.dig(key, 'members')
      end

      # For a backup, each member decides by its duties. A comparison needs only a Synced server.
      def unavailable?(row)
        %w[backup compare].include?(@task) ? row['unavailable'] : row['health'] != 'healthy'
      end

      def reporting?(row)
        Doctor::ClusterChecks.reporting?(row)
      end

      def names(&condition)
        @overview['members'].select(&condition).map { |row| row['certname'] }
      end

      def statuses
        rows = @overview['members'].select { |row| row['role'] && @members.include?(row['certname']) }
        rows.to_h { |row| [row['certname'], status_in(row)] }
      end

      # A restore waits for a member that is gone, and repeats a job that has died.
      def status_in(row)
        status = row.dig('jobs', @task)
        status = {} unless status && status['id'] == @id
        return status if @task == 'restore'
        return GONE unless reporting?(row)
        return status unless status['state'] == 'running' && status.dig('process', 'alive') == false

        { 'state' => 'failed', 'error' => "the job has died; see 'journalctl -u galera-job-#{@task}' there" }
      end

      def show_handover
        waiting = @overview['members'].find { |row| row['handover'] }
        show(waiting['certname'], 'progress' => waiting['handover']) if waiting
      end

      def show(name, status)
        text = status['progress']
        @progress.say("#{name}: #{text}") if text && text != @shown[name]
        @shown[name] = text
      end
    end
  end
end
