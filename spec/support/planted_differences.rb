# frozen_string_literal: true

# Objects in the schema `shop`, and a small change to each, which `compare` and a rehearsal must both find.
module PlantedDifferences
  KEY = 'id INT PRIMARY KEY'
  # Name => [its creation, its change]
  ALL = {
    '`shop`' => ['DO 0', 'ALTER DATABASE shop CHARSET ascii'],
    '`shop`.`checked`' => ["CREATE TABLE checked (#{KEY}, CONSTRAINT c CHECK (id > 0))",
                           'ALTER TABLE checked DROP CONSTRAINT c'],
    '`shop`.`parted`' => ["CREATE TABLE parted (#{KEY}) PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (10))",
                          'ALTER TABLE parted ADD PARTITION (PARTITION b VALUES LESS THAN (20))'],
    '`shop`.`counted`' => ["CREATE TABLE counted (#{KEY})", 'ALTER TABLE counted MODIFY id INT AUTO_INCREMENT'],
    '`shop`.`stamped`' => ["CREATE TABLE stamped (#{KEY}, at TIMESTAMP NULL)",
                           'ALTER TABLE stamped MODIFY at TIMESTAMP NULL DEFAULT NULL ON UPDATE NOW()'],
    '`shop`.`texts`' => ["CREATE TABLE texts (#{KEY}, s VARCHAR(20), KEY k (s))",
                         'ALTER TABLE texts DROP KEY k, ADD FULLTEXT k (s)'],
    '`shop`.`child`' => ["CREATE TABLE child (#{KEY}, CONSTRAINT f FOREIGN KEY (id) REFERENCES stamped (id))",
                         'ALTER TABLE child DROP FOREIGN KEY f'],
    '`shop`.`aria`' => ["CREATE TABLE aria (#{KEY}) ENGINE = Aria", "ALTER TABLE aria COMMENT 'end of answer'"],
    '`shop`.`steps`' => ['CREATE SEQUENCE steps NOCACHE', 'ALTER SEQUENCE steps MAXVALUE 99 NOCACHE'],
    '`mysql`.`mine`' => ["CREATE TABLE mysql.mine (#{KEY})", 'INSERT INTO mysql.mine VALUES (1)'],
    'the history of `shop`.`past`' => ["CREATE TABLE past (#{KEY}) WITH SYSTEM VERSIONING; " \
                                       'INSERT INTO past VALUES (1); DELETE FROM past', 'DELETE HISTORY FROM past'],
    'trigger `shop`.`g`' => ['CREATE TRIGGER g BEFORE INSERT ON texts FOR EACH ROW SET NEW.s = 1',
                             'CREATE OR REPLACE TRIGGER g BEFORE UPDATE ON texts FOR EACH ROW SET NEW.s = 1'],
    'event `shop`.`e`' => ['CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO DO 0', 'ALTER EVENT e ON SCHEDULE EVERY 1 YEAR'],
    'view `shop`.`v`' => ["CREATE VIEW v AS SELECT 'ß' x", "ALTER SQL SECURITY INVOKER VIEW v AS SELECT 'ß' x"],
    'routine `shop`.`f`' => ['CREATE FUNCTION f () RETURNS INT NO SQL RETURN 1',
                             'ALTER FUNCTION f SQL SECURITY INVOKER'],
    'account `locked`@`%`' => ['CREATE USER locked', 'ALTER USER locked ACCOUNT LOCK'],
    'account `jürgen`@`%`' => ["CREATE USER jürgen IDENTIFIED BY 'a'", "ALTER USER jürgen IDENTIFIED BY 'b'"],
    'account `reader`@`%`' => ['CREATE USER reader', 'GRANT EXECUTE, ALTER ROUTINE ON FUNCTION f TO reader'],
    'account `clerks`@``' => ['CREATE ROLE clerks; GRANT clerks TO reader', 'GRANT SELECT (s) ON texts TO clerks']
  }.freeze
  NAMES = ALL.keys.freeze
  SETUP, CHANGES = ALL.values.transpose.map { |statements| statements.join('; ') }
  CLEANUP = 'DROP USER IF EXISTS locked, jürgen, reader; DROP ROLE IF EXISTS clerks; DROP TABLE IF EXISTS mysql.mine'
end
