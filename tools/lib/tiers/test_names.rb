# frozen_string_literal: true

module Tiers
  # Finds the spec files and the scenarios that a command runs. It works in the project's directory.
  class TestNames
    SPECS = '{spec,lab/spec,native/tests}/**/*_{spec,check}.rb'
    # The programs that choose their spec files themselves
    FOLDERS = { 'tools/test-bolt' => 'spec/bolt', 'tools/test-comparison' => 'spec/comparison',
                'tools/test-connectors' => 'spec/connectors',
                'tools/test-probe' => 'spec/probe', 'tools/test-proxy' => 'spec/proxy',
                'tools/test-transfer' => 'spec/transfer', 'tools/test-standby' => 'native/tests/standby' }.freeze

    # The paths of all spec files and checks
    attr_reader :specs

    # The words behind the first +word+
    def self.after(words, word)
      words.drop_while { |one| one != word }.drop(1)
    end

    def initialize
      @specs = Dir.glob(SPECS).grep_v(%r{\Aspec/fixtures/})
    end

    def scenarios_of(words)
      TestNames.after(words, 'lab/scenarios')
    end

    def specs_of(words)
      backup = TestNames.after(words, 'tools/test-backup').first
      return ["spec/backup/#{backup}_check.rb"] if backup
      return [consistency_check(words)] if words.include?('tools/test-consistency')

      own = FOLDERS.slice(*words).values
      return own.flat_map { |folder| specs_in(folder, '.rb') } if own.any?
      return [] unless words.any? { |word| word.match?(%r{\A(rspec|tools/test-on)\b}) }

      words.grep(%r{\A(lab/)?spec\b}).flat_map { |word| specs_named(word) }
    end

    private

    def consistency_check(words)
      "spec/consistency/#{(words & %w[repairs votes]).first || 'cluster'}_check.rb"
    end

    # RSpec gets folders, files, and patterns that the shell expands.
    def specs_named(word)
      return specs_in(word, '_spec.rb') if File.directory?(word)

      word.include?('*') ? Dir.glob(word) : [word]
    end

    def specs_in(folder, ending)
      specs.select { |path| path.start_with?("#{folder}/") && path.end_with?(ending) }
    end
  end
end
