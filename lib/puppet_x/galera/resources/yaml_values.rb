# frozen_string_literal: true

module PuppetX
  module Galera
    # Finds the settings of MariaDB that YAML has converted to a value that the server refuses.
    module YamlValues
      # They take words, and no Boolean.
      WORDS = { 'OFF' => %w[delay_key_write event_scheduler innodb_deadlock_report innodb_encrypt_tables
                            query_cache_type session_track_transaction_info tc_heuristic_recover],
                'NO' => %w[secure_timestamp slave_run_triggers_for_rbr updatable_views_with_limit] }.freeze
      # `true` gives an option without a value, which these do not accept.
      NEED_A_VALUE = { 'query_cache_type' => 'ON', 'secure_timestamp' => 'YES', 'slave_run_triggers_for_rbr' => 'YES',
                       'updatable_views_with_limit' => 'YES' }.freeze

      # The text that was probably written, or nil if the value is fine.
      def self.meant(name, value)
        plain = name.tr('-', '_').delete_prefix('loose_')
        case value
        when false then WORDS.keys.find { |word| WORDS.fetch(word).include?(plain) }
        when true then NEED_A_VALUE[plain]
        when Integer then offset(value) if plain == 'default_time_zone'
        end
      end

      # Ruby's YAML adds the minutes to negative hours, too.
      def self.offset(seconds)
        format('%<hours>+03d:%<minutes>02d', hours: seconds / 3600, minutes: seconds % 3600 / 60)
      end
      private_class_method :offset
    end
  end
end
