# frozen_string_literal: true

require 'json'

module PuppetX
  module Galera
    # The rules about a data directory and the server's options, which the agent shares with MariaDB's unit and the
    # watcher. They are in the native library; native/agent/datadir_calls.cc lists the functions.
    module DatadirLibrary
      # The native library cannot be loaded. The message says why.
      class Unavailable < StandardError; end

      # Raises the usual Errno errors, and Unavailable.
      def self.call(function, *arguments)
        load_library
        words = [function, *arguments].map { |word| word.to_s.b.tr("\0", ' ') }
        answer = JSON.parse(PlanEngine.datadir(words.join("\0")))
        raise SystemCallError.new('', answer['errno']).exception(answer['message']) if answer.key?('errno')

        answer['result']
      end

      def self.load_library
        require_relative '../../plan/shared/native' # not earlier: a Puppet Server reads this file with the types
        Plan::Native.load
      rescue Plan::Native::Missing => e
        raise Unavailable, e.message
      end
      private_class_method :load_library
    end
  end
end
