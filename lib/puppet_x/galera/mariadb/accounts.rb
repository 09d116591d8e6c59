# frozen_string_literal: true

module PuppetX
  module Galera
    # A dump of the schema `mysql` empties its tables on all members but the one that loads it: Galera replicates their
    # DROP and CREATE, and not their rows. native/watch/account_meter.cc has the same check.
    module Accounts
      QUERY = "SELECT COUNT(*) FROM mysql.global_priv WHERE User IN ('root', 'mariadb.sys');\n"

      # Whether even the accounts of every installation are gone. The block runs a query, and returns its output.
      def self.lost?
        yield(QUERY).strip == '0'
      end
    end
  end
end
