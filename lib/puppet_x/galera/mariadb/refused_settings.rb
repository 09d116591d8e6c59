# frozen_string_literal: true

require_relative 'option'

module PuppetX
  module Galera
    # Settings with which mariadbd would not start, from what it writes when it is asked for its help: it names them
    # there, and answers all the same.
    #
    # It answers without its data directory, and so without the plugins that were installed by SQL. Their settings it
    # does not know then, and they are no mistake.
    class RefusedSettings
      COMPLAINT = /\[ERROR\] \S*(?:mariadbd|mysqld): (.+)/.freeze
      UNKNOWN = /\Aunknown (?:variable|option) '(?:--)?([^'=]+)/.freeze
      # The table mysql.plugin, in the engines that it may have.
      TABLE = %w[plugin.MAD plugin.MYD plugin.ibd].freeze

      def initialize(datadir)
        @datadir = datadir
      end

      # The first one, in words; nil when there is none. Values are not told: some are passwords.
      def in(text)
        complaint = text.scan(COMPLAINT).flatten.find { |one| !of_plugin?(one[UNKNOWN, 1]) }
        complaint&.gsub(/=[^']*'/, "'")
      end

      private

      def of_plugin?(name)
        return false unless name

        option = Option.new(name).spelling
        plugins.any? { |plugin| option.start_with?(plugin) }
      end

      # Names as they stand in the file. Where it cannot be read every name may be one of a plugin.
      def plugins
        @plugins ||= begin
          file = TABLE.map { |name| File.join(@datadir, 'mysql', name) }.find { |path| File.exist?(path) }
          file ? File.binread(file).scan(/[A-Za-z]\w{2,}/).map(&:downcase).uniq : []
        rescue SystemCallError
          ['']
        end
      end
    end
  end
end
