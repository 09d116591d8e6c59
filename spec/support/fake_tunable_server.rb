# frozen_string_literal: true

require 'puppet_x/galera/mariadb/server'

# A fake of mariadbd for galera_settings: its help, computed from real option files, and its global variables. Formats
# and messages are those of MariaDB 10.11 and 11.8. The lab's scenario `settings` uses the real server.
class FakeTunableServer
  # By name: type, whether it is dynamic, default
  VARIABLES = {
    'back_log' => ['INT', false, '80'], 'init_connect' => ['VARCHAR', true, ''],
    'innodb_buffer_pool_size' => ['BIGINT', true, '100'], 'innodb_buffer_pool_size_max' => ['BIGINT', false, '200'],
    'max_connections' => ['INT', true, '151'], 'open_files_limit' => ['INT', false, '1000'],
    'optimizer_switch' => ['FLAGSET', true, 'index_merge=on,mrr=off'], 'server_id' => ['INT', true, '1'],
    'slow_query_log' => ['BOOLEAN', true, 'OFF'], 'slow_query_log_file' => ['VARCHAR', true, 'slow.log'],
    'div_precision_increment' => ['INT', true, '4'],
    'wait_timeout' => ['INT', true, '28800'], 'wsrep_provider_options' => ['VARCHAR', true, 'gcs.fc_limit = 16; ']
  }.freeze
  OF_SESSIONS = %w[div_precision_increment optimizer_switch slow_query_log wait_timeout].freeze
  WITHOUT_VALUE = %w[replicate_do_db].freeze
  CONNECTIONS = 5
  GROUPS = %w[mysqld galera mariadb-10.11].freeze

  # +values+: of the running server. +reactions+: by variable, an error number for SET, or the value that it takes.
  attr_reader :values, :statements, :reactions, :first_files, :modes
  attr_accessor :state

  def initialize(first_file)
    @first_files = [first_file]
    @values = VARIABLES.transform_values(&:last)
    @statements = []
    @reactions = {}
    @modes = {}
    @state = 'Synced'
  end

  # ---- as a Server

  def command
    self
  end

  def datadir
    '/nonexistent'
  end

  def status
    fields = full? ? { sql: 'refused', reason: 'ERROR 1040' } : { cluster_status: 'Primary', local_state: state }
    PuppetX::Galera::Server::Status.new(**fields)
  end

  def execute(sql)
    connect.answer(sql)
  end

  # ---- as a Session

  def connect
    full? ? raise(Puppet::Error, status.reason) : self
  end

  def close; end

  def query(sql)
    answer(sql).lines(chomp: true).map { |line| line.split("\t", -1) }
  end

  def answer(sql)
    case sql
    when /SYSTEM_VARIABLES/ then VARIABLES.keys.map { |name| row_of(name) }.join("\n")
    when /SELECT @@global\.(\w+)/ then values[Regexp.last_match(1)]
    when /SET GLOBAL `(\w+)` = (?:(\d+)|CONVERT\(X'(\h*)' USING utf8mb4\));\n/ then set(*Regexp.last_match.captures)
    when /mysql\.plugin/ then ''
    else raise "the fake does not know #{sql}"
    end
  end

  # ---- as a ServerCommand

  def arguments
    []
  end

  def group_id
    Process.gid
  end

  def run(defaults_file, **)
    shown = VARIABLES.transform_values(&:last).merge('optimizer_switch' => 'index_merge', 'slow_query_log' => 'FALSE')
    errors = lines(defaults_file.delete_prefix('--defaults-file=')).filter_map { |line| take(line, shown) }
    PuppetX::Galera::Command::Result.new(status: errors.empty? ? 0 : 7, out: help(shown), timed_out: false,
                                         err: errors.map { |text| "2026-01-01 0 [ERROR] mariadbd: #{text}\n" }.join)
  end

  private

  def row_of(name)
    type, dynamic, default = VARIABLES.fetch(name)
    [name, type, dynamic ? 'NO' : 'YES', values[name].unpack1('H*'), OF_SESSIONS.include?(name) ? 'SESSION' : 'GLOBAL',
     values[name] == default ? 'COMPILE-TIME' : 'SQL'].join("\t")
  end

  def full?
    values['max_connections'].to_i < CONNECTIONS
  end

  def set(name, number, hex)
    value = number || [hex].pack('H*').force_encoding(Encoding::UTF_8)
    statements << [name, value]
    reaction = reactions[name] unless value == VARIABLES[name].last
    return "failed with\t#{reaction}" if reaction.is_a?(Integer)

    values[name] = reaction || value
  end

  def lines(file)
    return [] unless File.exist?(file)

    modes[File.read(file)] = File.stat(file).mode & 0o777
    group = nil
    File.readlines(file, chomp: true, encoding: 'UTF-8').flat_map do |line|
      next lines(line.split.last) if line.start_with?('!include ')

      group = line[/\A\[(.*)\]/, 1] || group
      line.match?(/\A\w/) && GROUPS.include?(group) ? [line] : []
    end
  end

  # Returns an error, or nil.
  def take(line, shown)
    said, value = line.split(' = ', 2)
    plain = said.tr('-', '_').delete_prefix('loose_')
    name = [*VARIABLES.keys, *WITHOUT_VALUE].find { |known| known.start_with?(plain) }
    return "unknown variable '#{said}=#{value}'" unless name
    return "Error while setting value '#{value}' to '#{name}'" if VARIABLES.dig(name, 0) == 'INT' && value !~ /\A\d+\z/

    shown[name] = value&.gsub('\n', "\n") || 'TRUE' if shown.key?(name)
    nil
  end

  def help(shown)
    <<~TEXT
      The following groups are read: #{GROUPS.join(' ')}
      #{(shown.keys + WITHOUT_VALUE).map { |name| "  --#{name.tr('_', '-')}=name" }.join("\n")}

      #{'-' * 40} -------------
      #{shown.map { |name, value| "#{name.tr('_', '-').ljust(40)} #{value}" }.join("\n")}

      To see what variables a running server is using, type
    TEXT
  end
end
