# frozen_string_literal: true

require 'digest'
require 'etc'
require 'json'
require 'securerandom'
require 'socket'
require_relative '../system/command'
require_relative '../mariadb/datadir'
require_relative '../system/durable'
require_relative '../mariadb/server_program'
require_relative '../mariadb/private_client'
require_relative '../mariadb/private_server'
require_relative '../system/disk'

module PuppetX
  module Galera
    module Snapshot
      # What the data of an installed snapshot is, for as long as no server has run on it: members whose data began with
      # the same have the same rows and the same accounts. Who finds that his cluster began with just this enters its
      # history where it began, and gets from the others what came later, instead of all of it.
      class Beginning
        # Every server that ever ran on the data directory has written these. Where some are kept elsewhere, nothing is
        # known.
        TRACES = %w[ib_logfile0 ibdata1 aria_log_control].freeze
        # The first view of a new cluster is its first position; no row is in it.
        FIRST = 1
        READY = /^wsrep_ready\tON$/.freeze
        POLL = 0.05
        START_TIMEOUT = 60
        STOP_TIMEOUT = 120
        QUERY_TIMEOUT = 5

        def initialize(datadir:, state:)
          @datadir = datadir
          @state = state
        end

        # What is remembered with a snapshot that was just installed. +contents+: the same text where the data is the
        # same; nil where that is not known.
        def remembered(sha256, contents)
          known = [sha256, contents, series]
          digest = Digest::SHA256.hexdigest(known.join("\n")) if known.all?
          { 'digest' => digest, 'traces' => traces }
        end

        # The same text for all whose data is the same; nil where that is not known, or not so any more.
        def digest
          about = (@state.snapshot || {})['beginning']
          return nil if about.nil? || @datadir.grastate?

          now = traces
          about['digest'] if now.values.all? && about['traces'] == now
        end

        # Makes this data the first position of +history+: a server of its own bootstraps it, seen by nobody, and stops.
        # False, and without any history, when that did not work out: the member then takes a whole transfer.
        def enter(history, user:)
          @datadir.begin_history(history)
          run_alone(user)
          position = @datadir.recorded_position
          unless [position.uuid, position.seqno] == [history, FIRST]
            raise Puppet::Error, "the data is at #{position.uuid}:#{position.seqno}, not at #{history}:#{FIRST}"
          end

          @datadir.settle_history
          true
        rescue Puppet::Error, SystemCallError => e
          @datadir.leave_history
          Puppet.warning("Cannot prepare #{@datadir.path} for an incremental state transfer, so this member joins by " \
                         "a full one (SST): #{e.message}")
          false
        end

        private

        def run_alone(user)
          PrivateServer.run(@datadir.path, user: user, stop_timeout: STOP_TIMEOUT, options: alone) do |socket|
            wait_until_ready(socket)
          end
          Disk.sync(@datadir.path)
        end

        # A cluster of one, under a name that nobody knows, which listens on the loopback only and keeps nothing.
        # Whatever accounts the data has, root is let in.
        def alone
          port = TCPServer.open('127.0.0.1', 0) { |server| server.addr[1] }
          provider = { 'gmcast.listen_addr' => "tcp://127.0.0.1:#{port}", 'pc.recovery' => 'no', 'gcache.size' => '1M',
                       'gcache.recover' => 'no' }
          PrivateServer::ALONE + [
            '--skip-grant-tables', '--wsrep-on=ON', '--wsrep-new-cluster',
            "--wsrep-cluster-name=#{SecureRandom.hex(16)}",
            "--wsrep-cluster-address=gcomm://127.0.0.1:#{port}", '--wsrep-node-address=127.0.0.1',
            "--wsrep-provider-options=#{provider.map { |name, value| "#{name}=#{value}" }.join(';')}",
            '--wsrep-notify-cmd=', '--binlog-format=ROW', '--innodb-autoinc-lock-mode=2'
          ]
        end

        def wait_until_ready(socket)
          client = PrivateClient.new(socket, timeout: QUERY_TIMEOUT)
          deadline = Command.monotonic + START_TIMEOUT
          until ready?(client)
            raise Puppet::Error, "mariadbd was not ready within #{START_TIMEOUT} s" if Command.monotonic > deadline

            Kernel.sleep(POLL)
          end
        end

        def ready?(client)
          client.query("SHOW STATUS LIKE 'wsrep_ready'").match?(READY)
        rescue Puppet::Error
          false
        end

        def traces
          TRACES.to_h do |name|
            stat = File.stat(File.join(@datadir.path, name))
            [name, [stat.size, stat.mtime.to_i, stat.mtime.nsec]]
          rescue Errno::ENOENT
            [name, nil]
          end
        end

        # Of MariaDB, whose defaults are others in each.
        def series
          Command.run(ServerProgram.path, '--no-defaults', '--version').out[/Ver (\d+\.\d+)/, 1]
        end
      end
    end
  end
end
