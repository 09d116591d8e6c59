# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative '../system/durable'

module PuppetX
  module Galera
    module Rolling
      # What a node remembers about one service between agent runs. The file does not depend on the plan's process, so
      # it also works in a run that leaves the process out, and it outlives a loss of the orchestrator's store.
      class Record
        FORMAT = 1

        # +service+: the name of the service, which outlives a change of its title
        def self.of(service)
          name = service.delete_suffix('.service').b.gsub(/[^A-Za-z0-9_.@-]/n) { |byte| format('%%%02X', byte.ord) }
          new(File.join(Puppet[:statedir], 'galera', 'rolling', "#{name}.json"))
        end

        def initialize(path)
          @path = path
        end

        def exist?
          File.exist?(@path)
        end

        # Whether a change has asked for a restart
        def pending?
          fields['pending'] == true
        end

        # systemd's id of the service's start that the change has found, if any
        def invocation
          fields['invocation']
        end

        # Whether systemd had not loaded the changed unit then
        def unloaded?
          fields['unloaded'] == true
        end

        # Whether the pending restart must replace the process
        def fully?
          fields['fully'] == true
        end

        # The references of the execs whose last refresh has failed or was skipped
        def refused
          fields['refused'] || []
        end

        # The files that execs have written for the pending change: `execs` and `digest`, by path
        def outputs
          fields['outputs'] || {}
        end

        # systemd's id of the last start that a run has checked
        def checked
          fields['checked']
        end

        # The command at which an unfinished turn stands: 'before' until the service has restarted, then 'after'
        def step
          fields['step']
        end

        # Whether a restart has begun, and the service has not passed its health check since
        def restarted?
          fields['restarted'] == true
        end

        # Whether the service has still to pass a check that no restart with a change has caused
        def unhealthy?
          fields['unhealthy'] == true
        end

        # Whether the service was not running in the node's first run, and no run has applied it completely since
        def installing?
          fields['installing'] == true
        end

        def note_restart(start)
          update(checked: start, restarted: true, unhealthy: false)
        end

        def update(**changes)
          content = JSON.generate(fields.merge(changes.transform_keys(&:to_s), 'format' => FORMAT))
          FileUtils.mkdir_p(File.dirname(@path), mode: 0o750)
          Durable.write(@path, "#{content}\n", mode: 0o600)
        end

        def remove
          Durable.unlink(@path)
        end

        private

        # A damaged file may have held anything. One more restart, in a turn and after a health check, loses nothing.
        def fields
          return {} unless exist?

          stored = JSON.parse(File.read(@path, encoding: 'UTF-8'))
          stored.is_a?(Hash) ? stored : raise(JSON::ParserError, 'it is not an object')
        rescue JSON::ParserError => e
          Puppet.warning("#{@path} is damaged, so the service restarts in its next turn: #{e.message[0, 80]}")
          FileUtils.rm_f(@path)
          update(pending: true, restarted: true)
          retry
        end
      end
    end
  end
end
