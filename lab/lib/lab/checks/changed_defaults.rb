# frozen_string_literal: true

module Lab
  # Compares a member's global variables and provider options with those of a plain server of the same package, and
  # the differences with the manual's table.
  class ChangedDefaults
    PAGE = 'docs/defaults.md'
    # The rows below this one must not show in a member at rest.
    TEMPORARY = '| **For a limited time**'
    QUERY = 'SHOW GLOBAL VARIABLES'
    # They hold a position, the member's place in the cluster, or a hash of its MAC address.
    STATE = %w[auto_increment_increment auto_increment_offset gtid_binlog_pos gtid_binlog_state gtid_current_pos
               gtid_slave_pos server_uid].freeze
    # What the server derives from a setting
    DERIVED = {
      'log_bin' => %w[ignore_db_dirs log_bin_basename log_bin_index version],
      'max_binlog_size' => %w[max_relay_log_size],
      'expire_logs_days' => %w[binlog_expire_logs_seconds],
      'innodb_buffer_pool_size' => %w[innodb_adaptive_hash_index_cells innodb_buffer_pool_chunk_size
                                      innodb_buffer_pool_size_auto_min innodb_buffer_pool_size_max],
      'ssl_cert' => %w[have_openssl have_ssl],
      'wsrep_sync_wait' => %w[wsrep_causal_reads],
      'wsrep_node_address' => %w[base_host ist.recv_addr],
      'socket.ssl' => %w[socket.ssl_cipher socket.ssl_compression socket.ssl_reload]
    }.freeze

    def self.of(machine)
      script = File.read(File.join(__dir__, 'plain_server.sh'))
      new(machine.run('mariadb', '--batch', '--skip-column-names', '--execute', QUERY),
          machine.run('sh', '-s', QUERY, input: script))
    end

    # `member`, `plain`: what the two servers answer to QUERY.
    def initialize(member, plain)
      @member = settings(member)
      @plain = settings(plain)
      @documented = table(File.read(File.join(Settings.project_dir, PAGE)))
    end

    def names
      changed = (@member.keys | @plain.keys).reject { |name| @member[name] == @plain[name] }
      changed - STATE - DERIVED.slice(*changed).values.flatten
    end

    # One sentence for each difference that the table lacks, or has with another value.
    def complaints
      names.reject { |name| documented?(name) }.map do |name|
        "#{PAGE} lacks #{name} = #{@member[name].inspect}; a plain server has #{@plain[name].inspect}"
      end
    end

    private

    def documented?(name)
      @documented.key?(name) && [nil, @member[name]].include?(@documented[name])
    end

    # MariaDB 11.8 repeats each provider option as a variable.
    def settings(answer)
      variables = answer.lines(chomp: true).to_h { |line| line.split("\t", 2) }
      options = variables.fetch('wsrep_provider_options').scan(/([\w.]+) = ([^;]*)/).to_h
      variables.reject { |name, _| name.start_with?('wsrep_provider_') }.merge(options)
    end

    # The value of each name; nil where the table describes it in words.
    def table(page)
      rows = page.partition(TEMPORARY).first.scan(/^\| (`.*?) \| (.*?) \|/)
      rows.flat_map { |names, value| names.scan(/`(.*?)`/).flatten.product([value[/\A`([^`]*)`\z/, 1]]) }.to_h
    end
  end
end
