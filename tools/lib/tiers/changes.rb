# frozen_string_literal: true

require 'open3'
require_relative 'error'
require_relative 'test_names'

module Tiers
  # Decides which long tests a changed file concerns: those of its subjects, and those that are written in it.
  class Changes
    def initialize(table)
      @table = table
      @names = TestNames.new
      @subjects = table.subjects.flat_map { |subject| subject.commands.map { |command| [command, subject] } }.to_h
    end

    # The commands that these files concern. Those of the gate come first, and then the subjects with the most files.
    def commands(paths)
      counts = subjects(paths).transform_values(&:size)
      found = @table.long.select { |command| concern?(paths, command) }
      found.sort_by.with_index do |command, at|
        [@table.gate.include?(command) ? 0 : 1, -counts.fetch(@subjects.fetch(command), 0), at]
      end
    end

    # Each subject that is concerned, with its files
    def subjects(paths)
      (@by_paths ||= {})[paths] ||=
        @table.subjects.to_h { |subject| [subject, paths.select { |path| subject.concerns?(path) }] }
              .reject { |_, found| found.empty? }
    end

    def concern?(paths, command)
      subjects(paths).key?(@subjects.fetch(command)) || paths.intersect?(files_of(command))
    end

    private

    def files_of(command)
      words = command.words
      [command.program, *@names.specs_of(words), *@names.scenarios_of(words).filter_map { |name| scenario_files[name] }]
    end

    def scenario_files
      @scenario_files ||= begin
        output, status = Open3.capture2('lab/scenarios', '--files')
        raise Error, 'lab/scenarios --files has failed' unless status.success?

        output.lines.to_h { |line| [line.split.fetch(0), line.split.fetch(1)] }
      end
    end
  end
end
