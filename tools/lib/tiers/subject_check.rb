# frozen_string_literal: true

require_relative 'schedule'
require_relative 'subject'

module Tiers
  # Checks that a change of any file of the product selects long tests, and that the gate keeps its budget.
  class SubjectCheck
    PRODUCT = %w[data/ files/ lib/ manifests/ native/ plans/ tasks/ templates/ types/].freeze
    GATE_HOURS = 4
    GATE_JOBS = 2

    # +files+ are all files of the project.
    def initialize(table, files)
      @table = table
      @files = files
    end

    def problems
      [*files_without_subject.map { |path| "#{path} is among the sources of no subject" },
       *@table.subjects.flat_map { |subject| problems_of(subject) }, budget].compact
    end

    private

    def files_without_subject
      product = @files.select { |path| PRODUCT.any? { |folder| Subject.match?(folder, path) } }
      product.reject { |path| @table.subjects.any? { |subject| subject.owns?(path) } }
    end

    def problems_of(subject)
      patterns = subject.sources + subject.also
      stale = patterns.reject { |pattern| @files.any? { |path| Subject.match?(pattern, path) } }
      [*stale.map { |pattern| "the subject #{subject.name} names #{pattern}, which matches no file" },
       ("the subject #{subject.name} needs both sources and commands" if patterns.empty? || subject.commands.empty?)]
        .compact
    end

    def budget
      minutes = Schedule.new(GATE_JOBS).seconds(@table.gate).ceildiv(60)
      return if minutes <= GATE_HOURS * 60

      "the gate takes #{minutes} minutes, and may take #{GATE_HOURS * 60}: leave some of its commands to the rotation"
    end
  end
end
