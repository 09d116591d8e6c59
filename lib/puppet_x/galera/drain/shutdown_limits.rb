# frozen_string_literal: true

require 'fileutils'
require 'rbconfig'
require_relative '../mariadb/unit'
require_relative '../system/activity'
require_relative '../system/command'

module PuppetX
  module Galera
    module Drain
      # A reboot and a package's scripts have systemd stop the server, and go on without it after a fixed time. This
      # lifts those limits for a drained server whose shutdown advances. A failure only leaves them in place.
      module ShutdownLimits
        SYSTEMD = '/run/systemd/system'
        STALL_SECONDS = 60
        POLL = 2
        # Instead of 30 minutes. The boot removes the file, and a site's own drop-in comes later.
        REBOOT_FILE = 'reboot.target.d/00-galera.conf'
        REBOOT_LIMIT = "[Unit]\nJobTimeoutSec=12h\n"

        class << self
          # Runs #extend_while_active in a unit that outlives the agent run, and that a reboot does not stop.
          def lift_for_server(pid, marker)
            unit = Unit.new("galera-shutdown-#{pid}")
            return if !File.directory?(SYSTEMD) || unit.active?

            check(unit.launch('--property=DefaultDependencies=no',
                              '--description=More time for the shutdown of MariaDB', '--', RbConfig.ruby,
                              '-r', __FILE__, '-e', "#{name}.extend_while_active(#{pid}, ARGV.first)", marker))
          end

          def lift_for_reboot
            return unless File.directory?(SYSTEMD)

            path = File.join(SYSTEMD, REBOOT_FILE)
            FileUtils.mkdir_p(File.dirname(path))
            File.write(path, REBOOT_LIMIT)
            check(Unit.systemctl('daemon-reload'))
          rescue SystemCallError => e
            complain(e.message)
          end

          # Until the server or the drain ends. systemd ignores the request while the unit is not stopping.
          def extend_while_active(pid, marker)
            activity = Activity.new(pid, limit: STALL_SECONDS, shutdown: true)
            while File.exist?("/proc/#{pid}") && File.exist?(marker)
              request_time(pid) unless activity.stalled?
              Kernel.sleep(POLL)
            end
          end

          private

          def request_time(pid)
            result = Command.run('systemd-notify', "--pid=#{pid}", "EXTEND_TIMEOUT_USEC=#{STALL_SECONDS * 1_000_000}",
                                 env: { 'NOTIFY_SOCKET' => '/run/systemd/notify' })
            warn("systemd-notify: #{result.complaint}") unless result.ok?
          end

          def check(result)
            complain("systemd: #{result.complaint}") unless result.ok?
          end

          def complain(cause)
            Puppet.warning("systemd may cut a long shutdown of the database server short: #{cause}")
          end
        end
      end
    end
  end
end
