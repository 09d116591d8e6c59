# frozen_string_literal: true

# Migrations of the table %<t>s, and whether the members must compare its rows afterwards.
module SchemaChanges
  KEYED = 'CREATE TABLE %<t>s (id INT AUTO_INCREMENT PRIMARY KEY, n INT)'
  KEYLESS = 'CREATE TABLE %<t>s (id INT, n INT)'
  FILL = 'INSERT INTO %<t>s (id, n) SELECT seq, seq MOD 5 FROM seq_1_to_20'

  # By the name of the table: how it begins, and the migration
  RISKY = {
    'uuid' => [KEYED, 'ALTER TABLE %<t>s ADD u CHAR(36) DEFAULT UUID()'],
    'random' => [KEYED, 'ALTER TABLE %<t>s ADD r DOUBLE DEFAULT (1 + RAND())'],
    'microseconds' => [KEYED, 'ALTER TABLE %<t>s ADD at DATETIME(6) DEFAULT NOW(6)'],
    'default_dropped' => [KEYED, 'ALTER TABLE %<t>s ADD u CHAR(36) DEFAULT UUID(); ' \
                                 'ALTER TABLE %<t>s ALTER u DROP DEFAULT'],
    'time_default_dropped' => [KEYED, 'ALTER TABLE %<t>s ADD at DATETIME(6) DEFAULT NOW(6); ' \
                                      'ALTER TABLE %<t>s ALTER at DROP DEFAULT'],
    'number_default_dropped' => [KEYED, 'ALTER TABLE %<t>s ADD us BIGINT DEFAULT (MICROSECOND(NOW(6))); ' \
                                        'ALTER TABLE %<t>s ALTER us SET DEFAULT 0'],
    'added_again' => ['CREATE TABLE %<t>s (id INT PRIMARY KEY, n INT, u CHAR(36) DEFAULT UUID())',
                      'ALTER TABLE %<t>s DROP u; ALTER TABLE %<t>s ADD u CHAR(36) DEFAULT UUID()'],
    'zone_converted' => ['CREATE TABLE %<t>s (id INT PRIMARY KEY, n INT, at TIMESTAMP NULL DEFAULT NOW())',
                         "SET time_zone = '+05:00'; ALTER TABLE %<t>s MODIFY at DATETIME; SET time_zone = SYSTEM"],
    'zone_added' => [KEYED, "SET time_zone = '+05:00'; ALTER TABLE %<t>s ADD at DATETIME DEFAULT CURRENT_TIMESTAMP; " \
                            'SET time_zone = SYSTEM'],
    'converted' => ["#{KEYED} ENGINE = MyISAM", 'ALTER TABLE %<t>s ENGINE = InnoDB'],
    "o`dd ß'; -" => [KEYED, 'ALTER TABLE %<t>s ADD u CHAR(36) DEFAULT UUID()'],
    'new_and_altered' => [nil, "#{KEYED}; #{FILL}; ALTER TABLE %<t>s ADD u CHAR(36) DEFAULT UUID()"],
    'partitions_by_select' => [nil, 'CREATE TABLE %<t>s (id INT PRIMARY KEY) PARTITION BY HASH (id) PARTITIONS 2 ' \
                                    'SELECT id FROM uuid']
  }.freeze

  HARMLESS = {
    # The rows of these two came from one client, so they are in the same order on all members.
    'added_key' => [KEYLESS, 'ALTER TABLE %<t>s ADD k INT AUTO_INCREMENT PRIMARY KEY'],
    'duplicates_removed' => [KEYLESS, 'ALTER IGNORE TABLE %<t>s ADD UNIQUE (n)'],
    'new_tenant' => [nil, "#{KEYED}; #{FILL}; ALTER TABLE %<t>s ADD active BOOL NOT NULL DEFAULT 1"],
    'large_constant' => ["#{KEYED} SELECT 100 + seq AS id FROM seq_1_to_3000",
                         'ALTER TABLE %<t>s ADD c INT NOT NULL DEFAULT 1; ALTER TABLE %<t>s ALTER c DROP DEFAULT'],
    'large_optimized' => ["#{KEYED} SELECT 100 + seq AS id FROM seq_1_to_3000", 'OPTIMIZE TABLE %<t>s'],
    'null_column' => [KEYED, 'ALTER TABLE %<t>s ADD c INT'],
    'constant' => [KEYED, "ALTER TABLE %<t>s ADD c CHAR(9) NOT NULL DEFAULT 'a (b) @c'"],
    'constant_dropped' => [KEYED,
                           'ALTER TABLE %<t>s ADD c INT NOT NULL DEFAULT 1; ALTER TABLE %<t>s ALTER c DROP DEFAULT'],
    'seconds' => [KEYED, 'ALTER TABLE %<t>s ADD at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP'],
    'index' => [KEYED, 'CREATE INDEX i ON %<t>s (n)'],
    'wider_key' => [KEYED, 'ALTER TABLE %<t>s MODIFY id BIGINT AUTO_INCREMENT'],
    'dropped_column' => [KEYED, 'ALTER TABLE %<t>s DROP n'],
    'optimized' => [KEYLESS, 'OPTIMIZE TABLE %<t>s'],
    'emptied' => [KEYLESS, 'DELETE FROM %<t>s; ALTER TABLE %<t>s ADD k INT AUTO_INCREMENT PRIMARY KEY'],
    'rotated' => [KEYED, 'CREATE TABLE fresh LIKE %<t>s; RENAME TABLE %<t>s TO rotated_1, fresh TO %<t>s'],
    'loaded_from_dump' => [nil, "#{KEYED}; ALTER TABLE %<t>s DISABLE KEYS; #{FILL}; ALTER TABLE %<t>s ENABLE KEYS"],
    'view' => [nil, 'CREATE VIEW %<t>s AS SELECT UUID()']
  }.freeze

  ALL = RISKY.merge(HARMLESS).freeze

  def self.sql(statements, table)
    format(statements, t: "`#{table.gsub('`', '``')}`")
  end

  def self.beginnings
    ALL.filter_map { |table, (create, _)| sql("#{create}; #{FILL}", table) if create }.join('; ')
  end

  def self.migrations
    ALL.map { |table, (_, migration)| sql(migration, table) }.join('; ')
  end
end
