# frozen_string_literal: true

require 'digest'
require 'json'
require_relative '../mariadb/option_files'

module PuppetX
  module Galera
    # Remembers the settings with which a server was last found fit to start. While none of them has changed, the next
    # start does not wait for mariadbd to explain its configuration again, which takes a second after an outage.
    class CheckedSettings
      # +file+: the plan's own. +command+: the ServerCommand. +state+: the MemberState that keeps the memory.
      def initialize(file, command:, state:)
        @file = file
        @command = command
        @state = state
      end

      def unchanged?
        known = @state.checked_settings
        !known.nil? && known['seal'] == seal(known['files'], known['programs'])
      end

      # +files+: those with which the server begins. +programs+: what it needs besides itself.
      def remember(files:, programs:)
        @state.checked_settings = { 'files' => files, 'programs' => programs, 'seal' => seal(files, programs) }
      end

      private

      # Whether a file counts depends on who may read and write it, too.
      def seal(files, programs)
        read = OptionFiles.new(files).files.map do |file|
          [file, rights(file), rights(File.dirname(file)), Digest::SHA256.file(file).hexdigest]
        end
        Digest::SHA256.hexdigest(JSON.generate([@file, @command.signature, read, programs.map { |path| trace(path) }]))
      end

      def rights(path)
        stat = File.stat(path)
        [stat.mode, stat.uid, stat.gid]
      end

      # A program's or a library's; these are too large to be read each time.
      def trace(path)
        stat = File.stat(path)
        [path, stat.size, stat.mtime.to_r.to_s]
      rescue Errno::ENOENT
        [path]
      end
    end
  end
end
