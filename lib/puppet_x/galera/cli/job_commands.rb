# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative '../backup/logs/request'
require_relative 'cluster_job'
require_relative 'cluster_restore'
require_relative '../system/option_values'
require_relative '../system/duration'

module PuppetX
  module Galera
    # Reads the command lines of `puppet galera backup`, `compare` and `restore`, and runs the command.
    class JobCommands
      include OptionValues

      DEFAULT_TIMEOUT = '1d'
      POSITIONS = %i[until until_seqno latest skip].freeze

      def initialize(cluster, options)
        @cluster = cluster
        @options = options
      end

      def backup
        return preview('backup', 'one of %s makes a backup', { 'name' => @options[:title] }) if @options[:noop]

        finished, backup = run('backup', { 'name' => @options[:title] })
        { 'cluster' => @cluster, 'finished' => finished, 'backup' => backup }
      end

      def compare
        return preview('compare', '%s compare their rows', {}) if @options[:noop]

        finished, found, left_out = run('compare', {})
        found &&= found.merge('unchecked' => left_out + found['unchecked'])
        { 'cluster' => @cluster, 'finished' => finished, 'health' => found && verdict(found) }.merge(found.to_h)
      end

      def restore
        work = ClusterRestore.new(api, @cluster, apply: @options[:yes] == true, patience: patience)
        source = { 'name' => @options[:title], 'from' => @options[:from] }
        return work.call(source.merge('target' => target)) unless @options[:cancel]

        refuse_with('--cancel', :title, :from, :backup, *POSITIONS)
        work.cancel
      end

      def self.backup_text(result)
        backup = result['backup'] or return unfinished_text(result)

        proof = backup['verified'] ? 'verified' : 'not verified'
        Plan::Table.printable("backup #{backup['id']} by #{backup['member']}: position #{backup['seqno']}, #{proof}")
      end

      def self.compare_text(result)
        return unfinished_text(result) unless result['finished']

        same = "all members have the same rows in #{result['tables']} tables" if result['health'] == 'healthy'
        count = result['more'].to_i
        more = "and #{count} more: see 'journalctl -u galera-job-compare' on a member" if count.positive?
        [*same, *result['differences'], *result['unchecked'], *more, *result['notes']]
          .map { |line| Plan::Table.printable(line) }.join("\n")
      end

      def self.unfinished_text(result)
        return OperatorWord.text(result) if result['done'] == false

        result['finished'].nil? ? 'started' : 'not finished in time; the job goes on'
      end
      private_class_method :unfinished_text

      private

      def verdict(comparison)
        return 'different' if comparison['differences'].any?

        comparison['unchecked'].empty? ? 'healthy' : 'unknown'
      end

      def preview(task, effect, options)
        job = ClusterJob.new(api, @cluster, task, options)
        result = job.submit(apply: false)
        result.merge('said' => [format(effect, job.members.join(', ')), *result['said']], 'finished' => nil,
                     'to_do_it' => 'leave out --noop')
      end

      # Whether the job has finished, nil if the command does not wait; its result; and the plan's remarks
      def run(task, options)
        seconds = patience
        job = ClusterJob.new(api, @cluster, task, options)
        remarks = job.submit['said']
        return [nil, nil, remarks] if seconds.zero?

        result = job.result(seconds)
        [!result.nil?, result, remarks]
      end

      def api
        Plan::Operator.at(@options[:orchestrator], reason: @options[:reason])
      end

      def patience
        Duration.seconds('--timeout', @options[:timeout] || DEFAULT_TIMEOUT)
      end

      # The time is resolved here, since the members may have another time zone.
      def target
        given = @options.slice(:backup, *POSITIONS).transform_keys(&:to_s)
        time = Backup::Logs::Request.new(given).time
        given.merge('until' => time&.iso8601(3)).compact
      rescue AdvisedError => e
        raise ArgumentError, e.message
      end
    end
  end
end
