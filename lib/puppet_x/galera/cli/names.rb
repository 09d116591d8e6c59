# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative '../../plan/cli/written_down'
require_relative 'health'
require_relative 'last_run'

module PuppetX
  module Galera
    module Cli
      # The names of an orchestrator's clusters and members. It completes a name only if no other can be meant.
      class Names
        ROLLING_GROUP = 'galera::rolling::group'

        def initialize(api)
          @api = api
          @overviews = {}
        end

        def clusters
          listing['clusters'].map { |cluster| cluster['title'] }
        end

        def group?(title)
          listing['clusters'].any? { |one| one.values_at('title', 'plan') == [title, ROLLING_GROUP] }
        end

        # A cluster that this orchestrator does not serve may be the one that was meant.
        def only_cluster
          raise ArgumentError, 'the orchestrator has no cluster: declare a galera::cluster' if clusters.empty?

          all = candidates
          raise ArgumentError, "name the cluster: #{all.join(' or ')}" unless all.one?
          return all.fetch(0) unless listing['refused']

          raise ArgumentError, "name the cluster: the orchestrator has #{all.first}, and has refused a declaration"
        end

        def unknown_cluster(word)
          known = clusters.empty? ? '' : ", only #{clusters.join(', ')}"
          Plan::Operator::UnknownCluster.new("there is no cluster '#{word}' here#{known}")
        end

        # With those that were excluded
        def members(cluster)
          rows, decisions = overview(cluster).values_at('members', 'decisions')
          rows.map { |row| row['certname'] } | decisions.filter_map { |decision| decision['member'] }
        end

        # The certname for a name in any case, with or without its domain; nil if no member has it.
        def member(cluster, word)
          known = members(cluster)
          exact = ([word, word.downcase] & known).first
          return exact if exact

          found = known.select { |name| "#{name.downcase}.".start_with?("#{word.downcase.chomp('.')}.") }
          found << 'a member that has not reported yet' if found.any? && known.size < overview(cluster)['size'].to_i
          raise ArgumentError, "'#{word}' can be #{found.join(' or ')}: give the whole certname" if found.size > 1

          found.first
        end

        private

        # Commands that named no cluster keep working when a site adds a rolling group.
        def candidates
          local = Plan::WrittenDown.processes.reject { |process| process['plan'] == LastRun::ROLLING_SERVICE }
          others = clusters.reject { |title| group?(title) } | local.filter_map { |one| one['variables']['cluster'] }
          others.empty? ? clusters : others
        end

        def listing
          @listing ||= @api.listing
        end

        def overview(cluster)
          @overviews[cluster] ||= @api.overviews(cluster, Health.new.max_age).first
        end
      end
    end
  end
end
