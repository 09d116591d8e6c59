# frozen_string_literal: true

require_relative 'option'

module PuppetX
  module Galera
    # The option files that a program of MariaDB reads, in its order, and where each setting stands.
    #
    # What a setting comes to in the end only the program itself can tell: here is looked up which file says it.
    class OptionFiles
      Setting = Struct.new(:file, :group, :name, keyword_init: true)
      DEEPEST = 10

      # +files+: those that are read. +includes+: what they include, as they say it.
      attr_reader :files, :includes

      # +first+: where the program begins.
      def initialize(first)
        @files = []
        @includes = []
        @settings = []
        first.each { |file| read(file, 0) }
      end

      def read?(file)
        files.any? { |one| same?(one, file) }
      end

      # One whose lines end in CR alone: to MariaDB it is a single line, and mostly a comment.
      def without_lines
        files.find { |file| File.binread(file).match?(/\A[^\n]*\r[^\n]+\z/n) }
      end

      # The files read after +file+ that give a value to this setting, in one of these groups and by whatever spelling.
      # +known+: the names of all settings there are. Of any other name the beginning is enough.
      def later_than(file, name, groups, known)
        last = @settings.rindex { |setting| same?(setting.file, file) } || -1
        found = @settings.drop(last + 1).select do |setting|
          groups.include?(setting.group) && means?(setting.name, name, known)
        end
        found.map(&:file).uniq
      end

      def means?(said, name, known)
        return said == name if known.include?(said)

        plain = Option.new(said).stem
        plain == name || (!plain.empty? && !known.include?(plain) && name.start_with?(plain))
      end

      private

      def same?(one, other)
        File.realpath(one) == File.realpath(other)
      rescue SystemCallError
        false
      end

      # A file that everybody may write to is ignored.
      def read(file, depth)
        return unless File.file?(file) && (File.stat(file).mode & 0o002).zero?

        files << file
        group = nil
        File.binread(file).force_encoding(Encoding::UTF_8).scrub('?').each_line do |line|
          case line.strip
          when '', /\A[#;]/ then next
          when /\A!\s*(include(?:dir)?)\s+(.+)/ then follow(Regexp.last_match(1), Regexp.last_match(2), depth)
          when /\A\[([^\]]*)\]/ then group = Regexp.last_match(1).strip.downcase
          else @settings << Setting.new(file: file, group: group, name: Option.new(line).spelling)
          end
        end
      end

      def follow(how, path, depth)
        includes << path
        return if depth >= DEEPEST

        inside = how == 'include' ? [path] : Dir.glob(File.join(path, '*.cnf')).sort
        inside.each { |file| read(file, depth + 1) }
      end
    end
  end
end
