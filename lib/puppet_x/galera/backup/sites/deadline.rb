# frozen_string_literal: true

require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module Sites
        # Limits the wait for a repository. The work has a thread of its own, because a program that hangs on a FUSE
        # mount may not even end when it is killed.
        class Deadline
          SECONDS = 30

          def call(seconds = SECONDS)
            raise expired(seconds) if @thread&.alive?

            thread = @thread = Thread.new do
              Thread.current.report_on_exception = false
              yield
            end
            thread.join(seconds) ? thread.value : raise(expired(seconds))
          ensure
            thread.kill.join(1) if thread&.alive?
          end

          private

          def expired(seconds)
            Error.new("the repository has not answered in #{seconds} s", 'check its server and its mount')
          end
        end
      end
    end
  end
end
