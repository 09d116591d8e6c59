# frozen_string_literal: true

require_relative 'checkpoint'
require_relative 'feed'
require_relative 'status'

module PuppetX
  module Galera
    module Replica
      # `puppet galera replica accept`: an operator takes the replica as it is. What happens later is reported again.
      class Acceptance
        CODES = %w[data_in_doubt changed_locally logs_incomplete settings_differ].freeze

        def initialize(host)
          @host = host
        end

        def preview
          problems = Status.new(@host).to_h['problems'].select { |one| CODES.include?(one['code']) }
          texts = problems.map { |one| one['text'] } + local_ddl.map(&:last)
          raise AdvisedError.new('there is nothing to accept', "see 'puppet galera replica'") if texts.empty?

          [*texts.map { |text| "accepts: #{text}" }, 'the replica follows without a seed, and keeps these differences']
        end

        # Call it with the Lock.
        def call
          Checkpoint.new(@host).call
          preview.tap do
            @host.database.session { |session| session.query('RESET MASTER') }
            @host.state.update(fields)
            @host.activity.update('local_change' => nil, 'obstacle' => nil, 'error' => nil)
            @host.database.workspace.discard
          end
        end

        private

        def fields
          { 'doubt' => nil, 'exposed' => nil, 'notes' => {}, 'accepted_notes' => nil,
            'accepted_until' => @host['position'], 'accepted_settings' => @host.activity.read['differences'],
            'accepted_ddl' => local_ddl.any? ? last_local_ddl : @host['accepted_ddl'] }
        end

        # That at which the replica waits
        def local_ddl
          found = goal
          found && found.route.obstacle == :local_ddl ? found.history.local_ddl(found.route.reach..) : []
        end

        # Each member logs a rolling schema change at another position.
        def last_local_ddl
          goal&.history&.segments.to_a.flat_map { |segment| segment.local_ddl.to_a.map(&:first) }.max
        end

        def goal
          @goal ||= Feed.new(@host).own_goal
        end
      end
    end
  end
end
