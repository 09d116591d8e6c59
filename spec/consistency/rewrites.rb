# frozen_string_literal: true

# Tables `t` whose values differ after a migration, and whether the writer can rewrite them.
module Rewrites
  TIME = 'ALTER TABLE t ADD at DATETIME(6) NOT NULL DEFAULT NOW(6)'
  PLAIN = 'CREATE TABLE t (id INT PRIMARY KEY, n INT); INSERT t SELECT seq, seq FROM seq_1_to_3000'
  # The writer stores these rows in another order than the others, as after overlapping transactions.
  REORDERED = 'SET wsrep_on = OFF; CREATE TABLE copy SELECT * FROM t; DELETE FROM t; ' \
              'INSERT t SELECT * FROM copy ORDER BY n DESC; DROP TABLE copy; SET wsrep_on = ON'

  def self.keyless(rows)
    "CREATE TABLE t (n INT); INSERT t SELECT seq FROM seq_1_to_#{rows}; #{REORDERED}"
  end

  def self.keyed_by(columns, values)
    "CREATE TABLE t (#{columns}); INSERT t SELECT #{values} FROM seq_1_to_3000"
  end

  ALL = {
    'a unique UUID' => [PLAIN.sub('3000', '25000'), 'ALTER TABLE t ADD u CHAR(36) NOT NULL DEFAULT UUID() UNIQUE',
                        true],
    'a unique key over a changed column' =>
      [PLAIN.sub('n INT', 'n INT UNIQUE').sub('3000', '25000'), "#{TIME}, MODIFY n BIGINT", true],
    'keys in another order' => [keyless(3000), 'ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY', true],
    'more such keys than one transaction takes' =>
      [keyless(25_000), 'ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY', false],
    'values that collide in a unique key' =>
      ["CREATE TABLE t (n INT); INSERT t SELECT seq FROM seq_1_to_3000; #{REORDERED}",
       'ALTER TABLE t ADD k INT AUTO_INCREMENT UNIQUE; ALTER TABLE t ADD PRIMARY KEY (n)', true],
    'other sets of keys' => [keyless(30), 'ALTER TABLE t ADD id CHAR(36) DEFAULT UUID() PRIMARY KEY', false],
    'no primary key' => [keyless(30), TIME, false],
    'a trigger for updates' =>
      ["#{PLAIN}; CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW SET NEW.n = 0", TIME, true],
    'a trigger for deletes' =>
      ["#{PLAIN}; CREATE TABLE log (n INT); CREATE TRIGGER g AFTER DELETE ON t FOR EACH ROW INSERT log VALUES (1)",
       TIME, false],
    'system versioning' => [PLAIN, "#{TIME}; ALTER TABLE t ADD SYSTEM VERSIONING", false],
    'foreign keys that cascade, also to itself' =>
      ['CREATE TABLE t (id INT PRIMARY KEY, n INT, FOREIGN KEY (n) REFERENCES t (id) ON DELETE CASCADE); ' \
       'INSERT t SELECT seq, 1 FROM seq_1_to_3000; CREATE TABLE child (id INT PRIMARY KEY, a INT, b INT, ' \
       'FOREIGN KEY (a) REFERENCES t (id) ON DELETE CASCADE, FOREIGN KEY (b) REFERENCES t (id) ON DELETE SET NULL); ' \
       'INSERT child SELECT id, id, id FROM t', TIME, true],
    'a foreign key to the filled column' =>
      [PLAIN, 'ALTER TABLE t ADD u CHAR(36) DEFAULT UUID() UNIQUE; ' \
              'CREATE TABLE child (id INT PRIMARY KEY, u CHAR(36), ' \
              'FOREIGN KEY (u) REFERENCES t (u) ON DELETE CASCADE); ' \
              'SET foreign_key_checks = 0; INSERT child SELECT id, u FROM t', true],
    'checks, and generated and invisible columns' =>
      ['CREATE TABLE t (id INT PRIMARY KEY, n INT CHECK (n > 0), s INT AS (n + 1) STORED, v INT AS (n + 2) VIRTUAL, ' \
       'h INT INVISIBLE, KEY (v)); INSERT t (id, n, h) SELECT seq, seq, seq FROM seq_1_to_3000',
       "#{TIME}, ADD ms INT AS (MICROSECOND(at)) STORED; SET check_constraint_checks = 0; " \
       'INSERT t (id, n) VALUES (0, 0)', true],
    'odd values' =>
      ["SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'; " \
       'CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, ' \
       "e ENUM('a'), d DATE, f FLOAT, b BLOB, j JSON, p POINT, x TEXT, " \
       'up TIMESTAMP(6) DEFAULT NOW(6) ON UPDATE NOW(6), ' \
       "FULLTEXT (x)); INSERT t (id, e, d, f, b, j, p, x) VALUES (0, 'z', '2026-02-31', 1 / 3, X'00FF0A', '[1]', " \
       "POINT(1, 2), 'some words'), (1, NULL, 0, NULL, '', NULL, NULL, NULL)", TIME, true],
    'a key of several columns' =>
      [keyed_by('a BIGINT UNSIGNED, b DATETIME(6), c BINARY(2), PRIMARY KEY (a, b, c)',
                '18446744073709551615 - seq MOD 3, FROM_UNIXTIME(1 + seq MOD 7 / 3), UNHEX(HEX(seq + 4096))'),
       TIME, true],
    'a text as key' =>
      [keyed_by('k VARCHAR(20) CHARACTER SET latin1 PRIMARY KEY',
                "CONCAT(ELT(1 + seq MOD 3, 'ä', 'B', '''\\\\'), seq)"),
       TIME, true],
    'partitions' => [PLAIN.sub('n INT)', 'n INT) PARTITION BY HASH (id) PARTITIONS 3'), TIME, true],
    'binlog_row_image = MINIMAL' => [PLAIN, "SET GLOBAL binlog_row_image = MINIMAL; #{TIME}", true]
  }.freeze
end
