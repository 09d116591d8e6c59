# frozen_string_literal: true

require_relative '../../mariadb/unit'
require_relative '../../member/watcher_report'
require_relative '../repository'
require_relative 'deadline'
require_relative 'fence'
require_relative 'marks'
require_relative 'records'
require_relative 'witness'

module PuppetX
  module Galera
    module Backup
      module Sites
        # Applies the Fence to a member whose database may be running. StartCheck does that before a start.
        class Guard
          attr_reader :fence, :witness

          def initialize(config, marks = Marks.new(config.name))
            @config = config
            @marks = marks
            @deadline = Deadline.new
            repository = Repository.new(config)
            @fence = Fence.new(Records.new(repository), marks)
            @witness = Witness.new(repository, "#{marks.directory}-repository")
          end

          # The block returns the state UUID of the running server, or nil.
          def watch(&running)
            @rival = witness.record { @deadline.call { review(&running) } }&.fetch('host')
            @marks.delete(Fence::OVERRIDE) if fence.demotions.empty?
          rescue Fence::Closed => e
            @rival = e.host
            stop_server if yield
            raise
          rescue Error
            @rival = nil if @marks.include?(Fence::CLOSED) # an operator may now override the fence
            raise
          end

          # For the cluster: how far a move has come, the promoted replica, and whether a start needs the repository
          def fields
            closed = @marks.include?(Fence::CLOSED) && !@marks.include?(Fence::OVERRIDE)
            { 'site' => closed ? 'promoted' : ('demoted' if fence.demotions.any?), 'rival' => @rival,
              'fenced' => fence.needs_repository?(fenced: @config.fenced?) }
          end

          private

          # A demoted member runs only if it was started by the override.
          def review
            fence.pass if fence.demotions.any? && yield
            fence.review(running: (yield if @marks.include?(Fence::ALWAYS)))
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
