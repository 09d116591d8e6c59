# frozen_string_literal: true

require_relative 'health_port'
require_relative 'lock'
require_relative 'reporter'
require_relative 'rounds'

module PuppetX
  module Galera
    module Replica
      # The unit galera-replica. Its rounds run in a thread, which it ends whenever a command wants the Lock.
      class Service
        POLL_SECONDS = 0.2

        def self.main
          new(Host.load).run
        end

        def initialize(host)
          @host = host
        end

        def run
          Thread.abort_on_exception = true
          Thread.new { HealthPort.new(@host).serve }
          Lock.hold('service') do
            Thread.new { Reporter.new(@host).run }
            loop do
              worker = Lock.hold('wanted') { Thread.new { Lock.hold('work') { work } } }
              Kernel.sleep(POLL_SECONDS) until Lock.held?('wanted')
              worker.tap(&:kill).join
            end
          end
        end

        private

        def work
          @host.activity.update('progress' => nil)
          rounds = Rounds.new(@host)
          loop { Kernel.sleep(rounds.call) }
        end
      end
    end
  end
end
