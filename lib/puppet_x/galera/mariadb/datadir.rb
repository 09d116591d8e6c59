# frozen_string_literal: true

require 'fileutils'
require 'find'
require_relative '../system/data_file'
require_relative '../system/client_words'
require_relative '../system/command'
require_relative '../system/durable'
require_relative 'user_data'

module PuppetX
  module Galera
    # The data directory of a mariadbd, read from outside: what its files say while no server answers.
    class Datadir
      DEFAULT = '/var/lib/mysql'
      NULL_UUID = '00000000-0000-0000-0000-000000000000'
      # The schemas that every installation has, and that hold nothing of a user's unless somebody put it there.
      SYSTEM_SCHEMAS = %w[mysql sys performance_schema information_schema].freeze
      NEW_GRASTATE = "# GALERA saved state\nversion: 2.1\nuuid:    %s\nseqno:   %d\nsafe_to_bootstrap: 1\n"
      GRASTATE = 'grastate.dat'
      GCACHE = 'galera.cache'
      # Left by the state transfer scripts while a transfer is under way.
      TRANSFER_FILES = %w[sst_in_progress .sst].freeze
      WITNESS = 'galera-snapshot'
      INCARNATION = 'galera-incarnation'
      # What Galera writes of the last primary view, and what the unit keeps of that at a stop in order.
      VIEW = 'gvwstate.dat'
      KEPT_VIEW = 'galera-last-view'
      # Galera renames this to VIEW without syncing the directory, so a power cut can undo the rename.
      NEW_VIEW = 'gvwstate.dat.tmp'
      RECOVERED = /WSREP:\ Recovered\ position:\s*
                   (?<whole>(?<uuid>\h{8}-\h{4}-\h{4}-\h{4}-\h{12}):(?<seqno>-?\d+)\S*)/x.freeze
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
        new(named == DEFAULT ? server.datadir : named)
      end

      def self.same?(one, other)
        File.expand_path(one) == File.expand_path(other) || File.identical?(one, other)
      end

      def initialize(path)
        @path = path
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

      def transfer_files?
        TRANSFER_FILES.any? { |name| File.exist?(File.join(path, name)) }
      end

      # How many were in the last primary view, which Galera wrote down and tries to restore when it starts. nil after a
      # clean stop.
      def last_view
        view(view_name)&.length unless view_name == KEPT_VIEW
      end

      # The names that Galera gave to this node and to those who were Primary with it last, its own first; nil when that
      # is not known.
      def companions
        view(view_name)
      end

      # The source of `companions`: 'galera' for Galera's own file, or 'stop' for the copy from the server's last stop.
      # nil for an earlier copy, which later components may have followed.
      def view_record
        return unless companions
        return 'galera' unless view_name == KEPT_VIEW

        'stop' if DataFile.text(path, KEPT_VIEW).end_with?("#stopping\n")
      rescue Errno::ENOENT # a starting server has just renamed it
        nil
      end

      # The file with the newest record of a Primary component; it may not exist.
      def view_name
        return NEW_VIEW if view(NEW_VIEW)

        File.exist?(File.join(path, VIEW)) ? VIEW : KEPT_VIEW
      end

      # The server then joins as a new node, and Galera does not try to restore its last component.
      def put_view_aside
        view = File.join(path, VIEW)
        File.rename(view, File.join(path, KEPT_VIEW)) if File.exist?(view)
      end

      # grastate.dat as a Hash, or nil when there is none.
      def grastate
        text = DataFile.text(path, GRASTATE)
        text.scan(/^(\w+):\s*(\S+)/).to_h
      rescue Errno::ENOENT, Errno::ENOTDIR
        nil
      end

      # What grastate.dat says; uuid nil and seqno -1 for what it does not know.
      def recorded_position
        state = grastate || {}
        position(state['uuid'], state['seqno'])
      end

      def safe_to_bootstrap?
        (grastate || {})['safe_to_bootstrap'] == '1'
      end

      # Lets mariadbd itself accept a new cluster here. Only whoever holds a grant may call it. Data whose grastate.dat
      # is lost, or was recreated by a start that failed, would begin another history, whatever mariadbd recovers:
      # it is told its +uuid+ again, if it has one.
      def allow_bootstrap(uuid = nil)
        if uuid && recorded_position.uuid.nil?
          create_grastate(uuid, -1, File.stat(path))
        else
          change_grastate(/^safe_to_bootstrap:.*$/ => 'safe_to_bootstrap: 1')
        end
      end

      # Gives up the state UUID: the next new cluster here gets another one, over the same data; who joins takes all
      # from the others.
      def forget_history
        change_grastate(/^uuid:.*$/ => "uuid:    #{NULL_UUID}", /^seqno:.*$/ => 'seqno:   -1')
      end

      # Galera then takes the position from the server's arguments, and without one it requests a full state transfer.
      def forget_seqno
        change_grastate(/^seqno:.*$/ => 'seqno:   -1')
      end

      # Data that was in no cluster is that with which the one of +uuid+ began.
      def begin_history(uuid, owner)
        create_grastate(uuid, 0, owner)
      end

      # It is a member like any other: others have gone on from there.
      def settle_history
        change_grastate(/^safe_to_bootstrap:.*$/ => 'safe_to_bootstrap: 0')
        forget_cache
      end

      # What Galera keeps to send to others. It may hold what was sent to nobody else; a member that joins would take
      # that for what it is sent, and fail each time.
      def forget_cache
        Durable.unlink(File.join(path, GCACHE))
      end

      # Data that was in no cluster after all
      def leave_history
        [GRASTATE, GCACHE].each { |name| Durable.unlink(File.join(path, name)) }
      end

      # The position InnoDB recovers to, by a run of mariadbd that ends by itself. No server may run meanwhile.
      # nil when it could not be found; the caller must take that as unknown. +command+: how the server is called. The
      # block gets the position as mariadbd takes it at its start.
      def recover_position(command, runner: Command, options: [])
        result = command.run(last: ["--datadir=#{path}", "--socket=#{RECOVERY_SOCKET}", *RECOVERY_OPTIONS, *options],
                             timeout: RECOVERY_STALL, runner: runner)
        found = RECOVERED.match(result.err) || RECOVERED.match(result.out)
        if result.ok? && found
          yield found[:whole] if block_given?
          return parse_position(found[:whole])
        end

        @recovery_error = first_errors(result)
        Puppet.warning("#{path}: the Galera position could not be recovered: #{recovery_error}")
        nil
      ensure
        FileUtils.rm_f(File.join(path, RECOVERY_SOCKET))
      end

      # +text+: UUID:SEQNO, which a GTID may follow.
      def parse_position(text)
        uuid, seqno = text.split(/[:,]/)
        position(uuid, seqno).tap { |found| found.zero_seqno = seqno.to_i if uuid == NULL_UUID && seqno.to_i >= 0 }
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
        DataFile.text(path, INCARNATION).strip
      rescue Errno::ENOENT, Errno::ENOTDIR
        nil
      end

      def leave_incarnation(id)
        Durable.write(File.join(path, INCARNATION), "#{id}\n", mode: 0o644, owner: File.stat(path))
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

      # nil when there is no such file, or an unfinished one. A server that starts again after a crash keeps its name
      # but for the fourth part, which counts such starts.
      def view(name)
        text = DataFile.text(path, name)
        own = text[/^my_uuid: *(\S+)/, 1]
        return unless own && text.match?(/^member:.*#vwend/m)

        [own, *text.scan(/^member: *(\S+)/).flatten].map { |uuid| uuid.sub(/-\h{4}(?=-\h{12}\z)/, '') }.uniq
      rescue Errno::ENOENT, Errno::ENOTDIR
        nil
      end

      # By pattern, what stands there instead. Where there is no such file, there is no history.
      def change_grastate(changes)
        file = File.join(path, GRASTATE)
        text, owner = DataFile.open(path, GRASTATE) { |io| [io.read, io.stat] }
        changed = changes.reduce(text) { |so_far, (line, other)| so_far.gsub(line, other) }
        Durable.write(file, changed, mode: owner.mode & 0o777, owner: owner) if changed != text
      rescue Errno::ENOENT
        nil
      end

      def create_grastate(uuid, seqno, owner)
        Durable.write(File.join(path, GRASTATE), format(NEW_GRASTATE, uuid, seqno), mode: 0o660, owner: owner)
      end

      def position(uuid, seqno)
        known = uuid.to_s.match?(/\A\h{8}(-\h{4}){3}-\h{12}\z/) && uuid != NULL_UUID
        number = seqno.to_s.match?(/\A-?\d+\z/) ? seqno.to_i : -1
        Position.new(known ? uuid : nil, known ? [number, -1].max : -1)
      end
    end
  end
end
