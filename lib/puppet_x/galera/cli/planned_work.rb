# frozen_string_literal: true

require 'time'
require_relative 'cluster_status'
require_relative 'group_restart'
require_relative 'operator_errors'
require_relative 'operator_word'
require_relative 'progress'

module PuppetX
  module Galera
    # The commands for planned work. Each sends a request to the cluster's plan, which decides; unless that is a dry
    # run, it then follows the work. Each returns the hash of OperatorWord with two more keys: 'finished' (nil after a
    # dry run) and 'status' (that of ClusterStatus, if the work has not finished).
    class PlannedWork
      include OperatorErrors

      MAX_REASON = 200
      MAX_SECONDS = 366 * 86_400
      UPDATE_SECONDS = 30
      ACCEPTED = "the request was accepted, and the work goes on: 'puppet galera status' shows its progress"

      # +api+: an Operator. +patience+: seconds to wait, for each member of a rolling restart; 0 not to wait.
      def initialize(api, cluster, apply:, patience:, out: $stderr)
        @api = api
        @cluster = cluster
        @apply = apply
        @patience = patience
        @progress = Progress.new(api, cluster, out: out)
      end

      # +ends_at+: a Time, or nil. +consent+: allow_read_only, force.
      def begin_maintenance(member, reason:, ends_at:, **consent)
        request = { 'member' => member, 'reason' => checked_reason(reason), **duration(ends_at) }
        submit('maintenance_requests', member, request.merge(terms_of_stop(consent))) do
          wait_for_member(member) { |row| row['state'] == 'maintenance' }
        end
      end

      def end_maintenance(member)
        submit('maintenance_requests', member, 'member' => member) do
          wait_for_member(member) { |row| row['planned'] == 'stop' || (row['health'] == 'healthy' && !row['run']) }
        end
      end

      # +task+: 'restart' or 'reboot'. +member+: nil for all.
      def restart(task, member, **consent)
        request = { 'task' => task, 'member' => member, **terms_of_stop(consent) }
        writer = rows.find { |row| row['writer'] == 'writer' }
        request['writer'] = writer['certname'] if writer
        submit('restart_requests', member, request) { follow_restarts(task, member) }
      end

      def cancel_restart
        submit('restart_requests', nil, 'task' => 'cancel') { nil }
      end

      # +terms+: 'from', 'discard', 'force' or 'cancel'. A member that turns clients away can still send or take data.
      def rebuild(member, terms)
        await_updates unless terms['cancel']
        away = rows.reject { |row| row['health'] == 'healthy' || row['state'] == 'Primary/Synced' }
        request = terms.merge('member' => member, 'unavailable' => away.map { |row| row['certname'] })
        submit('rebuild_requests', member, request) { follow_rebuild(member) unless terms['cancel'] }
      end

      def stop
        submit('stop_requests', nil, true) { wait { |overview| overview['health'] == 'stopped' } }
      end

      def pause(reason:, ends_at:)
        request = { 'reason' => reason && checked_reason(reason, 'a pause takes'), **duration(ends_at) }
        submit('pause_requests', nil, request) { wait_for_all { |row| row['pause'] == 'confirmed' } }
      end

      def resume
        submit('resume_requests', nil, true) { wait_for_all { |row| row['pause'].nil? } }
      end

      def self.text(result)
        lines = [OperatorWord.text(result)]
        lines << 'finished' if result['finished']
        if result['status']
          lines << 'not finished; the status of the cluster is:'
          lines << ClusterStatus.text(result['status'])
        end
        lines.join("\n")
      end

      private

      # The block follows the work, and returns the last overview if that has not finished.
      def submit(input, member, request, &follow)
        result = OperatorWord.new(@api, @cluster, member).say(input, 'add --yes', done: @apply, value: request)
        unless @apply && @patience.positive?
          return result.merge('said' => result['said'] + run_obstacles(member), 'finished' => nil, 'status' => nil)
        end

        last = with_puppet_errors(ACCEPTED, &follow)
        status = last && ClusterStatus.of_overviews([last])
        result.merge('waits_for' => [], 'finished' => last.nil?, 'status' => status)
      end

      # A command that follows the work prints these as progress.
      def run_obstacles(member)
        note = ACCEPTED if @apply
        rows = with_puppet_errors(note) { @api.overviews(@cluster, Health.new.max_age).first['members'] }
        rows.select { |row| row['run_obstacle'] && [nil, row['certname']].include?(member) }
            .map { |row| "#{row['certname']} will not act by itself: #{row['run_obstacle']}" }
      end

      def wait(&condition)
        overview = @progress.follow(@patience, &condition)
        overview unless condition.call(overview)
      end

      def wait_for_all(&condition)
        wait { |overview| overview['members'].select { |row| row['role'] || row['turn'] }.all?(&condition) }
      end

      def wait_for_member(name)
        wait { |overview| overview['members'].any? { |row| row['certname'] == name && yield(row) } }
      end

      # Returns early if the member has no room for its copy, or if somebody has cancelled the rebuild.
      def follow_rebuild(name)
        state = ->(now) { now['members'].find { |row| row['certname'] == name }&.fetch('rebuild') }
        overview = @progress.follow(@patience) { |now| state.call(now) != 'pending' }
        overview unless state.call(overview) == 'done'
      end

      def follow_restarts(task, member)
        overview = @api.overviews(@cluster, 1).first
        return follow_members(task, remaining(overview, task)) unless Cli::GroupStatus.group?(overview['members'])

        Cli::GroupRestart.new(@progress, @patience, member).follow(overview)
      end

      # Returns early if a member has failed or is late, or if somebody has ended the restart.
      def follow_members(task, left)
        until left.empty?
          current, *later = left
          @progress.say("#{task} of #{current}#{", then #{later.join(', ')}" if later.any?}")
          overview = @progress.follow(@patience) { |now| remaining(now, task) != left || failed?(now, current) }
          left = remaining(overview, task)
          return overview if left.include?(current) || (left.empty? && later.any?)
          return wait_until_back(current, overview) if left.empty?
        end
      end

      # A restart that has begun goes on after a cancellation, but the overview no longer lists it as planned.
      def wait_until_back(name, overview)
        over = ->(now) { (row = missing(now, name)).nil? || row['planned'] || failed?(now, name) }
        overview = @progress.follow(@patience, &over) unless over.call(overview)
        overview if missing(overview, name)
      end

      # The member's row if it is not back. An excluded member has no role, and a Synced one can have other problems.
      def missing(overview, name)
        overview['members'].find do |row|
          row['certname'] == name && row['role'] && row['health'] != 'healthy' && row['state'] != 'Primary/Synced'
        end
      end

      def remaining(overview, task)
        overview['members'].select { |row| row['planned'] == task }
                           .map { |row| [row['restart_order'].to_i, row['certname']] }.sort.map(&:last)
      end

      def failed?(overview, name)
        overview['members'].any? { |row| row['certname'] == name && row['state'] == 'failed' }
      end

      def terms_of_stop(consent)
        await_updates
        { 'unavailable' => unavailable, **consent.select { |_, given| given }.transform_keys(&:to_s) }
      end

      # The operator may just have ended a fault or a pause, and the plan learns the result only from an agent run.
      def await_updates
        current = lambda do |overview|
          overview['members'].none? do |row|
            (row['announcement_due'] || row['pause'] == 'ending') && !row['run_obstacle']
          end
        end
        with_puppet_errors do
          @progress.follow(UPDATE_SECONDS, &current) unless current.call(@api.overviews(@cluster, 1).first)
        end
      end

      # The plan knows only what agent runs have reported, and watchers know more.
      def unavailable
        rows.select { |row| row['unavailable'] }.map { |row| row['certname'] }
      end

      def rows
        with_puppet_errors { @api.overviews(@cluster, Health.new.max_age).first['members'] }
      end

      def checked_reason(reason, rule = 'a maintenance needs')
        text = reason.to_s.dup.force_encoding(Encoding::UTF_8).scrub.strip
        return text if text.size.between?(1, MAX_REASON)

        raise ArgumentError, "#{rule} a --reason of at most #{MAX_REASON} characters"
      end

      def duration(ends_at)
        return {} unless ends_at

        seconds = (ends_at - Time.now).ceil
        text = ends_at.getutc.strftime('%F %H:%M UTC')
        return { 'seconds' => seconds, 'until' => text } if seconds.between?(1, MAX_SECONDS)

        raise ArgumentError, "the end, #{text}, must be in the future, and within a year"
      end
    end
  end
end
