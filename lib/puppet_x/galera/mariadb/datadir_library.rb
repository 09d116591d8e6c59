# frozen_string_literal: true

require 'json'
require_relative '../../plan/shared/native'

module PuppetX
  module Galera
    # The rules about a data directory and the server's options, which the agent shares with MariaDB's unit and the
    # watcher. They are in the native library; native/agent/datadir_calls.cc lists the functions.
    module DatadirLibrary
      # Raises the usual Errno errors, and Plan::Native::Missing.
      def self.call(function, *arguments)
        Plan::Native.load
        words = [function, *arguments].map { |word| word.to_s.b.tr("\0", ' ') }
        answer = JSON.parse(PlanEngine.datadir(words.join("\0")))
        raise SystemCallError.new('', answer['errno']).exception(answer['message']) if answer.key?('errno')

        answer['result']
      end
    end
  end
end
