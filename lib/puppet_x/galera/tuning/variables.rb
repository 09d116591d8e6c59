# frozen_string_literal: true

module PuppetX
  module Galera
    module Tuning
      # The global variables of the running server. Values travel in hexadecimal, so that any text stays text.
      class Variables
        QUERY = 'SELECT LOWER(VARIABLE_NAME), VARIABLE_TYPE, READ_ONLY, HEX(GLOBAL_VALUE), ' \
                'VARIABLE_SCOPE, GLOBAL_VALUE_ORIGIN ' \
                "FROM information_schema.SYSTEM_VARIABLES WHERE VARIABLE_SCOPE != 'SESSION ONLY';\n"
        # In strict mode a value out of range is an error, and is not truncated. Clients queue behind a statement that
        # waits for a lock, so it gives up soon.
        SESSION = "SET SESSION sql_mode = 'STRICT_ALL_TABLES', lock_wait_timeout = 1;\n"
        NUMBER = /\A-?\d+(?:\.\d+)?(?:e[-+]?\d+)?\z/.freeze
        SWITCHES = { 'TRUE' => 'ON', 'FALSE' => 'OFF' }.freeze
        # Session variables that cannot change what an applier does with a write set. That carries its own sql_mode.
        FOR_CLIENTS = /_timeout\z|_buffer_size\z|_isolation\z|\A(log|net|optimizer|query_cache|session_track|join)_|
                       \A(long_query_time|slow_query_log|min_examined_row_limit|max_user_connections|sql_mode)\z|
                       \A(autocommit|tmp_(memory_)?table_size|max_heap_table_size|thread_pool_priority)\z|
                       \Awsrep_(on|sync_wait|causal_reads|dirty_reads|retry_autocommit)\z/x.freeze

        # +type+, +scope+, +origin+: as in information_schema.SYSTEM_VARIABLES. +value+: text, or nil for NULL.
        Variable = Struct.new(:name, :type, :dynamic, :value, :scope, :origin) do
          # An applier is a session that lasts as long as the server, so SET GLOBAL does not reach it.
          def kept_by_appliers?
            scope == 'SESSION' && !name.match?(FOR_CLIENTS)
          end

          def missed_by_appliers?
            kept_by_appliers? && origin == 'SQL'
          end

          def text?
            type == 'VARCHAR'
          end

          def numeric?
            type.match?(/INT|DOUBLE/)
          end

          # +shown+, a value from mariadbd's help, as SQL writes it. The help lists only the flags that are on.
          def in_sql(shown)
            return SWITCHES.fetch(shown, shown) if type == 'BOOLEAN'
            return shown unless type == 'FLAGSET'

            on = shown.to_s.split(',').map { |flag| flag.delete_suffix('=on') }
            value.scan(/(\w+)=/).flatten.map { |flag| "#{flag}=#{on.include?(flag) ? 'on' : 'off'}" }.join(',')
          end

          def has?(other)
            return value.to_s == other.to_s unless numeric? && [value, other].all?(NUMBER)

            type == 'DOUBLE' ? (value.to_f - other.to_f).abs < 1e-6 : value.to_i == other.to_i
          end
        end

        def initialize(server)
          @server = server
        end

        def all
          @all ||= @server.execute(QUERY).lines.map do |line|
            name, type, read_only, hex, *more = line.chomp.split("\t", -1)
            value = [hex].pack('H*').force_encoding(Encoding::UTF_8) unless hex == 'NULL'
            Variable.new(name, type, read_only == 'NO', value, *more)
          end
        end

        # nil if the server has no such global variable
        def [](name)
          all.find { |variable| variable.name == name }
        end

        # Raises Puppet::Error with the server's error.
        def set(variable, value)
          @all = nil
          @server.execute("#{SESSION}SET GLOBAL `#{variable.name}` = #{literal(variable, value)};\n")
        end

        # By name. The information schema would cut the list off.
        def provider_options
          text = @server.execute("SELECT @@global.wsrep_provider_options;\n")
          text.split(';').map { |option| option.split('=', 2).map(&:strip) }.select { |pair| pair.size == 2 }.to_h
        end

        # Of the plugins that INSTALL PLUGIN has added
        def plugin_libraries
          @server.execute("SELECT DISTINCT dl FROM mysql.plugin;\n").lines(chomp: true)
        end

        private

        def literal(variable, value)
          return 'NULL' if value.nil?

          variable.numeric? && value.match?(NUMBER) ? value : "CONVERT(X'#{value.unpack1('H*')}' USING utf8mb4)"
        end
      end
    end
  end
end
