# frozen_string_literal: true

require 'securerandom'
require_relative '../system/command'
require_relative 'config'
require_relative 'logs/source'
require_relative 'logs/spool'

module PuppetX
  module Galera
    module Backup
      # Gets all that a member has acknowledged into its repositories when the whole cluster stops. A segment ends with
      # a transaction, so DDL needs a marker after it. No failure here keeps the server from stopping.
      class LastWrites
        SECONDS = 60
        POLL = 0.2

        def initialize(service)
          @service = service
        end

        # The block stops the server. Returns a warning for each repository that may lack something.
        def around_stop
          @warnings = []
          configs = attempt { Config.all.select { |config| config.binlogs? && config.service == @service } } || []
          state = attempt { close_log(configs.fetch(0)) } if configs.any?
          yield
          configs.each { |config| attempt { wait_for_upload(config.name, state) } } if state
          @warnings
        end

        private

        def attempt
          yield
        rescue Puppet::Error, SystemCallError => e
          @warnings << "the last writes before the stop may not be archived: #{e.message}"
          nil
        end

        # Returns the state before the marker, or nil if the server is in no cluster.
        def close_log(config)
          source = Logs::Source.new(@service, config.user)
          source.state&.tap { source.write_last_marker(config.member) }
        end

        def wait_for_upload(name, state)
          answer = flush(name)
          return if answer['complete'] && answer['seqno'].to_i > state.seqno

          raise Error.new("galera-archive-#{name} cannot archive the end of the log while the server is down",
                          'start the cluster, and stop it again')
        end

        def flush(name)
          spool = Logs::Spool.new(name)
          id = SecureRandom.hex(8)
          spool.write('flush', { 'id' => id })
          deadline = Command.monotonic + SECONDS
          while Command.monotonic < deadline
            answer = spool.read('flushed')
            return answer if answer && answer['id'] == id

            Kernel.sleep(POLL)
          end
          raise Error.new("galera-archive-#{name} has not uploaded them within #{SECONDS} s",
                          "keep this machine running, and check 'journalctl -u galera-archive-#{name}'")
        end
      end
    end
  end
end
