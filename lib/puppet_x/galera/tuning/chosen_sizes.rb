# frozen_string_literal: true

require_relative '../mariadb/datadir'
require_relative '../mariadb/option'
require_relative '../system/durable'
require_relative 'draft'
require_relative 'sizes'

module PuppetX
  module Galera
    module Tuning
      # The Sizes that a member chose when it was new. They are recorded once, so that they do not follow free memory
      # or disk space. The plan writes the server's into its option file, and start-mariadbd passes that of the gcache.
      class ChosenSizes
        # In the plan's option file, the sizes come after this setting.
        LANDMARK = '--wsrep_node_name='
        # The shortest abbreviations that mariadbd accepts
        SHORTEST = { Sizes::POOL => 'innodb_buffer_pool_s', Sizes::REDO_LOG => 'innodb_log_file_s' }.freeze

        # The sizes in the plan's option file. They are in its first section, and the user's settings in later ones.
        def self.written_in(file)
          return {} unless file && File.file?(file)

          lines = File.binread(file).split(/^\[/)[1].to_s.lines(chomp: true).grep(/\Aloose_\w+ = \d+M?\z/)
          lines.to_h { |line| [Option.new(line).name, line.sub(/.* /, '')] }
        end

        # +directory+: the member's state directory.
        def initialize(directory, server)
          @file = File.join(directory, 'sizes')
          @server = server
        end

        def recorded?
          File.exist?(@file)
        end

        def choose(capacity)
          record(Sizes.for(capacity)) unless recorded?
        end

        # After a loss of the state directory. The plan's option file and Galera's cache still have the sizes.
        def recover(option_file)
          return if recorded?

          cache = File.size?(Datadir.new(@server.datadir).gcache) unless set_by_user?(Sizes::GCACHE)
          record(self.class.written_in(option_file).merge(Sizes::GCACHE => Sizes.megabytes(cache.to_i)).compact)
        end

        # For the plan's option file, which must not override a file that the server reads before it.
        # Given its path, the result is the same before and after that file is written.
        def for_option_file(path = nil)
          sizes = recorded.slice(*SHORTEST.keys)
          return sizes if sizes.none? { |name, _| set_by_user?(name) }

          options = (future_options(path) if path && !File.exist?(path)) || @server.options
          earlier = options.first(options.rindex { |option| option.start_with?(LANDMARK) } || options.size)
          sizes.reject { |name, _| set_by_user?(name, earlier) }
        end

        # The prefix `loose_` distinguishes the plan's line from a user's with the same value.
        def set_by_user?(name, options = @server.options)
          return options.any?(/gcache\.(size|dir|name) *=/) if name == Sizes::GCACHE

          (options - ["--loose_#{name}=#{recorded[name]}"]).any? do |option|
            Option.new(option).sets?(name, SHORTEST.fetch(name))
          end
        end

        private

        # The server's options once that file exists. nil if they are unknown, as on a full disk.
        def future_options(path)
          options = Draft.new(path, "[galera]\n#{LANDMARK.delete_prefix('--')}new\n", command: @server.command).options
          options if options.is_a?(Array)
        rescue SystemCallError => e
          Puppet.debug("cannot determine which option files come before #{path}: #{e.message}")
          nil
        end

        def record(sizes)
          Durable.write(@file, sizes.map { |name, value| "#{name}=#{value}\n" }.join)
        end

        def recorded
          lines = File.exist?(@file) ? File.readlines(@file, chomp: true) : []
          lines.grep(/\A[\w.]+=\d+M?\z/).to_h { |line| [line.sub(/=.*/, ''), line.sub(/.*=/, '')] }
        end
      end
    end
  end
end
