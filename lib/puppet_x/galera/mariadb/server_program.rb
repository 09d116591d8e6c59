# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # Where mariadbd is: each distribution has a folder of its own for it. native/datadir/server_program.cc
    # looks in the same places. Facts ask this on every node, and load the native library only where MariaDB is.
    module ServerProgram
      # Up to MariaDB 10.4 only the second one is a program.
      NAMES = %w[mariadbd mysqld].freeze
      FOLDERS = %w[/usr/sbin /usr/libexec /usr/bin].freeze

      module_function

      # The one of this node; its bare name where there is none.
      def path
        found || NAMES.first
      end

      def installed?
        !found.nil?
      end

      def found
        NAMES.lazy.filter_map { |name| Command.which(name, FOLDERS) }.first
      end
      private_class_method :found
    end
  end
end
