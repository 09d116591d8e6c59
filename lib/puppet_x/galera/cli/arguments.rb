# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative '../../plan/shared/table'
require_relative 'names'

module PuppetX
  module Galera
    module Cli
      # Turns what an operator has typed into the exact arguments and options of an action.
      class Arguments
        FOR_GROUPS = %i[status members history exclude restart pause resume].freeze

        def initialize(usage, words, options)
          @usage = usage
          @words = words
          @options = options
        end

        # The arguments, and last the options. It prints each name that it has added or completed.
        def complete
          refuse_count unless @usage.takes?(@words.size) || may_lack_cluster?
          return [*@words, @options] unless @usage.needs_cluster?

          cluster, *rest = lacks_cluster? ? [announce('cluster', names.only_cluster), *@words] : @words
          refuse_count unless @usage.takes?(rest.size + 1)
          check_kind(cluster.to_s)
          with_members(cluster.to_s, rest)
        rescue Plan::Operator::Failed => e
          # A certificate may have access to one cluster's inputs, and not to the names.
          raise unless e.instance_of?(Plan::Operator::Failed) && @usage.takes?(@words.size)

          [*@words, @options]
        end

        private

        def names
          @names ||= Names.new(Plan::Operator.at(@options[:orchestrator]))
        end

        def may_lack_cluster?
          @usage.needs_cluster? && @usage.takes?(@words.size + 1)
        end

        # The title of a cluster is never taken for a member, even if its case is wrong.
        def lacks_cluster?
          first = @words.first or return true
          return false if names.clusters.include?(first)
          return true if may_lack_cluster? && names.clusters.none? { |title| title.casecmp?(first) }

          raise names.unknown_cluster(first)
        end

        def check_kind(cluster)
          return if FOR_GROUPS.include?(@usage.action.name) || !names.group?(cluster)

          raise ArgumentError, "#{cluster} is a rolling group, and its only actions are #{FOR_GROUPS.join(', ')}"
        end

        def with_members(cluster, rest)
          words = rest.zip(@usage.parameters.drop(1)).map do |word, parameter|
            parameter == 'member' ? member(cluster, word) : word
          end
          options = @options.slice(*@usage.member_options).transform_values { |word| member(cluster, word) }
          [cluster, *words, @options.merge(options)]
        end

        # After a cluster's title, the plan judges an unknown name: it can exclude a member that has never reported.
        def member(cluster, word)
          name = names.member(cluster, word)
          return announce('member', name) if name && name != word
          return word if name || @words.first == cluster

          raise ArgumentError, "'#{word}' is neither a cluster nor a member of #{cluster}, which has " \
                               "#{names.members(cluster).join(', ')}. Usage: #{@usage.synopsis}"
        end

        def announce(kind, name)
          $stderr.write("Using #{kind} #{Plan::Table.printable(name)}\n")
          name
        end

        def refuse_count
          fault = @words.size > @usage.parameters.size ? 'too many arguments' : 'an argument is missing'
          raise ArgumentError, "#{fault}. Usage: #{@usage.synopsis}"
        end
      end
    end
  end
end
