# frozen_string_literal: true

module Sweep
  # The tables before each case. Clients write to `t`, and to `ledger`, which no DDL touches.
  SCHEMA = <<~SQL
    CREATE TABLE ledger (id INT PRIMARY KEY);
    CREATE TABLE parent (id INT PRIMARY KEY);
    INSERT INTO parent VALUES (1);
    CREATE TABLE t (id INT PRIMARY KEY, n INT, parent INT DEFAULT 1, note CHAR(32), at TIMESTAMP NULL, spare INT,
                    token CHAR(36) DEFAULT UUID(), KEY spare (spare));
    INSERT INTO t (id, n, note, at) SELECT seq, seq, MD5(seq), '2026-01-01 12:00' FROM seq_1_to_2000;
    CREATE TABLE keyless (n INT);
    INSERT INTO keyless SELECT seq FROM seq_1_to_50;
    CREATE TABLE other LIKE ledger;
    INSERT INTO other VALUES (1), (2);
    CREATE VIEW prices AS SELECT n FROM t
  SQL

  # A kind that adds the column `c` as a number has clients write to it.
  KINDS = {
    'null column' => 'ALTER TABLE t ADD c INT',
    'constant default' => 'ALTER TABLE t ADD c INT NOT NULL DEFAULT 7',
    'first column' => 'ALTER TABLE t ADD c INT FIRST',
    'milliseconds' => 'ALTER TABLE t ADD created DATETIME(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3)',
    'UUID' => 'ALTER TABLE t ADD u CHAR(36) DEFAULT UUID()',
    'unique UUID' => 'ALTER TABLE t ADD u CHAR(36) NOT NULL DEFAULT UUID() UNIQUE',
    'RAND' => 'ALTER TABLE t ADD r DOUBLE DEFAULT (RAND())',
    'default dropped' =>
      'ALTER TABLE t ADD created DATETIME(6) DEFAULT NOW(6); ALTER TABLE t ALTER created DROP DEFAULT',
    'UUID added again' => 'ALTER TABLE t DROP token; ALTER TABLE t ADD token CHAR(36) DEFAULT UUID()',
    'time zone' => "SET time_zone = '+05:00'; ALTER TABLE t MODIFY at DATETIME",
    'time in a zone' => "SET time_zone = '+05:00'; ALTER TABLE t ADD created DATETIME DEFAULT CURRENT_TIMESTAMP",
    'wider type' => 'ALTER TABLE t MODIFY n BIGINT',
    'dropped column' => 'ALTER TABLE t DROP spare',
    'renamed column' => 'ALTER TABLE t RENAME COLUMN spare TO extra',
    'character set' => 'ALTER TABLE t CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin',
    'index' => 'CREATE INDEX by_n ON t (n)',
    'dropped index' => 'DROP INDEX spare ON t',
    'unique key' => 'ALTER TABLE t ADD UNIQUE one (spare, note)',
    'foreign key' => 'ALTER TABLE t ADD FOREIGN KEY (parent) REFERENCES parent (id)',
    'check' => 'ALTER TABLE t ADD CHECK (n >= 0)',
    'generated column' => 'ALTER TABLE t ADD twice BIGINT AS (n * 2) STORED',
    'partitions' => 'ALTER TABLE t PARTITION BY HASH (id) PARTITIONS 2',
    'added key' => 'ALTER TABLE keyless ADD id INT AUTO_INCREMENT PRIMARY KEY',
    'time without a key' => 'ALTER TABLE keyless ADD created DATETIME(6) DEFAULT NOW(6)',
    'new table' => 'CREATE TABLE fresh (id INT PRIMARY KEY)',
    'renamed table' => 'RENAME TABLE other TO renamed',
    'trigger' => 'CREATE TRIGGER stamp BEFORE UPDATE ON t FOR EACH ROW SET NEW.spare = 1',
    'view' => 'CREATE OR REPLACE VIEW prices AS SELECT n * 2 AS n FROM t'
  }.freeze
end
