# frozen_string_literal: true

require 'etc'
require 'fileutils'
require 'securerandom'
require_relative '../system/data_file'
require_relative '../system/account_files'
require_relative '../system/account'
require_relative '../system/command'
require_relative '../mariadb/datadir'
require_relative '../system/durable'
require_relative '../system/pipeline'
require_relative 'beginning'
require_relative 'data_settings'
require_relative 'dump'
require_relative '../mariadb/private_server'
require_relative '../system/disk'

module PuppetX
  module Galera
    module Snapshot
      # Puts a verified snapshot into a data directory without user data, all or nothing as far as anybody can see.
      #
      # Before the first change a marker is written to the member's state directory and a token of it into the data
      # directory; after the last, both are replaced by the mark of the installed snapshot. An installation that was
      # interrupted is started over on an empty directory, and only then is anything ever deleted: when both markers
      # agree, and no mariadbd has been in a cluster with that directory (grastate.dat is not there).
      class Installation
        BEGUN = 'galera-snapshot-begun'
        STAGING = '.galera-snapshot'
        INSTALL_TIMEOUT = Command::Stall.new(300).freeze
        UNTAR = %w[tar --extract --no-same-owner --file=-].freeze
        BACKUP_INFO = %w[xtrabackup_checkpoints mariadb_backup_checkpoints].freeze
        # Written by the first server that runs on a directory, and not while it is made.
        USED = 'multi-master.info'
        # Made by the file system and the package; not to be deleted.
        NOT_OURS = /\A(lost\+found|debian-.*\.flag)\z/.freeze
        # What mariabackup leaves beside the database's files, and the identity of the cluster the copy was taken of.
        NOT_DATA = /\A(xtrabackup_|mariadb_backup_|backup-my\.cnf|grastate|gvwstate|galera\.cache|donor_)/.freeze

        # +settings+:: arguments of mariadbd beyond the machine's configuration, with which data is made
        def initialize(datadir:, state:, user:, timeout:, settings: [])
          @datadir = datadir
          @state = state
          @user = user
          @files = AccountFiles.new(user)
          @timeout = timeout
          @stall = Command::Stall.new(timeout)
          @settings = settings
        end

        # An installation began here and did not end.
        def interrupted?
          begun = @state.installing
          !begun.nil? && begun['datadir'] == @datadir.path
        end

        # The snapshot that was installed here by us, as a checksum, or nil.
        def installed
          sha256 = (@state.snapshot || {})['sha256']
          sha256 if sha256 && (@datadir.user_data? || @datadir.witness?(sha256))
        end

        # Somebody's data, or the identity of a cluster, is in the data directory and it is not an installation of ours.
        def occupied?
          @datadir.user_data? || !@datadir.recorded_position.uuid.nil? || !@state.swapping.nil?
        end

        # +schema+: the one that a dump is loaded into; nil where it names one itself.
        def install(path, format, about, schema: nil)
          redo_needed = interrupted?
          check_ours if redo_needed
          begin_installation(about)
          make_empty if redo_needed || !@datadir.initialised? || made_otherwise?
          contents = format.sql? ? load_sql(path, format, schema) : restore_backup(path, format)
          finish(about, contents)
        end

        # Whether all that is in the directory came from an installation that did not end.
        def removable?
          check_ours
          true
        rescue Puppet::Error => e
          Puppet.warning(e.message)
          false
        end

        # Leaves a directory as the package makes it, on which a cluster can begin. One without the marker was recreated
        # by somebody.
        def remove
          if File.exist?(begun_file)
            # Where the package has gone since, the next one makes the directory.
            gone = Command.run('mariadb-install-db', '--help').status == Command::NOT_FOUND
            gone ? clear(keep: [BEGUN]) : make_empty
          end
          Durable.unlink(begun_file)
          @state.installing = nil
        end

        private

        def begin_installation(about)
          token = SecureRandom.hex(16)
          Dir.mkdir(@datadir.path, 0o755) unless @datadir.exist?
          previous = interrupted? ? @state.installing['token'] : token
          @state.installing = about.merge('datadir' => @datadir.path, 'token' => previous)
          @datadir.leave_history
          Durable.write(begun_file, "#{previous}\n", owner: owner)
        end

        # Deleting is allowed only where the markers prove that all there is came from us.
        def check_ours
          mark = File.exist?(begun_file) ? DataFile.text(@datadir.path, BEGUN).strip : nil
          return if mark == @state.installing['token'] && !@datadir.grastate?
          return if mark.nil? && !occupied?

          raise Puppet::Error, "an installation of a snapshot into #{@datadir.path} was interrupted, and something " \
                               'else has changed the directory since; nothing was deleted. Check its contents, then ' \
                               "remove #{File.join(@state.path, 'installing')} to keep it, or empty the directory"
        end

        # The package has made the directory before it was known how it is to be. Where a server has run since, there
        # may be accounts: they stay as long as a server starts on them.
        def made_otherwise?
          return false unless DataSettings.lasting?(@settings)

          !File.exist?(File.join(@datadir.path, USED)) || refused?
        end

        def refused?
          PrivateServer.run(@datadir.path, user: @user, stop_timeout: @timeout, options: options) { false }
        rescue Puppet::Error => e
          raise unless DataSettings.refused?(e.message)

          Puppet.notice("#{@datadir.path} has no user data and was initialised with different settings: recreating it")
          true
        end

        def options
          @settings + PrivateServer::WITHOUT_GALERA
        end

        def make_empty
          clear(keep: [BEGUN])
          FileUtils.chown(@user, @user, @datadir.path)
          command = @files.command('mariadb-install-db', '--rpm', '--cross-bootstrap', "--user=#{@user}",
                                   '--disable-log-bin', '--skip-test-db', "--datadir=#{@datadir.path}", *@settings)
          result = Command.run(*command, timeout: INSTALL_TIMEOUT, env: { 'TMPDIR' => '' })
          return if result.ok?

          raise Puppet::Error, "mariadb-install-db failed on #{@datadir.path}: #{result.complaint}"
        end

        def clear(keep:)
          names = (Dir.children(@datadir.path) - keep).grep_v(NOT_OURS)
          AccountFiles.of(@datadir.path).remove(*names.map { |name| File.join(@datadir.path, name) })
        end

        def load_sql(path, format, schema)
          PrivateServer.run(@datadir.path, user: @user, stop_timeout: @timeout, options: options) do |socket, pid|
            stall = Command::Stall.new(@timeout, Array(pid))
            Dump.new(path, format.decompress, schema: schema).load(socket, timeout: stall)
          end
        end

        # The files are the snapshot.
        def restore_backup(path, format)
          staging = File.join(@datadir.path, STAGING)
          @files.remove_directory(staging)
          @files.make_directory(staging)
          unpack(path, format, staging)
          root = backup_root(staging)
          prepare(root)
          move_up(root)
          'files'
        end

        # An archive is unpacked by the database's account: nothing in it can reach beyond what is the database's.
        def unpack(path, format, staging)
          if format.content == :tree
            pack = ['tar', '--create', '--file=-', "--directory=#{path}", '.']
            return Pipeline.new([pack, @files.command(*UNTAR, "--directory=#{staging}")]).run(timeout: @stall)
          end

          unpacker = format.content == :tar ? UNTAR : ['mbstream', '-x']
          command = [*Account.command_as(@user), *unpacker, format.content == :tar ? "--directory=#{staging}" : '-C']
          command << staging if format.content == :xbstream
          Pipeline.new([format.decompress, command].compact, input: path).run(timeout: @stall)
        end

        # Archives are made of the directory's content or of the directory itself.
        def backup_root(staging)
          entries = Dir.children(staging).map { |name| File.join(staging, name) }
          candidates = [staging, *(entries.size == 1 ? entries : [])]
          found = candidates.find { |root| BACKUP_INFO.any? { |name| File.file?(File.join(root, name)) } }
          return found if found

          raise Puppet::Error, "the snapshot is not a mariabackup copy: it has no #{BACKUP_INFO.first} (found " \
                               "#{Dir.children(staging).sort.first(3).join(', ')})"
        end

        def prepare(root)
          info = BACKUP_INFO.map { |name| File.join(root, name) }.find { |path| File.file?(path) }
          return if @files.read(info).match?(/^backup_type\s*=\s*(log-applied|full-prepared)/)

          result = Command.run(*Account.command_as(@user), 'mariadb-backup', '--prepare', "--target-dir=#{root}",
                               timeout: @stall)
          return if result.ok?

          raise Puppet::Error, "mariadb-backup --prepare failed: #{result.err.lines.last(3).join.strip}"
        end

        def move_up(root)
          clear(keep: [BEGUN, STAGING])
          names = Dir.children(root).grep_v(NOT_DATA)
          @files.perform { names.each { |name| File.rename(File.join(root, name), File.join(@datadir.path, name)) } }
          @files.remove(File.join(@datadir.path, STAGING))
        end

        def finish(about, contents)
          Disk.sync(@datadir.path)

          @datadir.leave_witness(about['sha256'], owner)
          beginning = Beginning.new(datadir: @datadir, state: @state)
          @state.snapshot = about.merge('beginning' => beginning.remembered(about['sha256'], contents))
          @state.installing = nil
          Durable.unlink(begun_file)
        end

        def begun_file
          File.join(@datadir.path, BEGUN)
        end

        def owner
          Etc.getpwnam(@user)
        end
      end
    end
  end
end
