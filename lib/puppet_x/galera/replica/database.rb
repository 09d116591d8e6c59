# frozen_string_literal: true

require 'fileutils'
require 'securerandom'
require_relative '../mariadb/unit'
require_relative '../mariadb/server'
require_relative '../mariadb/session'
require_relative '../mariadb/sql'
require_relative '../member/workspace'
require_relative '../system/duration'
require_relative 'option_files'

module PuppetX
  module Galera
    module Replica
      # The replica's MariaDB: the package's own service. Root's password comes from the first site and can change with
      # any transaction, so the server creates an account for the replica at each start.
      class Database
        USER = 'galera_replica'

        attr_reader :option_files, :files

        # +directory+: of the replica's state.
        def initialize(config, directory)
          @config = config
          @directory = directory
          @option_files = OptionFiles.new(config, directory)
          @files = AccountFiles.new(config.user)
        end

        def server
          @server ||= Server.new(@config.service).tap(&:options)
        rescue Server::Unreadable => e
          raise AdvisedError, e.message
        end

        def datadir
          server.datadir
        end

        def workspace
          Restore::Workspace.new(datadir)
        end

        # Returns whether a running server needs a restart.
        def configure(following:)
          FileUtils.mkdir_p(@directory, mode: 0o700)
          changed = option_files.write_own(server, listen: following)
          @server = nil
          files.make_directory(datadir) unless File.directory?(datadir)
          following && (option_files.write_following(datadir) || changed)
        end

        # Differs after each start, which creates the socket.
        def start_id
          File.stat(server.socket).mtime.to_r.to_s
        rescue Errno::ENOENT
          nil
        end

        def start
          systemctl('start')
        end

        def enable
          systemctl('enable')
        end

        def stop
          systemctl('stop')
        end

        def restart
          systemctl('restart')
        end

        def failed?
          Unit.new(@config.service).control('is-failed').ok?
        end

        def answers?
          result = ping
          result.ok? || Client.denied?(result)
        end

        # Its statements are not logged. A replicated statement may have dropped the account, which a restart brings
        # back.
        def session
          restart if Client.denied?(ping)
          Session.new(nil, socket: server.socket, login: login, raw: false, timeout: nil).until_closed do |session|
            session.query('SET sql_log_bin = 0')
            yield session
          end
        end

        def pid(session)
          files.read(File.expand_path(session.query('SELECT @@pid_file').join, datadir)).to_i
        end

        def prepare_login(directory)
          Durable.write(password_file, SecureRandom.hex(20), mode: 0o600) unless File.exist?(password_file)
          hash = Sql.password_hash(login.password.to_s)
          path = File.join(directory, OptionFiles::LOGIN_FILE)
          files.open(path, File::WRONLY | File::CREAT) { |file| file.write(<<~SQL) }
            SET sql_log_bin = 0;
            CREATE OR REPLACE USER #{USER}@localhost IDENTIFIED BY PASSWORD #{hash} PASSWORD EXPIRE NEVER;
            GRANT ALL ON *.* TO #{USER}@localhost WITH GRANT OPTION;
          SQL
        end

        def remove_files(pattern)
          paths = Dir.glob(pattern, base: datadir).map { |name| File.join(datadir, name) }
          files.remove(*paths) if paths.any?
        end

        private

        def ping
          Command.run(*Client.command(server.socket, user: USER), '--execute=DO 0',
                      timeout: Client::TIMEOUT, env: login.environment)
        end

        def password_file
          File.join(@directory, 'password')
        end

        def login
          Client::Login.new(user: USER, password: (File.read(password_file) if File.exist?(password_file)), options: [])
        end

        def systemctl(verb)
          result = Unit.new(@config.service).control(verb, timeout: Duration::LONGEST)
          return if result.ok?

          raise AdvisedError.new("cannot #{verb} the database server", "see 'journalctl -u #{@config.service}'")
        end
      end
    end
  end
end
