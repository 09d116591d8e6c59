# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # Where mariadbd is: each distribution has a folder of its own for it. files/find-mariadbd looks in the same places.
    module ServerProgram
      # Up to MariaDB 10.4 only the second one is a program.
      NAMES = %w[mariadbd mysqld].freeze
      FOLDERS = %w[/usr/sbin /usr/libexec /usr/bin].freeze
      # The prefixes of a command in ExecStart, which are for systemd.
      PREFIXES = /\A[-@:+!]+/.freeze
      CALLED = %r{\A/.+/(?:mariadbd|mysqld)\z}.freeze

      module_function

      # The one of this node; its bare name where there is none.
      def path
        found || NAMES.first
      end

      def installed?
        !found.nil?
      end

      # The one that the package's own unit file starts, whatever a drop-in says; nil where it names none.
      def of_unit(file)
        lines = File.readlines(file, encoding: Encoding::UTF_8).map(&:scrub).grep_v(/\A\s*[#;]/)
        words = lines.flat_map { |line| line.split(/[\s"'=]+/) }.map { |word| word.sub(PREFIXES, '') }
        words.grep(CALLED).find { |word| Command.program?(word) }
      rescue SystemCallError
        nil
      end

      def found
        NAMES.lazy.filter_map { |name| Command.which(name, FOLDERS) }.first
      end
      private_class_method :found
    end
  end
end
