# frozen_string_literal: true

require_relative 'client'
require_relative '../system/command'
require_relative 'datadir'
require_relative 'datadir_library'
require_relative 'error_log'
require_relative 'missing_folders'
require_relative 'server_command'
require_relative 'option'

module PuppetX
  module Galera
    # What the running mariadbd says of itself, asked as root by its socket.
    class Server
      NULL_UUID = '00000000-0000-0000-0000-000000000000'
      QUERY = "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_cluster_status','wsrep_local_state_comment'," \
              "'wsrep_cluster_size','wsrep_cluster_state_uuid','wsrep_local_state_uuid','wsrep_last_committed'," \
              "'wsrep_provider_name','wsrep_provider_version','wsrep_incoming_addresses','wsrep_cluster_weight'); " \
              'SHOW GLOBAL VARIABLES WHERE Variable_name IN ' \
              "('wsrep_provider_options','wsrep_cluster_name','version','read_only','event_scheduler'," \
              "'wsrep_sst_method'); " \
              "SELECT 'started_by', TABLE_COMMENT " \
              "FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'mysql' AND TABLE_NAME = 'galera_start'"
      # What changes the cluster's tables waits for its turn among the writes of all members.
      EXECUTE_TIMEOUT = 60
      DEFAULT_SOCKET = '/run/mysqld/mysqld.sock'
      # Nobody listens on the socket. Other errors of connect(2) mean that a server may be there.
      NO_SERVER = /ERROR 2002 .*\((2|111)\b/.freeze
      # Seconds for which a socket that nobody listens on is not tried again. A new server makes a new one.
      LEFT_ALONE = 1

      class Unreadable < StandardError; end

      # +sql+: 'ok', 'none' (there is no server), 'denied' (it denies root access; an operator has to fix that) or
      # 'refused' (it gives no answer now, for example because of too many connections). +reason+: why it is 'denied' or
      # 'refused', and how to fix the former. +galera+: whether the server has a Galera library; nil if it did not say.
      # +replication+: how it talks to the other members, 'plain', 'tls' or 'both'. +cluster_name+: what it calls its
      # cluster; members that say otherwise refuse each other. +provider_version+: of the Galera library. +started_by+:
      # what note_start said last, here or on a member that this one has been with since. +with_data+: how many are in
      # the component but arbitrators, which have no address for clients. +version+: of MariaDB, such as '10.11.19'.
      # +weight+: its pc.weight. +cluster_weight+: that of its component. +runs_events+: whether its scheduler is on.
      # +tls_files+: the paths of its `key`, `cert` and `ca` for replication, as far as it has them.
      Status = Struct.new(:sql, :cluster_status, :local_state, :cluster_size, :state_uuid, :seqno, :galera,
                          :replication, :cluster_name, :provider_version, :started_by, :with_data, :reason, :version,
                          :weight, :cluster_weight, :read_only, :runs_events, :sst_method, :tls_files,
                          :vote_policy, keyword_init: true) do
        def denied?
          sql == 'denied'
        end

        def synced?
          cluster_status == 'Primary' && local_state == 'Synced'
        end

        # It runs, and is in no component of any cluster.
        def disconnected?
          cluster_status == 'Disconnected'
        end

        def encrypts?
          %w[tls both].include?(replication)
        end
      end

      # How systemd calls it.
      attr_reader :command

      # +service+: the systemd service that runs it.
      def initialize(service = 'mariadb', command: ServerCommand.new(service))
        @command = command
      end

      def status
        return Status.new(sql: 'none') if !File.socket?(socket) || left_alone?

        result = client.run('--execute', QUERY)
        return parse(result.out) if result.ok?

        if none?(result)
          @left_alone = [socket_file, Command.monotonic + LEFT_ALONE]
          return Status.new(sql: 'none')
        end

        Status.new(sql: Client.denied?(result) ? 'denied' : 'refused', reason: complaint(result))
      rescue Unreadable => e
        Status.new(sql: 'refused', reason: e.message)
      end

      # Statements that no list of processes may show. Raises when one fails.
      def execute(statements, timeout: EXECUTE_TIMEOUT)
        result = client.run(timeout: timeout, input: statements)
        raise Puppet::Error, "MariaDB: #{complaint(result)}" unless result.ok?

        result.out
      end

      # Lets all who are in the cluster, or come to it, know in which agent run it was started again. The comment of an
      # empty table is replicated in one statement, and can be read in any state of the server.
      def note_start(run)
        execute("CREATE OR REPLACE TABLE mysql.galera_start (id TINYINT PRIMARY KEY) COMMENT = '#{run}';\n")
      end

      # Whether the server accepts this account; nil if it gives no answer.
      def admits?(user, password)
        return nil unless File.socket?(socket)

        result = Command.run(*Client.command(socket, user: user), '--execute', 'DO 0',
                             timeout: Client::TIMEOUT, env: { 'MYSQL_PWD' => password })
        return true if result.ok?

        Client.denied?(result) ? false : nil
      rescue Unreadable
        nil
      end

      # That of the running server, or else the one that the next server will have.
      def socket
        @socket ||= File.expand_path(configured('socket') || @command.preset('socket') || DEFAULT_SOCKET, datadir)
        listening_socket || @socket
      end

      # Of the running server; 0 if its file is missing.
      def pid
        file = File.expand_path(execute("SELECT @@pid_file;\n").chomp, datadir)
        File.exist?(file) ? DataFile.read(*File.split(file)).to_i : 0
      end

      def client
        path = socket
        (@clients ||= {})[path] ||= Client.new(path)
      end

      def datadir
        @datadir ||= configured('datadir') || built_in_datadir
      end

      # The file in which it says what goes on; nil where that is the journal, or not known.
      def error_log
        ErrorLog.path(["--datadir=#{datadir}", *options])
      rescue Unreadable
        nil
      end

      def missing_folders
        MissingFolders.of(options)
      rescue Unreadable
        [] # the server does not start with such settings, and says why
      end

      # The options that it would be started with, from its files and its unit, in their order.
      def options
        @options ||= read_configuration
      end

      # What the server would be started with; nil when neither its option files nor its unit say it.
      def configured(name)
        Option.last_value(options, name)
      end

      private

      # Facts ask this on every node, and one without MariaDB does not load the library.
      def built_in_datadir
        ServerProgram.installed? ? DatadirLibrary.call(:datadir, @command.program) : Datadir::DEFAULT
      end

      # nil if the process has ended, or does not listen yet.
      def listening_socket
        pid = @command.main_pid
        return unless File.directory?("/proc/#{pid}")

        @listening_socket ||= DatadirLibrary.call(:server_socket, pid, @socket)
                                            .then { |path| path if path && File.socket?(path) }
      end

      # A server that was killed leaves its socket behind, and who waits for the next one asks many times.
      def left_alone?
        file, time = @left_alone
        !file.nil? && Command.monotonic < time && file == socket_file
      end

      # Which one it is; nil if it has gone.
      def socket_file
        stat = File.stat(socket)
        [stat.ino, stat.ctime]
      rescue SystemCallError
        nil
      end

      def none?(result)
        !result.timed_out && result.err.match?(NO_SERVER)
      end

      def complaint(result)
        said = result.complaint
        return said unless Client.denied?(result)

        ["root cannot log in to the database server (#{said})", client.advice(result)].compact.join(': ')
      end

      # Without MariaDB there are no settings. If MariaDB rejects its option files, the data directory is unknown, and
      # the default would be a guess.
      def read_configuration
        options = @command.options
        return options if options.is_a?(Array)
        return [] if options.status == Command::NOT_FOUND

        raise Unreadable, "the option files of MariaDB cannot be read: #{options.complaint.lines.first.strip}"
      end

      def parse(text)
        values = text.lines.to_h { |line| line.chomp.split("\t", 2) }
        Status.new(sql: 'ok', cluster_status: present(values['wsrep_cluster_status']),
                   local_state: present(values['wsrep_local_state_comment']),
                   cluster_size: values['wsrep_cluster_size']&.to_i, state_uuid: uuid(values),
                   seqno: seqno(values['wsrep_last_committed']),
                   galera: values['wsrep_provider_name'].to_s != '',
                   replication: replication(values['wsrep_provider_options'].to_s),
                   tls_files: values['wsrep_provider_options'].to_s.scan(/\bsocket\.ssl_(key|cert|ca) = ([^;]+)/).to_h,
                   cluster_name: present(values['wsrep_cluster_name']),
                   provider_version: present(values['wsrep_provider_version']),
                   started_by: present(values['started_by']), version: values['version'].to_s[/\A\d+\.\d+\.\d+/],
                   with_data: values['wsrep_incoming_addresses'].to_s.split(',').count { |address| address != '' },
                   **duties(values))
      end

      def duties(values)
        { weight: values['wsrep_provider_options'].to_s[/\bpc\.weight = (\d+)/, 1]&.to_i,
          cluster_weight: values['wsrep_cluster_weight']&.to_i, read_only: values.fetch('read_only', 'OFF') != 'OFF',
          vote_policy: vote_policy(values['wsrep_provider_options'].to_s),
          runs_events: values['event_scheduler'] == 'ON',
          sst_method: values['wsrep_sst_method']&.delete_suffix('_pausing') } # see files/run-backup
      end

      # Galera lists this one of its gcs options only if it is set. The default is 0.
      def vote_policy(options)
        options[/\bgcs\.vote_policy = (\d+)/, 1].to_i if options.match?(/\bgcs\./)
      end

      # Nothing is said of TLS by a provider that does without.
      def replication(options)
        return nil if options.empty?
        return 'plain' unless options.match?(/\bsocket\.ssl = YES/i)

        options.match?(/\bsocket\.dynamic = (YES|true|1)/i) ? 'both' : 'tls'
      end

      def present(value)
        value.to_s.empty? ? nil : value
      end

      def uuid(values)
        %w[wsrep_cluster_state_uuid wsrep_local_state_uuid].map { |name| values[name] }
                                                           .find { |id| id.to_s != '' && id != NULL_UUID }
      end

      # mariadbd shows "unknown" as the largest unsigned number.
      def seqno(value)
        number = value.to_s.empty? ? -1 : value.to_i
        number.between?(0, (2**63) - 1) ? number : -1
      end
    end
  end
end
