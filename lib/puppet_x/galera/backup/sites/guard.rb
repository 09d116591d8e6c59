# frozen_string_literal: true

require_relative '../../mariadb/unit'
require_relative '../../member/watcher_report'
require_relative '../../system/command'
require_relative '../config'
require_relative '../repository'
require_relative 'fence'
require_relative 'marks'
require_relative 'records'

module PuppetX
  module Galera
    module Backup
      module Sites
        # Applies the Fence to a member's database: before each start, and with `fenced` also while it runs.
        class Guard
          RETRY_SECONDS = 5

          # Run by the database's unit.
          def self.main(name)
            new(Config.load(name)).before_start
          end

          attr_reader :fence

          def initialize(config, marks = Marks.new(config.name))
            @config = config
            @marks = marks
            @closed = false
            @fence = Fence.new(Records.new(Repository.new(config)), marks)
          end

          def before_start
            @marks.delete(Fence::ALWAYS) unless @config.fenced?
            fence.pass if @marks.to_a.any?
            @marks.delete(Fence::OVERRIDE)
          rescue Error => e
            raise if e.is_a?(Fence::Closed)
            return if @marks.to_a.include?(Fence::OVERRIDE)

            Puppet.err("failed to check whether a replica was promoted, so the server waits: #{e.message}. #{way_out}")
            Kernel.sleep(RETRY_SECONDS)
            retry
          end

          # The block returns the state UUID of the running server, or nil.
          def watch
            @closed = false
            pass_late if fence.demotions.any? && yield
            if @config.fenced? || fence.demotions.any?
              fence.watch(always: @config.fenced?) { |promotion| stop_server if promotion['state_uuid'] == yield }
            end
            @marks.delete(Fence::OVERRIDE) if fence.demotions.empty?
          rescue Fence::Closed
            @closed = true
            raise
          end

          # How far a move to another site has come, for the status
          def site
            @closed ? 'promoted' : ('demoted' if fence.demotions.any?)
          end

          private

          def way_out
            risk = ' or will be (it would need no --force, and both sites would take writes)' if fence.demotions.any?
            "If you are sure that none was#{risk}, run 'touch #{File.join(@marks.directory, Fence::OVERRIDE)}'"
          end

          # For a demoted member that was started by the override
          def pass_late
            fence.pass
          rescue Fence::Closed
            stop_server
            raise
          end

          # During a handover the writer would acknowledge more rows that the new site lacks.
          def skip_handover(unit)
            folder = WatcherReport::DIRECTORY
            File.write(File.join(folder, 'stop-at-once'), unit.look.invocation.to_s) if File.directory?(folder)
          rescue SystemCallError, Puppet::Error => e
            Puppet.warning("the server may take writes for ten more seconds: #{e.message}")
          end

          def stop_server
            unit = Unit.new(@config.service)
            skip_handover(unit)
            result = unit.control('stop', '--no-block')
            raise Error, "cannot stop #{@config.service} after a promotion: #{result.complaint}" unless result.ok?
          end
        end
      end
    end
  end
end
