# frozen_string_literal: true

module Tiers
  # Long tests, and the files after whose change they must run.
  #
  # A pattern is a path, or a folder with a slash at its end. It may have * and {a,b}.
  class Subject
    # +sources+ are the patterns of the code that these tests are about. Those of +also+ select the tests, too, but do
    # not count as a file's subject: the searches run after any change of a plan, which still needs real servers.
    attr_reader :name, :sources, :also, :commands

    # A pattern for each choice in its braces
    def self.expand(pattern)
      braces = pattern.match(/\{([^{}]*)\}/)
      return [pattern] unless braces

      braces[1].to_s.split(',', -1).flat_map { |choice| expand("#{braces.pre_match}#{choice}#{braces.post_match}") }
    end

    def self.match?(pattern, path)
      return File.fnmatch?(pattern, path, File::FNM_PATHNAME) unless pattern.end_with?('/')

      File.basename(path) != 'README.md' && File.fnmatch?("#{pattern}**/*", path, File::FNM_PATHNAME)
    end

    def initialize(name)
      @name = name
      @sources = []
      @also = []
      @commands = []
    end

    def owns?(path)
      sources.any? { |pattern| Subject.match?(pattern, path) }
    end

    def concerns?(path)
      owns?(path) || also.any? { |pattern| Subject.match?(pattern, path) }
    end
  end
end
