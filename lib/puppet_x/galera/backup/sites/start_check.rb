# frozen_string_literal: true

require 'fileutils'
require_relative '../../mariadb/server'
require_relative '../../member/member_state'
require_relative '../../member/peer_probe'
require_relative '../../system/command'
require_relative '../../system/detached'
require_relative '../config'
require_relative '../logs/report'
require_relative 'deadline'
require_relative 'guard'

module PuppetX
  module Galera
    module Backup
      module Sites
        # Applies the Fence before a start of the database. Without the repository a member with `fenced` may join the
        # others, which have passed the fence, but may start or restore the cluster only with a Witness.
        class StartCheck
          FIRST_SECONDS = 10
          RETRY_SECONDS = 5
          # A member that got the grant as the last choice waits so long before the next one may try.
          GRANT_SECONDS = 300
          # Has the id of the unit's start to which that applies. native/unit/start_rule.cc enforces it.
          JOIN_ONLY = '/run/galera-member/join-only'

          # Run by the database's unit, which does not start while it has a program that hangs. An ordinary exit would
          # wait for that, too.
          def self.main(name)
            Rclone.wrapper = Detached.scope
            new(name).call
            exit!(0)
          end

          def initialize(name, marks = Marks.new(name))
            @name = name
            @marks = marks
            @deadlines = {}
            @override = File.join(marks.directory, Fence::OVERRIDE)
            @file = Background::StatusFile.new("fence-#{name}")
          end

          # Returns when the server may start, and raises if it may not.
          def call
            seconds = FIRST_SECONDS
            @grant_ends = Command.monotonic + (File.exist?(MemberState::FENCE_UNCHECKED) ? GRANT_SECONDS : 0)
            write_flag(MemberState::FENCE_UNCHECKED) # first, because the check may hang
            until new_override? || passed?(Config.load(@name), seconds)
              Kernel.sleep(RETRY_SECONDS)
              seconds = Deadline::SECONDS
            end
            FileUtils.rm_f(MemberState::FENCE_UNCHECKED) unless @unchecked
          ensure
            @file.remove
          end

          private

          # One that an earlier start has used counts only after a failed check: a replica may have been promoted since.
          def new_override?
            return false unless File.zero?(@override)

            Durable.write(@override, "used\n")
            true
          end

          def passed?(config, seconds)
            guard = Guard.new(config, @marks)
            fence = guard.fence
            error = failure(guard, @deadlines[config.repository] ||= Deadline.new, seconds) if fence.applies?
            !error || File.exist?(@override) || starts_unchecked?(config, guard, error)
          end

          # A failed start returns the grant.
          def starts_unchecked?(config, guard, error)
            fence = guard.fence
            unless fence.needs_repository?(fenced: config.fenced?)
              Puppet.warning("the server starts without a check for a promoted replica: #{error.text}")
              return true
            end

            granted = MemberState.new.token
            @unchecked = fence.may_join_unchecked? && relies_on_others?(config, guard.witness, error, joins: !granted)
            return true if @unchecked
            raise obstacle(fence, error) if granted && Command.monotonic >= @grant_ends

            report_wait(obstacle(fence, error))
            false
          end

          def failure(guard, deadline, seconds)
            guard.witness.record do
              deadline.call(seconds) { guard.fence.pass }
              nil
            end
            nil
          rescue Error => e
            e.is_a?(Fence::Closed) ? raise : e
          end

          # A member is a witness before its server runs, so the order of the two questions matters.
          def relies_on_others?(config, witness, error, joins:)
            list = Server.new(config.service).configured('wsrep_cluster_address').to_s
            addresses = list.delete_prefix('gcomm://').split(',')
            other_runs = joins && Reach.any?(addresses, PeerProbe::PORT)
            if witness.any?(addresses)
              Puppet.warning("the server starts, because another member has found no promotion: #{error.text}")
              return true
            end
            allow_joining(error) if other_runs
            other_runs
          end

          def allow_joining(error)
            Puppet.warning("the server may only join the running cluster: #{error.text}")
            write_flag(JOIN_ONLY)
          end

          def write_flag(path)
            FileUtils.mkdir_p(File.dirname(path), mode: 0o755)
            File.write(path, ENV.fetch('INVOCATION_ID'))
            File.chmod(0o644, path)
          end

          def obstacle(fence, error)
            risk = ' or will be (it would need no --force, and both sites would take writes)' if fence.demotions.any?
            advice = [*error.advice, "if you are sure that none was#{risk}, run 'touch #{@override}' on this member"]
            Error.new("cannot check whether a replica was promoted: #{error.text}", advice.join('; '))
          end

          def report_wait(wait)
            Puppet.err("the server waits, because it #{wait.message}")
            Logs::Report.new(@name, file: @file).start('start_waits' => { 'text' => wait.text, 'next' => wait.advice })
          end
        end
      end
    end
  end
end
