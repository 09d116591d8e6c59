# frozen_string_literal: true

require 'etc'

module PuppetX
  module Galera
    module Doctor
      # What a bug report needs of a member. Only the values named here leave it: others can hold passwords or SQL.
      module Facts
        VARIABLES = %w[version version_comment version_compile_machine binlog_format character_set_server
                       event_scheduler innodb_buffer_pool_size innodb_doublewrite innodb_flush_log_at_trx_commit
                       innodb_flush_method innodb_log_file_size log_bin log_slave_updates lower_case_table_names
                       max_connections read_only sql_mode sync_binlog wsrep_desync wsrep_gtid_mode wsrep_mode wsrep_on
                       wsrep_osu_method wsrep_slave_threads wsrep_sst_method wsrep_sync_wait
                       innodb_data_file_buffering innodb_data_file_write_through].freeze
        STATUS = %w[uptime threads_connected wsrep_cluster_conf_id wsrep_cluster_size wsrep_cluster_weight
                    wsrep_flow_control_paused wsrep_last_committed wsrep_local_bf_aborts wsrep_local_cached_downto
                    wsrep_local_cert_failures wsrep_provider_version max_used_connections].freeze
        PROVIDER = %w[evs.inactive_timeout evs.suspect_timeout gcache.recover gcache.size gcs.fc_limit gmcast.segment
                      pc.ignore_quorum pc.ignore_sb pc.recovery pc.weight socket.ssl].freeze
        QUERY = "SET sql_select_limit = 1000000; SHOW GLOBAL VARIABLES; SHOW GLOBAL STATUS;\n"

        def self.of(server)
          values = pairs(server.execute(QUERY).lines(chomp: true), "\t")
          provider = pairs(values['wsrep_provider_options'].to_s.split('; '), ' = ')
          values.slice(*VARIABLES, *STATUS).merge(provider.slice(*PROVIDER), host)
        end

        def self.host
          { 'kernel' => Etc.uname[:release], 'ruby' => RUBY_VERSION, 'puppet' => Puppet.version }
        end

        def self.pairs(texts, separator)
          texts.to_h do |text|
            name, _, value = text.partition(separator)
            [name.downcase, value]
          end
        end
        private_class_method :pairs
      end
    end
  end
end
