# frozen_string_literal: true

require 'digest/sha2'
require_relative 'changes'

module Tiers
  # The commands of one tier, the most urgent first, and the rule by which an earlier result counts for them.
  class Selection
    LONG = %w[changed release rotation].freeze

    # +since+ is the commit with which the tier 'changed' compares, or nil for the base of the branch.
    def initialize(tier, table, checkout, since)
      @tier = tier
      @table = table
      @checkout = checkout
      @since = since
    end

    def long?
      LONG.include?(@tier)
    end

    def commands(results)
      case @tier
      when 'release' then @table.gate
      when 'changed' then changes.commands(paths)
      when 'rotation' then @table.long.sort_by { |command| [results.last_pass(command), lot(command)] }
      else @table.short(@tier)
      end
    end

    # Whether a result that was reached with the files of +tree+ still holds. A change keeps the results of the tests
    # that it does not concern. The gate accepts only those of the very same files.
    def holds?(command, tree)
      return true if !long? || tree == @checkout.tree
      return false unless @tier == 'changed' && tree && @checkout.knows?(tree)

      !changes.concern?(@checkout.changed_since(tree), command)
    end

    # Why the tier has these commands
    def reasons
      return [] unless @tier == 'changed'

      subjects = changes.subjects(paths).map do |subject, files|
        "  #{subject.name}: #{files.first}#{" and #{files.size - 1} more" if files.size > 1}"
      end
      ["#{paths.size} files have changed since #{since[0, 12]}. Subjects: #{subjects.size}", *subjects]
    end

    private

    def changes
      @changes ||= Changes.new(@table)
    end

    def since
      @since ||= @checkout.base
    end

    def paths
      @checkout.changed_since(since)
    end

    # A new clone has no results. Its rotation must not always begin with the same commands.
    def lot(command)
      Digest::SHA256.hexdigest(@checkout.tree + command.line)
    end
  end
end
