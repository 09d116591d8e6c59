# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    module Rolling
      # A `service` resource of the catalog. Its own provider checks and restarts it, so attributes such as `restart`
      # and `status` apply. What only systemd knows is nil or false with other providers.
      class Service
        def initialize(resource)
          @resource = resource
        end

        def ref
          @resource.ref
        end

        def noop?
          @resource.noop? == true
        end

        def running?
          provider.status == :running
        end

        # +fully+: the service needs a new process, even if its `restart` attribute only reloads it.
        def restart(fully: false)
          before = invocation if fully && @resource[:restart]
          provider.restart
          provider.systemctl('restart', '--', @resource[:name]) if before && before == invocation
        end

        # systemd gives each start of a unit a new id.
        def invocation
          property('InvocationID')
        end

        # The unit's full name, also if the resource has an alias
        def unit
          property('Id')
        end

        def started_at
          microseconds = property('ActiveEnterTimestampMonotonic')
          Time.now - Command.monotonic + (Integer(microseconds) / 1e6) if microseconds
        end

        # Whether the unit's files have changed since systemd has loaded them
        def unit_changed?
          property('NeedDaemonReload') == 'yes'
        end

        def load_unit
          provider.systemctl('daemon-reload') if unit_changed?
        end

        private

        def property(name)
          return unless provider.is_a?(@resource.class.provider(:systemd))

          shown = Command.run('systemctl', 'show', "--property=#{name}", '--value', '--', @resource[:name])
          shown.out[/\A.+/] if shown.ok?
        end

        def provider
          @resource.provider or raise Puppet::Error, "#{ref} has no suitable provider"
        end
      end
    end
  end
end
