# frozen_string_literal: true

require_relative '../../system/account_files'
require_relative '../../system/client_words'
require_relative '../../mariadb/server'
require_relative '../dump_wait'
require_relative '../error'
require_relative '../replay_settings'
require_relative '../tables'
require_relative '../../mariadb/sql'
require_relative 'turn'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The member's database server, as the archiver needs it.
        class Source
          VARIABLES = %w[log_bin log_bin_index log_slave_updates wsrep_gtid_mode gtid_domain_id wsrep_gtid_domain_id
                         encrypt_binlog wsrep_start_position pid_file datadir].freeze
          STATUS = %w[Uptime wsrep_cluster_status wsrep_local_state_comment wsrep_cluster_state_uuid
                      wsrep_last_committed wsrep_incoming_addresses wsrep_local_index].freeze
          QUERY = "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('#{VARIABLES.join("','")}'); " \
                  "SHOW GLOBAL STATUS WHERE Variable_name IN ('#{STATUS.join("','")}'); SHOW MASTER STATUS"
          UNLOGGED = 'USE mysql; CHECKSUM TABLE global_priv, db, tables_priv, columns_priv, procs_priv, servers, ' \
                     "proxies_priv, roles_mapping; SELECT CONCAT(name, '=', dl) FROM plugin LIMIT 1000"
          START_POSITION = /\A(?<uuid>[\h-]{36}):(?<seqno>\d+)(?:,(?<domain>\d+)-\d+-(?<number>\d+))?\z/.freeze
          TABLE = 'mysql.galera_archive'
          CREATE = "CREATE TABLE IF NOT EXISTS #{TABLE} (member VARCHAR(255) CHARACTER SET ascii PRIMARY KEY, " \
                   'markers BIGINT NOT NULL) ENGINE=InnoDB'
          NO_TABLE = 1146
          # The server has left its cluster, is stopping, or has lost a conflict. The next round tries again.
          BUSY = [1047, 1053, 1205, 1213, 2002, 2006, 2013].freeze
          RESTART = "run 'puppet agent -t', which restarts the members in turn or names the setting that is in the way"

          # A server that is Primary.
          #
          # file, position:: the end of its binary log
          # index::          the file that lists its logs; their names are relative to +datadir+
          # local_domain::   the GTID domain of writes that are not replicated
          # started::        Unix milliseconds
          # resumed::        [seqno, gtid] with which it was started, or nil
          # bootstrapped::   whether it has started the cluster
          State = Struct.new(:state_uuid, :seqno, :synced, :file, :position, :index, :datadir, :local_domain, :started,
                             :resumed, :bootstrapped, :turn, keyword_init: true)

          RECONNECT_SECONDS = 30

          # +files+: for all paths that the server names.
          attr_reader :server, :files

          def initialize(service, user = 'mysql')
            @files = AccountFiles.new(user)
            @service = service
            @index_lock = Mutex.new
            reconnect
          end

          # Reads the socket's path and root's password again, but not too often.
          def reconnect
            return if @server && Command.monotonic < @connected + RECONNECT_SECONDS

            @server = Server.new(@service)
            @connected = Command.monotonic
          end

          # nil unless the server answers and is Primary. Raises if its logs cannot be archived.
          def state
            return unless File.socket?(@server.socket)

            result = @server.client.run('--execute', QUERY)
            raise Error, @server.status.reason.to_s if Client.denied?(result)

            parse(result.out) if result.ok?
          rescue Server::Unreadable => e
            raise Error, e.message
          end

          # The State if it has this state UUID, otherwise nil.
          def state_of(state_uuid)
            state&.then { |found| found if found.state_uuid == state_uuid }
          rescue Error
            nil # the archiver reports it in each round, and must read the logs all the same
          end

          # Commits a replicated transaction. It gives all logs a seqno in common, and puts one after DDL.
          def write_marker(member)
            result = write("SET SESSION autocommit = 1; #{marker(member)}")
            return if result.ok? || result.timed_out || BUSY.include?(ClientWords.number(result.err))

            raise Error, "cannot write to #{TABLE}: #{result.complaint}"
          end

          # The server accepts no statement after this marker, until it is restarted. It would refuse a COMMIT, too.
          def write_last_marker(member)
            result = write("SET SESSION autocommit = 0; #{marker(member)}; SET GLOBAL wsrep_reject_queries = 'ALL'; " \
                           'SET SESSION autocommit = 1')
            raise Error, "cannot write to #{TABLE}: #{result.complaint}" unless result.ok?
          end

          # What can change without a trace in the log: the checksums of accounts and servers, the plugins, and the
          # ReplaySettings. nil unless the server answers.
          def unlogged
            result = @server.client.run('--execute', "#{UNLOGGED}; #{ReplaySettings::QUERY}")
            return unless result.ok?

            pairs, plugins = result.out.lines(chomp: true).partition { |line| line.include?("\t") }
            [pairs.grep(/\Amysql\./), plugins, ReplaySettings.parse(result.out).slice(*ReplaySettings::DYNAMIC)]
          rescue Server::Unreadable => e
            raise Error, e.message
          end

          # Opening the file takes a fork, so it stays open until the server replaces it.
          def log_names(index)
            @index_lock.synchronize do
              @index = files.open(index).tap { @index&.close } unless @index && File.identical?(@index, index)
              @index.tap(&:rewind).read.force_encoding(Encoding::UTF_8).lines(chomp: true)
            end
          end

          def purge_before(file)
            @server.execute("PURGE BINARY LOGS TO '#{file[/\A[\w.-]*/]}';\n")
          end

          private

          def marker(member)
            "INSERT INTO #{TABLE} VALUES (#{Sql.text(member[0, 255])}, 1) ON DUPLICATE KEY UPDATE markers = markers + 1"
          end

          # Another member may create the table during the wait. A CREATE without effect would leave a hole in this
          # log, which no other log explains if this member is the last to stop.
          def write(sql)
            timeout = Client::TIMEOUT + DumpWait::MAX_SECONDS
            [DumpWait.before_write(TABLE), DumpWait.before_create(TABLE)].each do |wait|
              result = @server.client.run('--execute', "#{wait} #{sql}", timeout: timeout)
              return result unless ClientWords.number(result.err) == NO_TABLE
            end
            @server.client.run('--execute', "#{CREATE}; #{sql}", timeout: timeout)
          end

          def parse(text)
            rows = text.lines(chomp: true).map { |line| line.split("\t", -1) }
            values = rows.select { |row| row.size == 2 }.to_h
            return unless values['wsrep_cluster_status'] == 'Primary'

            file, position, *filters = rows.find { |row| row.size > 2 }
            check(values, filters.first(2).join)
            datadir, uuid = values.values_at('datadir', 'wsrep_cluster_state_uuid')
            State.new(state_uuid: uuid, seqno: values['wsrep_last_committed'].to_i, file: file, position: position.to_i,
                      synced: values['wsrep_local_state_comment'] == 'Synced', datadir: datadir,
                      index: File.expand_path(values['log_bin_index'], datadir),
                      local_domain: values['gtid_domain_id'].to_i, started: started(values),
                      resumed: resumed(values['wsrep_start_position'], uuid),
                      turn: Turn.new(values['wsrep_incoming_addresses'].to_s, values['wsrep_local_index'].to_i),
                      bootstrapped: bootstrapped?(File.expand_path(values['pid_file'], datadir)))
          end

          def check(values, filters)
            off = %w[log_bin log_slave_updates wsrep_gtid_mode].reject { |name| values[name] == 'ON' }
            raise Error.new("the database server runs without #{off.join(', ')}", RESTART) if off.any?
            raise Error.new('the binary logs are filtered', 'remove binlog_do_db and binlog_ignore_db') if filters != ''

            if values['encrypt_binlog'] == 'ON'
              raise Error.new('encrypted binary logs cannot be archived', 'remove encrypt_binlog')
            end
            return unless ['0', values['wsrep_gtid_domain_id']].include?(values['gtid_domain_id'])

            raise Error.new('local and replicated writes have the same GTID domain',
                            'remove gtid_domain_id, or set it to a value other than 0 and wsrep_gtid_domain_id')
          end

          # Rather too early than too late.
          def started(values)
            (Time.now.to_i - values['Uptime'].to_i - 1) * 1000
          end

          def resumed(position, uuid)
            found = START_POSITION.match(position)
            return unless found && found[:uuid] == uuid

            [found[:seqno].to_i, found[:number] && [found[:domain].to_i, found[:number].to_i]]
          end

          def bootstrapped?(pid_file)
            File.binread("/proc/#{files.read(pid_file).to_i}/cmdline")
                .split("\0").any?(/\A--wsrep[-_]new[-_]cluster\z/)
          end
        end
      end
    end
  end
end
