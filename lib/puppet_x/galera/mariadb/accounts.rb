# frozen_string_literal: true

module PuppetX
  module Galera
    # A dump of the schema `mysql` empties its tables on all members but the one that loads it: Galera replicates their
    # DROP and CREATE, and not their rows. native/watch/sql/account_meter.cc has the same check.
    module Accounts
      QUERY = "SELECT COUNT(*) FROM mysql.global_priv WHERE User IN ('root', 'mariadb.sys');\n"
      # Aria's first page, which holds no rows
      EMPTY_FILE_BYTES = 8192

      # Whether even the accounts of every installation are gone. The block runs a query, and returns its output.
      def self.lost?
        yield(QUERY).strip == '0'
      end

      # For a server that cannot be asked. It is only a hint, because new rows may not have reached the file yet.
      def self.empty_file?(datadir)
        File.size?(File.join(datadir, 'mysql/global_priv.MAD')) == EMPTY_FILE_BYTES
      end
    end
  end
end
