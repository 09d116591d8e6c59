# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'net/http'
require 'timeout'
require_relative '../../system/durable'

module PuppetX
  module Galera
    module Backup
      module Sites
        # A member that has just found no promotion in the repository confirms that to members which cannot read it.
        # Its watcher answers for it on the health port (native/watch/health/fence_witness.h).
        #
        # A member of another cluster may have taken over a listed address, so the question names the cluster and the
        # repository's id.
        class Witness
          DIRECTORY = '/run/galera-member'
          WATCHER_UNIT = '/etc/systemd/system/galera-watch.service'
          SECONDS = 2

          # +id_file+ keeps the repository's id for the times when this member cannot read it.
          def initialize(repository, id_file, directory: DIRECTORY, unit: WATCHER_UNIT)
            @repository = repository
            @name = repository.config.name
            @id_file = id_file
            @directory = directory
            @unit = unit
          end

          # The block reads the repository, and returns a promotion or nil.
          def record
            promotion = yield
            promotion ? remove_flags : write_flag
            promotion
          rescue StandardError
            remove_flags
            raise
          end

          def any?(addresses)
            port = File.binread(@unit)[/--health-port (\d+)/, 1] if File.exist?(@unit)
            id = known_id
            return false unless port && id

            addresses.map { |address| Thread.new { confirms?(address.delete('[]'), port.to_i, id) } }.map(&:value).any?
          end

          private

          def known_id
            File.read(@id_file) if File.exist?(@id_file)
          end

          def question(id)
            "#{@name}.#{Digest::SHA256.hexdigest("#{@repository.cluster}/#{id}")}"
          end

          def write_flag
            id = @repository.id || known_id or return
            FileUtils.mkdir_p(@directory, mode: 0o755)
            FileUtils.touch(File.join(@directory, "fence-open-#{question(id)}"))
            return if id == known_id

            FileUtils.mkdir_p(File.dirname(@id_file), mode: 0o700)
            Durable.write(@id_file, id)
          rescue SystemCallError => e
            Puppet.warning("cannot share the check of the fence with other members: #{e.message}")
          end

          def remove_flags
            FileUtils.rm_f(Dir.glob(File.join(@directory, "fence-open-#{@name}{,.*}")))
          end

          # The status proves nothing: another health check on that port may answer 200 for any path.
          def confirms?(host, port, id)
            Timeout.timeout(SECONDS) do
              no_proxy = nil # by default, Net::HTTP would use the environment's http_proxy
              answer = Net::HTTP.start(host, port, no_proxy) { |http| http.head("/fence/#{question(id)}") }
              answer['Galera-State'] == 'fence-open'
            end
          rescue SystemCallError, SocketError, IOError, Timeout::Error, Net::HTTPBadResponse, ArgumentError => e
            Puppet.debug("#{host} does not confirm that the fence is open: #{e.message}")
            false
          end
        end
      end
    end
  end
end
