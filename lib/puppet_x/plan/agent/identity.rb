# frozen_string_literal: true

require 'fileutils'
require_relative '../shared/stored_state'

module PuppetX
  module Plan
    # Which process of this node a `plan_process` runs. Normally that is the one with its own name. A resource that was
    # renamed continues the process of its former name: state file, conversation and watcher's card stay as they are,
    # and the orchestrator notices no change.
    class Identity
      def initialize(host)
        @host = host
        @former = host[:formerly] || {}
      end

      def reference
        state ? state.reference : @host.reference
      end

      def admission
        reference == @host.reference ? @host[:admission] : @former[reference]
      end

      # The plan's parameters, with the stored values of those by which the orchestrator knows the process.
      def parameters
        given = @host[:parameters] || {}
        joined_with = Array(@host[:named_by]).to_h { |name| [name, state&.variable(name)] }.compact
        return given if given >= joined_with || !File.exist?(marker(state))

        given.merge(joined_with) do |name, declared, kept|
          @host.warning(kept_value(name, declared, kept)) unless declared == kept
          kept
        end
      end

      # The catalog declares the old title absent, and another resource continues its process.
      def continued_by_another?
        siblings.any? { |other| other[:ensure] == :present && other.identity.reference == reference }
      end

      # Earlier releases began a second process for a renamed resource.
      def remove_duplicates
        (candidates - [state]).select { |other| other.cluster == state.cluster }.each do |duplicate|
          FileUtils.rm_f([marker(duplicate), duplicate.file])
          @host.notice("removed the state of #{duplicate.reference}: this node is in #{state.cluster} as #{reference}")
        end
      end

      private

      # Of several, the one in the declared cluster; of those, the one that has had most to do with it.
      def state
        candidates.max_by { |one| [one.cluster == @host[:cluster] ? 1 : 0, one.received] }
      end

      def candidates
        @candidates ||= StoredState.all.select { |one| one.reference == @host.reference || former?(one) }
      end

      def former?(stored)
        return false unless @former.key?(stored.reference) && stored.plan == @host[:plan]

        same_cluster = stored.cluster == @host[:cluster]
        owner = siblings.find { |other| other.reference == stored.reference }
        return same_cluster && owner[:ensure] == :absent && @host[:ensure] == :present if owner

        same_cluster ? heir_in_cluster?(stored) : siblings.empty? && !another?(stored)
      end

      # Another service takes the vacant place in the cluster, unless several could.
      def heir_in_cluster?(stored)
        !another?(stored) || siblings.none? { |other| other[:cluster] == stored.cluster }
      end

      # Whether the stored process was about something else, such as another service. A process that takes over
      # resources keeps its stored names instead.
      def another?(stored)
        Array(@host[:takes_over]).empty? &&
          Array(@host[:named_by]).any? { |name| stored.variable(name) != @host[:parameters].to_h[name] }
      end

      # The other processes of the same plan in the catalog.
      def siblings
        @host.catalog.resources.grep(@host.class).select { |one| !one.equal?(@host) && one[:plan] == @host[:plan] }
      end

      # See Takeover.
      def marker(stored)
        stored.file.sub(/\.json\z/, '.taken')
      end

      def kept_value(name, declared, kept)
        "#{reference} keeps #{name} => '#{kept}', under which it joined #{state.cluster}, and ignores '#{declared}': " \
          "declare #{name} => '#{kept}', or let it leave with ensure => absent and join again"
      end
    end
  end
end
