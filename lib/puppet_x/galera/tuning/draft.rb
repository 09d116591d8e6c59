# frozen_string_literal: true

require 'fileutils'
require_relative '../mariadb/option_files'
require_relative '../mariadb/server_command'
require_relative 'help'

module PuppetX
  module Galera
    module Tuning
      # The server's configuration with other content in one option file, as a copy with which no server starts.
      #
      # The copy lies in a hidden directory beside that file, where security modules let mariadbd read, and where no
      # `!includedir` finds it. Only files that include others are copied, with their owner and mode.
      class Draft
        INCLUDE = /\A\s*!\s*(include(?:dir)?)\s+(.*\S)/n.freeze
        # The arguments that choose option files. The copy replaces them.
        CHOOSES_FILES = /\A--defaults-(?:extra-)?file=/.freeze

        # +defaults+: lines that are read before all files.
        def initialize(file, content, command:, defaults: '')
          @file = file
          @content = content
          @command = command
          @defaults = defaults
          @directory = File.join(File.dirname(file), ".#{File.basename(file)}.draft")
        end

        # +plugins+: libraries to load, so that their settings are known.
        def help(plugins: [])
          prepare
          front, others = @command.arguments.grep_v(CHOOSES_FILES).partition { |one| one.start_with?('--defaults-') }
          loads = plugins.map { |library| "--plugin-load-add=#{library}" }
          Help.new(@command.run("--defaults-file=#{first_file}", *front, last: others + loads + ServerCommand::HELP))
        ensure
          FileUtils.rm_rf(@directory)
        end

        # As ServerCommand#options.
        def options
          prepare
          @command.options(["--defaults-file=#{first_file}", *@command.arguments.grep_v(CHOOSES_FILES)])
        ensure
          FileUtils.rm_rf(@directory)
        end

        # The files that set this option after the real file; none while that does not exist.
        def later_files(name, help)
          @real ||= OptionFiles.new(first_files)
          @real.read?(@file) ? @real.later_than(@file, name, help.groups, help.options) : []
        end

        private

        def first_files
          @first_files ||= @command.first_files
        end

        # A killed run may have left the directory.
        def prepare
          FileUtils.rm_rf(@directory)
          Dir.mkdir(@directory)
          File.chmod(0o755, @directory)
          @written = 0
          @candidate = nil
        end

        # If no file includes ours, it is checked all the same. The start says what is missing.
        def first_file
          lines = first_files.map { |file| include_line(file, 1) }
          lines << include_line(@file, 1) unless @candidate
          write("[mysqld]\n#{@defaults}\n#{lines.join}")
        end

        def include_line(file, depth)
          "!include #{ours?(file) ? (@candidate ||= write(@content)) : copy(file, depth)}\n".b
        end

        def ours?(file)
          File.identical?(file, @file) ||
            (File.basename(file) == File.basename(@file) && File.identical?(File.dirname(file), File.dirname(@file)))
        end

        def copy(file, depth)
          lines = File.file?(file) && depth < OptionFiles::DEEPEST ? File.binread(file).lines : []
          return file if lines.none?(INCLUDE)

          text = lines.map do |line|
            how, path = line.match(INCLUDE)&.captures
            how ? included(how, path).map { |one| include_line(one, depth + 1) }.join : line
          end
          write(text.join, like: File.stat(file))
        end

        def included(how, path)
          path = path.dup.force_encoding(Encoding::UTF_8)
          return [path] if how == 'include'

          names = File.directory?(path) ? Dir.children(path) : []
          names |= [File.basename(@file)] if File.identical?(path, File.dirname(@file))
          names.grep(/\.cnf\z/).sort.map { |name| File.join(path, name) }
        end

        # Without +like+, only root and the server can read it.
        def write(text, like: nil)
          path = File.join(@directory, "#{@written += 1}.cnf")
          File.open(path, File::WRONLY | File::CREAT | File::EXCL, 0o600, binmode: true) do |io|
            io.chown(like&.uid, like ? like.gid : @command.group_id) if Process.uid.zero?
            io.chmod(like ? like.mode & 0o666 : 0o640)
            io.write(text)
          end
          path
        end
      end
    end
  end
end
