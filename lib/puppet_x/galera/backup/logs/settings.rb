# frozen_string_literal: true

require 'zlib'
require_relative '../../mariadb/option'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The option file with what archiving needs and the user has not set.
        class Settings
          BASENAME = 'galera-bin'
          HEADER = "# This file is managed by Puppet (galera::backup with binlogs => true).\n[galera]\n"
          # Debian sets it for binary logs that are off.
          PACKAGED = '--expire_logs_days=10'

          # +options+: all that the server reads, as arguments. +current+: the file's content, which is among them.
          # +planned+: the names and values in override_options, which the plan may not have written yet.
          def initialize(options, current, planned, member)
            others = options - [PACKAGED]
            current.scan(/^(\w+) = (.*)$/) do |name, value|
              index = others.index("--#{name}=#{value}")
              others.delete_at(index) if index
            end
            pairs = others.map { |option| option.delete_prefix('--').split('=', 2) } + planned
            @given = pairs.to_h { |pair| setting(*pair) }
            @member = member
          end

          # The user's settings with which nothing can be archived, each with its reason.
          def conflicts
            off = %w[log_bin log_slave_updates wsrep_gtid_mode].select { |name| @given[name]&.match?(Option::OFF) }
            filters = %w[binlog_do_db binlog_ignore_db] & @given.keys
            encrypted = !@given.fetch('encrypt_binlog', 'OFF').match?(Option::OFF)
            domain = @given['gtid_domain_id']
            [*off.map { |name| "#{name} is off" }, *filters.map { |name| "#{name} leaves transactions out" },
             ('encrypt_binlog makes the logs unreadable' if encrypted),
             ('gtid_domain_id must differ from 0 and wsrep_gtid_domain_id' if
               domain && ['0', @given['wsrep_gtid_domain_id']].include?(domain))].compact
          end

          # Empty if the user has set it all.
          def content
            file_with(wanted)
          end

          # The same for what needs no restart. With a binary log, MariaDB refuses functions and triggers that it has
          # accepted without one, lest a replica run them differently. Galera replicates their rows instead.
          def dynamic_content
            @given.fetch('log_bin', BASENAME) == BASENAME ? file_with('log_bin_trust_function_creators' => 'ON') : ''
          end

          private

          def file_with(settings)
            lines = settings.reject { |name, _| @given.key?(name) }.map { |name, value| "#{name} = #{value}\n" }
            lines.empty? ? '' : HEADER + lines.join
          end

          # Writes that are not replicated get a GTID domain of this member's own. The archiver purges logs that it has
          # uploaded, so they need not expire.
          def wanted
            all = { 'log_slave_updates' => 'ON', 'wsrep_gtid_mode' => 'ON',
                    'gtid_domain_id' => 1_000_000 + (Zlib.crc32(@member) % 1_000_000) }
            return all if @given.key?('log_bin')

            expiry = @given.key?('binlog_expire_logs_seconds') ? {} : { 'expire_logs_days' => 0 }
            { 'log_bin' => BASENAME, 'max_binlog_size' => '100M' }.merge(expiry, all)
          end

          def setting(name, value = 'ON')
            option = Option.new(name.to_s)
            [option.stem, option.off? ? 'OFF' : value.to_s]
          end
        end
      end
    end
  end
end
