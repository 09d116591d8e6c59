# frozen_string_literal: true

require 'fileutils'
require 'find'
require_relative '../system/account_files'
require_relative '../system/data_file'
require_relative '../system/client_words'
require_relative '../system/command'
require_relative '../system/durable'
require_relative 'datadir_library'
require_relative 'user_data'

module PuppetX
  module Galera
    # The data directory of a mariadbd, read from outside: what its files say while no server answers.
    class Datadir
      DEFAULT = '/var/lib/mysql'
      # The schemas that every installation has, and that hold nothing of a user's unless somebody put it there.
      SYSTEM_SCHEMAS = %w[mysql sys performance_schema information_schema].freeze
      WITNESS = 'galera-snapshot'
      RECOVERY_STALL = Command::Stall.new(600).freeze
      # Recovery reads InnoDB's own record and joins nothing, but mariadbd refuses to begin unless Galera is configured;
      # a member that is held may have no configuration yet, so all that it insists on is given here.
      RECOVERY_OPTIONS = ['--wsrep-on=ON', '--wsrep-provider=dummy', '--wsrep-cluster-address=gcomm://127.0.0.1',
                          '--binlog-format=ROW', '--innodb-autoinc-lock-mode=2', '--wsrep-recover',
                          '--disable-log-error', '--skip-networking'].freeze
      # mariadbd opens one even for that, and leaves it behind. Its usual one may be in a directory that only a start of
      # the service makes.
      RECOVERY_SOCKET = 'galera-recovery.sock'

      Position = Struct.new(:uuid, :seqno) do
        # What InnoDB recovers to if its cluster ran with the zero UUID. The position itself is unknown then.
        attr_accessor :zero_seqno
      end

      attr_reader :path
      # Why `recover_position` has failed, or nil.
      attr_reader :recovery_error

      # The one that the catalog names. Its default stands for wherever the server has its data: newer packages of
      # Debian and Ubuntu have it in /var/lib/mariadb.
      def self.of(named, server)
        new(named == DEFAULT ? server.datadir : named, server)
      end

      def self.same?(one, other)
        File.expand_path(one) == File.expand_path(other) || File.identical?(one, other)
      end

      # +server+: the one that runs with this directory, whose options may move the gcache.
      def initialize(path, server = nil)
        @path = path
        @server = server
      end

      def exist?
        File.directory?(path)
      end

      # There is an installation (system tables), so a server could be started on it.
      def initialised?
        File.directory?(File.join(path, 'mysql'))
      end

      # The schemas, folders and tables in it that are somebody's data, in words.
      def user_schemas
        UserData.new(path).places
      end

      def user_data?
        !user_schemas.empty?
      end

      # What the files mean now: the fields of DataState in native/datadir/classify.h.
      def state
        call(:inspect)
      end

      def transfer_files?
        state['has_transfer_files']
      end

      # How many were in the last primary view, which Galera wrote down and tries to restore when it starts. nil after a
      # clean stop.
      def last_view
        now = state
        now['companions']&.length if now['has_galeras_view']
      end

      # The names that Galera gave to this node and to those who were Primary with it last, its own first; nil when that
      # is not known.
      def companions
        state['companions']
      end

      # The source of `companions`: 'galera' for Galera's own file, or 'stop' for the copy from the server's last stop.
      # nil for an earlier copy, which later components may have followed.
      def view_record
        now = state
        return unless now['companions']

        now['has_galeras_view'] ? 'galera' : ('stop' if now['view_is_from_stop'])
      end

      # The server then joins as a new node, and Galera does not try to restore its last component.
      def put_view_aside
        call(:put_view_aside)
      end

      def grastate?
        state['has_grastate']
      end

      def zero_uuid?
        state['has_zero_uuid']
      end

      # What grastate.dat says; uuid nil and seqno -1 for what it does not know.
      def recorded_position
        Position.new(*state.values_at('uuid', 'seqno'))
      end

      def safe_to_bootstrap?
        state['safe_to_bootstrap']
      end

      # Lets mariadbd itself accept a new cluster here. Only whoever holds a grant may call it. Data whose grastate.dat
      # is lost, or was recreated by a start that failed, would begin another history, whatever mariadbd recovers:
      # it is told its +uuid+ again, if it has one.
      def allow_bootstrap(uuid = nil)
        if uuid && recorded_position.uuid.nil?
          call(:create_grastate, uuid, -1)
        else
          call(:set_safe_to_bootstrap, true)
        end
      end

      # Gives up the state UUID: the next new cluster here gets another one, over the same data; who joins takes all
      # from the others.
      def forget_history
        call(:forget_state_uuid)
      end

      # Galera then takes the position from the server's arguments, and without one it requests a full state transfer.
      def forget_seqno
        call(:forget_seqno)
      end

      # Data that was in no cluster is that with which the one of +uuid+ began.
      def begin_history(uuid)
        call(:create_grastate, uuid, 0)
      end

      # It is a member like any other: others have gone on from there.
      def settle_history
        call(:set_safe_to_bootstrap, false)
        forget_cache
      end

      # What Galera keeps to send to others. It may hold what was sent to nobody else; a member that joins would take
      # that for what it is sent, and fail each time.
      def forget_cache
        file = gcache
        return Durable.unlink(file) if Datadir.same?(File.dirname(file), path)

        AccountFiles.of(path).perform { Durable.unlink(file) }
      end

      def gcache
        call(:gcache_file, *@server&.options)
      end

      # Data that was in no cluster after all
      def leave_history
        call(:remove_history)
        forget_cache
      end

      # See native/datadir/coordinator_log.h. No server may run meanwhile.
      def remove_unused_coordinator_log(options)
        file = call(:remove_unused_coordinator_log, *options) or return
        Puppet.notice("removed #{file}: it lists no transaction, and mariadbd would not start with it")
      end

      # The position InnoDB recovers to, by a run of mariadbd that ends by itself. No server may run meanwhile.
      # nil when it could not be found; the caller must take that as unknown. +command+: how the server is called. The
      # block gets the position as mariadbd takes it at its start.
      def recover_position(command, runner: Command, options: [])
        result = command.run(last: ["--datadir=#{path}", "--socket=#{RECOVERY_SOCKET}", *RECOVERY_OPTIONS, *options],
                             timeout: RECOVERY_STALL, runner: runner)
        found = DatadirLibrary.call(:recovered_position, "#{result.out}\n#{result.err}")
        if result.ok? && found
          yield found if block_given?
          return parse_position(found)
        end

        @recovery_error = first_errors(result)
        Puppet.warning("#{path}: the Galera position could not be recovered: #{recovery_error}")
        nil
      ensure
        FileUtils.rm_f(File.join(path, RECOVERY_SOCKET))
      end

      # +text+: UUID:SEQNO, which a GTID may follow.
      def parse_position(text)
        uuid, seqno, zero = DatadirLibrary.call(:position, text).values_at('uuid', 'seqno', 'has_zero_uuid')
        Position.new(uuid, uuid ? seqno : -1).tap { |found| found.zero_seqno = seqno if zero && seqno >= 0 }
      end

      # A snapshot's trace in the data directory itself: it goes when the directory is recreated.
      def witness?(sha256)
        DataFile.text(path, WITNESS).strip == sha256
      rescue Errno::ENOENT, Errno::ENOTDIR
        false
      end

      def leave_witness(sha256, owner)
        Durable.write(File.join(path, WITNESS), "#{sha256}\n", mode: 0o644, owner: owner)
      end

      # The incarnation of the member that was last Synced with this data, or nil. A state transfer may remove it.
      def incarnation
        state['incarnation']&.scrub('?')
      end

      def leave_incarnation(id)
        call(:note_incarnation, id)
      end

      # Bytes on disk, for the progress of a state transfer. Files come and go meanwhile.
      def bytes
        total = 0
        Find.find(path) { |file| total += File.lstat(file).size if File.file?(file) }
        total
      rescue Errno::ENOENT
        total
      end

      private

      # The later ones only say that InnoDB is missing.
      def first_errors(result)
        errors = result.timed_out ? [] : result.err.scan(/\[ERROR\] (.+)/).flatten.uniq.first(2)
        errors = result.complaint.lines(chomp: true).last(3) if errors.empty?
        ClientWords.without_values(errors.join('; '))[0, 400]
      end

      def call(function, *arguments)
        DatadirLibrary.call(function, path, *arguments)
      end
    end
  end
end
