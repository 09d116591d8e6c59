# frozen_string_literal: true

module PuppetX
  module Galera
    class Comparison
      # What a Description leaves out, because it differs between servers with the same data. docs/comparing.md has the
      # list for users. For schemas see Catalog, and for rows Table.
      module Exclusions
        # In the schema `mysql`
        TABLES = /\A(?:
          (?:innodb_)?(?:column|index|table)_stats|general_log|slow_log| # each server measures and logs for itself
          wsrep_\w+|gtid_slave_pos\w*|transaction_registry|spider_\w+|   # its own positions and connections
          help_\w+|plugin|                                               # they follow its packages
          password_reuse_check_history|                                  # it has times, and a replay does not write it
          galera_\w+                                                     # this module writes them during a comparison
        )\z/x.freeze

        # Of the tables that Definitions reads: when something was done, and by whom, which only the client's member
        # knows. An event is enabled on one member, and runs there.
        COLUMNS = %w[created modified timestamp grantor status originator last_executed].freeze

        # Each member makes them for itself: the watcher, a state transfer, and the packages.
        ACCOUNTS = "User IN ('galera_probe', 'galera_watch', 'galera_replica', 'mariadb.sys', 'debian-sys-maint') " \
                   "OR User LIKE 'wsrep.sst.%'"

        # A server drops such an event when it finds that it has ended.
        EVENTS = "on_completion = 'DROP' AND (execute_at IS NOT NULL OR ends IS NOT NULL)"

        # Each server chooses its own salt for a password.
        SALTED_PLUGINS = %w[parsec caching_sha2_password].freeze

        # Members give out different numbers; see Backup::Counters. A restore moves tables into the data directory.
        COUNTER = /\\n\) ENGINE=\w+\K AUTO_INCREMENT=\d+/.freeze
        SQL_MODE = 'NO_DIR_IN_CREATE'

        # +fields+: of mysql.global_priv. They have the release that wrote them, and the time of the password's last
        # change, of which only 0 counts: it marks the password as expired.
        def self.account(fields)
          own = ['version_id']
          own << 'password_last_changed' unless fields['password_last_changed'].eql?(0)
          own << 'authentication_string' if SALTED_PLUGINS.include?(fields['plugin'])
          kept = fields.reject { |name, _| own.include?(name) }
          kept.merge('auth_or' => Array(fields['auth_or']).grep(Hash).map { |way| account(way) }).sort_by(&:first)
        end
      end
    end
  end
end
