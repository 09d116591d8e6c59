# frozen_string_literal: true

require 'fileutils'
require 'socket'
require 'timeout'

module PuppetX
  module Galera
    module Backup
      module Sites
        # A member that has just found no promotion in the repository confirms that to members which cannot read it.
        # Its watcher answers for it on the health port (native/watch/health/fence_witness.h).
        class Witness
          DIRECTORY = '/run/galera-member'
          WATCHER_UNIT = '/etc/systemd/system/galera-watch.service'
          SECONDS = 2
          MAX_BYTES = 1024

          # +name+: of the galera::backup.
          def initialize(name, directory: DIRECTORY, unit: WATCHER_UNIT)
            @name = name
            @flag = File.join(directory, "fence-open-#{name}")
            @unit = unit
          end

          # The block reads the repository, and returns a promotion or nil.
          def record
            promotion = yield
            promotion ? FileUtils.rm_f(@flag) : write_flag
            promotion
          rescue StandardError
            FileUtils.rm_f(@flag)
            raise
          end

          def any?(addresses)
            port = File.binread(@unit)[/--health-port (\d+)/, 1] if File.exist?(@unit)
            return false unless port

            addresses.map { |address| Thread.new { confirms?(address.delete('[]'), port.to_i) } }.map(&:value).any?
          end

          private

          def write_flag
            FileUtils.mkdir_p(File.dirname(@flag), mode: 0o755)
            FileUtils.touch(@flag)
          rescue SystemCallError => e
            Puppet.warning("cannot confirm the open fence to other members: #{e.message}")
          end

          # Watchers before 0.7.0 answer 200 for any path.
          def confirms?(host, port)
            Timeout.timeout(SECONDS) do
              Socket.tcp(host, port) do |socket|
                socket.write("GET /fence/#{@name} HTTP/1.0\r\n\r\n")
                socket.read(MAX_BYTES).to_s.include?("\r\nGalera-State: fence-open\r\n")
              end
            end
          rescue SystemCallError, SocketError, Timeout::Error => e
            Puppet.debug("#{host} does not confirm that the fence is open: #{e.message}")
            false
          end
        end
      end
    end
  end
end
