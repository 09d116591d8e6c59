# frozen_string_literal: true

require 'digest'
require 'strscan'
require_relative 'script'

module Upstream
  # One of MariaDB's own tests, read as plain SQL: loops and branches run once, and all connections are one.
  class TestFile
    FILES = '{main,suite/{compat/oracle,engines/funcs,events,funcs_1,gcol,innodb,innodb_fts,innodb_gis,json,parts,' \
            'period,roles,sql_sequence,vcol,versioning}{,/t}}/*.test'
    # Tests of crashes, fuzzers' findings and security are left out, and so are those that control servers or files.
    UNWANTED_NAME = /bug|mdev|crash|corrupt|fuzz|secur|auth|ssl|passw|priv|grant|overflow|kill|rpl|big|huge/i.freeze
    UNWANTED_TEXT = /crash|assert|segv|segfault|[amu]b?san\b|fuzz|cve-|vulnerab|exploit|corrupt|debug|big_test|
                     (start|shutdown|kill)_mysqld|master-slave|^[-\ ]*(exec|perl|system|write_file)\b/x.freeze
    BUG_HEADING = /^.*\#.*(MDEV-|bug ?\#? ?)\d+/i.freeze
    STATEMENTS = (20..1000).freeze
    QUOTED = %r{'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`[^`]*`|/\*.*?\*/|\#[^\n]*}m.freeze

    # Suitable tests from all suites in turn, within each in the order of their names' SHA-256. +half+, 0 or 1, takes
    # the even or the odd digests, so that two releases run different tests.
    def self.select(root, count, half)
      rank = ->(name) { Digest::SHA256.hexdigest(name).hex }
      names = Dir.glob(FILES, base: root).grep_v(UNWANTED_NAME).select { |name| rank[name] % 2 == half }
      suites = names.sort_by(&rank).group_by { |name| File.dirname(name) }.values
      chosen = []
      chosen.concat(suites.filter_map { |suite| take(root, suite) }) while chosen.size < count && suites.any?(&:any?)
      chosen.first(count)
    end

    def self.take(root, names)
      until names.empty?
        test = new(root, names.shift)
        return test if test.suitable?
      end
    end
    private_class_method :take

    attr_reader :name

    def initialize(root, name)
      @root = root
      @name = name.delete_suffix('.test')
      @statements = []
      @variables = {}
      @patterns = {}
      @delimiter = ';'
      read(File.join(root, name), [])
    end

    def script
      @script ||= Script.new(@statements, "_#{Digest::SHA256.hexdigest(name)[0, 5]}")
    end

    def suitable?
      STATEMENTS.cover?(script.statements.size) && script.statements.any?(/\ACREATE\b/i)
    end

    private

    def read(path, parents)
      text = File.binread(path)
      wanted = functional_part(text)
      scanner = StringScanner.new(wanted)
      until scanner.eos? || @cut
        next if scanner.skip(/\s+|\#.*|[{}]|(if|while)\s*\(.*/)

        take(scanner.scan(/--(.*)/) ? scanner[1] : up_to_delimiter(scanner), [*parents, path])
      end
      @cut = true if wanted != text
    end

    # A file begins with the tests of its feature, and goes on with a section for each reported bug.
    def functional_part(text)
      unwanted = text.downcase.index(UNWANTED_TEXT) or return text
      text[0, text.rindex(BUG_HEADING, unwanted) || 0]
    end

    def up_to_delimiter(scanner)
      @patterns[@delimiter] ||= /(?>#{QUOTED}|(?!#{Regexp.escape(@delimiter)}).)*/m
      scanner.scan(@patterns[@delimiter]).tap { scanner.skip(@delimiter) }
    end

    def take(command, files)
      case command.strip
      when /\Adelimiter\s+(\S+)/i then @delimiter = Regexp.last_match(1)
      when /\Alet\s+\$(\w+)\s*=\s*([^`]*)\z/i then @variables[Regexp.last_match(1)] = expand(Regexp.last_match(2))
      when /\Asource\s+([^\s;]+)/i then include_file(Regexp.last_match(1), files)
      when /\A(?:eval|send)\s+(.*)/im then @statements << expand(Regexp.last_match(1))
      else @statements << command.strip
      end
    end

    def expand(text)
      text.gsub(/\$\w+/) { |variable| @variables.fetch(variable[1..], '') }
    end

    # Not those that only check the server's features, or wait
    def include_file(name, files)
      return if File.basename(name).match?(/\A(have|not?|wait|count)_/)

      path = [File.dirname(files.last), @root].map { |folder| File.join(folder, name) }.find { |one| File.file?(one) }
      read(path, files) if path && !files.include?(path)
    end
  end
end
