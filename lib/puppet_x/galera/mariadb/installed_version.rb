# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # The version of a program mariadbd. The answer is stored, so the program runs only once after it was replaced.
    class InstalledVersion
      # +state+: the MemberState that stores the answer.
      def initialize(state)
        @state = state
      end

      # Such as '10.11.19'; nil if the program is missing or does not run.
      def of(program)
        stat = File.stat(program)
        file = [program, stat.ino, stat.size, stat.mtime.to_r.to_s]
        known = @state.installed_version
        return known['version'] if known && known['file'] == file

        self.class.ask(program)&.tap { |version| @state.installed_version = { 'file' => file, 'version' => version } }
      rescue Errno::ENOENT
        nil
      end

      def self.ask(program)
        Command.run(program, '--no-defaults', '--version').out[/ Ver (\d+\.\d+\.\d+)/, 1]
      end
    end
  end
end
