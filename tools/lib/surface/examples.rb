# frozen_string_literal: true

require_relative 'session'

module Surface
  # What a release's docs and examples/ show, as data for spec/released/examples_spec.rb.
  class Examples
    Block = Struct.new(:place, :language, :text, :file)
    PROGRAM = /(?:planctl|plan-orchestrator|galera-watch|puppet (?:galera|plan_process)) +[a-z-].*/.freeze

    def initialize(tree)
      @tree = tree
    end

    # files::     {path => text}
    # sessions::  {command => what the release's planctl did with it, among these files}
    # manifests:: {place => text}
    # commands::  those that need a cluster, or have placeholders
    def to_h
      session = Session.new(files, @tree.program('planctl'))
      { 'files' => files, 'sessions' => sessions.to_h { |command| [command, session.run(command)] },
        'manifests' => manifests.to_h { |block| [block.place, block.text] }, 'commands' => commands - sessions }
    ensure
      session&.close
    end

    private

    def pages
      @tree.glob('{README.md,docs/*.md,examples/README.md}')
    end

    def blocks
      @blocks ||= pages.flat_map do |page|
        @tree.read(page).to_enum(:scan, /^```(\w*)\n(.*?)^```$/m).map do
          match = Regexp.last_match
          Block.new("#{page}:#{match.pre_match.count("\n") + 1}", match[1], match[2], file_of(match))
        end
      end
    end

    # A block that is a file has its name in its first line, or in the line above it.
    def file_of(match)
      match[2][/\A# (\S+\.(?:plan|pp|test\.yaml))$/, 1] || match.pre_match[/`(\S+\.plan)`:\n\n\z/, 1]
    end

    # Blocks named after the module's own plans are excerpts.
    def files
      @files ||= begin
        shipped = @tree.glob('examples/**/*.{plan,pp,yaml}').to_h { |file| [file, @tree.read(file)] }
        named = blocks.select { |block| block.file && !block.file.start_with?('plans/') }
        shipped.merge(named.to_h { |block| [block.file, block.text] }, fragments)
      end
    end

    def unnamed_code
      blocks.select { |block| block.language == 'puppet' && !block.file }
    end

    def manifests
      unnamed_code.reject { |block| block.place.start_with?('docs/plan-language.md') }
    end

    # The members of a plan that the language's reference shows without one.
    def fragments
      (unnamed_code - manifests).to_h { |block| ["line_#{block.place[/\d+\z/]}.plan", "plan t {\n#{block.text}}\n"] }
    end

    def sessions
      texts = (pages + @tree.glob('examples/traces/*.txt')).map { |file| @tree.read(file) }.join
      shown = texts.scan(/^\$ (planctl .*)$/) + @tree.read('examples/README.md').scan(/^ {4}(planctl [^>\n]*)/)
      checks = files.keys.grep(/\.plan\z/).map { |file| "planctl check #{file[%r{\A(examples/)?modules/\w+}] || file}" }
      (shown.flatten.map(&:strip) + checks).uniq
    end

    # After a prompt, indented, or between backticks; without a comment or a pipe behind it.
    def commands
      text = pages.map { |page| @tree.read(page) }.join
      quoted = text.gsub(/^```.*?^```$/m, '').scan(/`([^`]+)`/).flatten.map { |one| one.tr("\n", ' ') }
      found = text.scan(/^(?: {4}|\S*[#$] (?:.* -m )?)(#{PROGRAM})$/o).flatten + quoted.grep(/\A#{PROGRAM}/o)
      found.map { |command| command.split(/ [#|>] | {2,}/).first }.grep_v(/\w\|\w/).uniq.sort
    end
  end
end
