# frozen_string_literal: true

require_relative 'cluster_status'
require_relative 'operator_errors'
require_relative 'progress'

module PuppetX
  module Galera
    # Asks all members of a cluster to run their agents, also those whose database server somebody stopped, and shows
    # what becomes of it until all of them serve.
    class StartOfAll
      include OperatorErrors

      # +api+: an Operator. +patience+: how many seconds it may take. +out+: where progress goes.
      def initialize(api, cluster, patience:, out: $stderr)
        @api = api
        @cluster = cluster
        @patience = patience
        @progress = Progress.new(api, cluster, out: out)
      end

      # The status of the cluster at the end, as ClusterStatus has it.
      def call
        with_puppet_errors do
          @progress.say(@api.order(@cluster, 'starts', true)['answers'].join('; '))
          last = until_all_serve
          status = ClusterStatus.of_overviews([last])
          Health.settled?(last) ? finished(status) : status
        end
      end

      private

      # Without watchers the health stays unknown, although the start has worked. `health` gives the exit code.
      def finished(status)
        codes = status['clusters'].first['problems'].map { |problem| problem['code'] }
        health = (codes.uniq - ['maintenance']) == ['no_watcher'] ? 'healthy' : status['health']
        status.merge('finished' => true).tap { |result| result.define_singleton_method(:health) { health } }
      end

      def until_all_serve
        @progress.follow(@patience) do |now|
          Health.settled?(now) || only_lacks_members?(now)
        end
      end

      # No agent run brings back a member that was excluded.
      def only_lacks_members?(overview)
        members = overview['members'].select { |member| member['role'] }
        overview['health'] == 'degraded' && members.size.between?(1, overview['size'].to_i - 1) &&
          members.all? { |member| member['health'] == 'healthy' }
      end
    end
  end
end
