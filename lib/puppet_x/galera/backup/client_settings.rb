# frozen_string_literal: true

require_relative 'replay_settings'

module PuppetX
  module Galera
    module Backup
      # A member's global settings on which applications depend. A backup records them for a replica.
      module ClientSettings
        # A promoted server takes these from the members, unless it has a value of its own.
        INHERITED = %w[group_concat_max_len innodb_lock_wait_timeout interactive_timeout local_infile lock_wait_timeout
                       log_bin_trust_function_creators max_allowed_packet max_connections max_heap_table_size
                       max_prepared_stmt_count net_read_timeout net_write_timeout sql_mode time_zone tx_isolation
                       wait_timeout].concat(ReplaySettings::DYNAMIC).freeze
        # These need a restart, or depend on others.
        COMPARED = %w[autocommit character_set_server collation_server require_secure_transport
                      skip_name_resolve].freeze
        # A member's self-signed certificate is none that the site could give to a replica.
        QUERY = "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('#{[*INHERITED, *COMPARED].join("', '")}') " \
                "OR (Variable_name = 'ssl_cert' AND Value NOT LIKE '/var/lib/galera-member/tls/self-signed.pem')"
      end
    end
  end
end
