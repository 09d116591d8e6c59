# frozen_string_literal: true

require_relative '../../member/status_file'
require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The archiver's status file, which its threads share.
        class Report
          BOOT_ID = '/proc/sys/kernel/random/boot_id'
          # Of several errors, the status shows the first in this order.
          ACTIVITIES = %i[spool server collect upload fence marker survey].freeze

          def initialize(name, file: Background::StatusFile.new("archive-#{name}"))
            @file = file
            @errors = {}
            @lock = Mutex.new
          end

          def start(fields = {})
            update('process' => { 'pid' => Process.pid, 'boot_id' => File.read(BOOT_ID).strip }, 'error' => nil,
                   'fence' => nil, 'site' => nil, 'rival' => nil, **fields)
          end

          def read
            @lock.synchronize { @file.read }
          end

          # The archiver must keep running on a full disk.
          def update(fields)
            @lock.synchronize { @file.update(fields) }
          rescue SystemCallError => e
            Puppet.err("cannot write the status: #{e.message}")
          end

          # Returns what the block returns, or nil after an error. That is logged once, and is shown until the same
          # activity succeeds.
          def attempt(activity)
            yield.tap { note(activity, nil) }
          rescue Puppet::Error, SystemCallError => e
            note(activity, e.is_a?(Error) ? e : Error.new(e.message))
            nil
          end

          private

          def note(activity, error)
            return if @errors.dig(activity, 'text') == error&.text

            Puppet.err(error.message) if error
            @errors[activity] =
              error && { 'time' => Time.now.to_i, 'text' => error.text, 'next' => error.advice }.compact
            update('error' => @errors.values_at(*ACTIVITIES).compact.first, 'fence' => @errors[:fence])
          end
        end
      end
    end
  end
end
