# frozen_string_literal: true

require 'digest'
require 'securerandom'
require_relative '../system/command'
require_relative '../system/owned_file'

module PuppetX
  module Galera
    # The account by which a donor's mariadb-backup reads its own server for a state transfer: on each member the
    # same, for connections on the node itself only, with no more privileges than that needs.
    class SstAccount
      NAME = /\A[A-Za-z0-9_]{1,64}\z/.freeze
      SECRET_LENGTH = 40
      # With the last two, files/run-backup makes a donor pause.
      PRIVILEGES = ['RELOAD', 'PROCESS', 'LOCK TABLES', 'BINLOG MONITOR', 'SUPER', 'CONNECTION ADMIN'].freeze
      # 1 if the server validates passwords and therefore refuses hashes. The other members apply them all the same, so
      # the statement must not be tried there.
      NO_HASHES = 'SELECT @@strict_password_validation AND EXISTS (SELECT 1 FROM information_schema.PLUGINS ' \
                  "WHERE PLUGIN_TYPE = 'PASSWORD VALIDATION' AND PLUGIN_STATUS = 'ACTIVE');\n"

      attr_reader :name

      # +grants+: the output of SHOW GRANTS.
      def self.missing_privileges(grants)
        granted = grants.scan(/^GRANT (.*?) ON \*\.\* /).join(', ').split(', ')
        granted.include?('ALL PRIVILEGES') ? [] : PRIVILEGES - granted
      end

      def initialize(name)
        raise ArgumentError, "invalid account name: #{name.inspect}" unless NAME.match?(name)

        @name = name
      end

      # Makes the account with a new secret. Returns what mariadb-backup needs of it: `name:secret`. What the cluster
      # replicates, and its members may log, is the secret's hash.
      def create(server)
        secret = SecureRandom.alphanumeric(SECRET_LENGTH)
        identify = "CREATE OR REPLACE USER #{quoted} IDENTIFIED BY PASSWORD '#{hash(secret)}' PASSWORD EXPIRE NEVER;"
        identify = with_hashes_allowed(identify) if server.execute(NO_HASHES).to_s.strip == '1'
        server.execute("#{identify}\n#{grant}")
        "#{name}:#{secret}"
      end

      # Whether the account exists, and lacks a privilege that a transfer needs
      def outdated?(server)
        exist?(server) && SstAccount.missing_privileges(server.execute("SHOW GRANTS FOR #{quoted};\n")).any?
      end

      def update(server)
        server.execute("ALTER USER #{quoted} PASSWORD EXPIRE NEVER;\n#{grant}")
      end

      def drop(server)
        server.execute("DROP USER IF EXISTS #{quoted};\n")
      end

      def exist?(server)
        found = server.execute("SELECT User FROM mysql.global_priv WHERE User = '#{name}' AND Host = 'localhost';\n")
        found.strip == name
      end

      private

      # The server runs the block as one statement, to its end even if we are killed. A password in plain text would
      # pass the validation, but every member would keep it in galera.cache.
      def with_hashes_allowed(statement)
        <<~SQL.chomp
          DELIMITER //
          BEGIN NOT ATOMIC
            DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN SET GLOBAL strict_password_validation = ON; RESIGNAL; END;
            SET GLOBAL strict_password_validation = OFF;
            #{statement}
            SET GLOBAL strict_password_validation = ON;
          END //
          DELIMITER ;
        SQL
      end

      def grant
        "GRANT #{PRIVILEGES.join(', ')} ON *.* TO #{quoted};\n"
      end

      def quoted
        "'#{name}'@'localhost'"
      end

      # As mysql_native_password keeps it.
      def hash(secret)
        "*#{Digest::SHA1.hexdigest(Digest::SHA1.digest(secret)).upcase}"
      end
    end

    # The file in which the scripts of state transfers find the account: they read it again for each transfer, so that
    # another account needs neither a restart nor a statement of SQL.
    class SstSecretFile
      LINE = /^wsrep_sst_auth\s*=\s*(\w+):(\S+)$/.freeze

      def initialize(path, user)
        @path = path
        @file = OwnedFile.new(path, user, 0o600)
      end

      # The name of the account in it; nil when it must be rewritten.
      def account
        entry.first if @file.right?
      end

      # [name, secret], or nothing.
      def entry
        File.read(@path, encoding: Encoding::UTF_8).scrub('?').match(LINE).to_a.drop(1)
      rescue Errno::ENOENT
        []
      end

      def write(auth)
        @file.write(<<~CONFIG)
          # This file is managed by Puppet: galera::host, the account of state transfers.
          [sst]
          wsrep_sst_auth = #{auth}
        CONFIG
      end
    end
  end
end
