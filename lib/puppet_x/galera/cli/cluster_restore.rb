# frozen_string_literal: true

require_relative 'cluster_job'
require_relative 'cluster_status'

module PuppetX
  module Galera
    # `puppet galera restore`. A member first finds the exact position in the repository, and the operator sees what
    # that would lose. Returns the hash of PlannedWork with the keys 'target' and 'estimate' added.
    class ClusterRestore
      # For a member to begin. Each of its requests to the repository has a limit of its own.
      PREVIEW_SECONDS = 600
      UNCHANGED = 'The cluster keeps its data'
      RESTORED = 'RESTORED: the cluster serves the restored data. New writes can be restored only after the next backup'

      # +api+: an Operator. +patience+: seconds to wait; 0 not to wait.
      def initialize(api, cluster, apply:, patience:, out: $stderr)
        @api = api
        @cluster = cluster
        @apply = apply
        @patience = patience
        @out = out
      end

      # +options+: 'name' and 'from' select the repository, and 'target' is a request for Backup::Target.
      def call(options)
        job('restore', options).submit(apply: false) # a refusal should come at once
        found = preview(options)
        restore = job('restore', options.merge(found.slice('name', 'target')))
        word = restore.submit(apply: @apply)
        said = description(found, restore.overview) + word['said']
        result = word.merge('said' => said, 'target' => found['target'], 'estimate' => found['estimate'],
                            'finished' => nil, 'status' => nil)
        @apply && @patience.positive? ? result.merge(follow(restore, said)) : result
      end

      def cancel
        OperatorWord.new(@api, @cluster, nil).say('restore_cancellations', 'add --yes', done: @apply, value: true)
                    .merge('target' => nil, 'estimate' => nil, 'finished' => nil, 'status' => nil)
      end

      private

      def job(task, options)
        ClusterJob.new(@api, @cluster, task, options, out: @out)
      end

      def preview(options)
        preview = job('preview', options).tap(&:submit)
        until (found = preview.result(PREVIEW_SECONDS))
          next if preview.running?

          raise Puppet::Error, "No member has begun to read the repository within #{PREVIEW_SECONDS} s: " \
                               "'puppet galera status' shows whether its agent can run"
        end
        found
      end

      def description(found, overview)
        target = found['target']
        count = target['transactions'].to_i
        replay = count.zero? ? 'as it is' : "and #{count} later transaction#{'s' unless count == 1}"
        ["restores backup #{target['backup']} #{replay}, up to position #{target['position']} at #{target['time']}",
         *target['notes'], *found.dig('estimate', 'said'), loss(target, overview)]
      end

      def loss(target, overview)
        positions = overview['members'].filter_map { |row| row['position']&.split(':') }
        now = positions.select { |uuid, _| uuid == target['state_uuid'] }.map { |_, seqno| seqno.to_i }.max
        return 'LOST: all present data of the cluster, which has another state UUID than the backup' unless now

        "LOST: all writes after that until the members stop; the cluster is at position #{now} now"
      end

      # The result repeats these lines, but only after the work, when it is too late to cancel.
      def follow(restore, said)
        said.each { |line| @out.puts(Plan::Table.printable(line)) }
        kept = restore.follow(@patience) { |statuses| finished(restore, statuses) }
        status = ClusterStatus.of_overviews([restore.overview]) unless kept
        { 'said' => said + kept.to_a, 'waits_for' => [], 'finished' => !kept.nil?, 'status' => status }
      end

      # Where the old data is, once the cluster serves the new
      def finished(restore, statuses)
        check(restore, statuses)
        swapped = statuses.select { |_, status| status['state'] == 'swapped' }
        return unless swapped.any? && Health.settled?(restore.overview)

        notes = swapped.values.flat_map { |status| status.dig('result', 'notes').to_a }.uniq
        notes + swapped.map { |name, status| "#{name} keeps its old data in #{status['kept']}" } + [RESTORED]
      end

      # A member that fails after it has prepared the data takes it from the others.
      def check(restore, statuses)
        failed = statuses.values.select { |status| status['state'] == 'failed' }
        if failed.size == statuses.size || failed.any? { |status| !status['result'] }
          raise Puppet::Error, "#{restore.failure(statuses)}. #{UNCHANGED}"
        end
        return if statuses.values.none? { |status| status['state'] == 'cancelled' }

        raise Puppet::Error, "The restore was cancelled; 'puppet galera status #{@cluster}' shows the cluster"
      end
    end
  end
end
