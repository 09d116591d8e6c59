# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/replica/statement'

RSpec.describe PuppetX::Galera::Replica::Statement do
  { true => ['ALTER PROCEDURE report SQL SECURITY INVOKER', '/* tool */ grant select on a.* to b',
             'CREATE ALGORITHM=UNDEFINED DEFINER=`root`@`localhost` SQL SECURITY DEFINER VIEW `v` AS SELECT 1',
             'CREATE INDEX i ON t (a)', 'ALTER TABLE `a b`.t ADD INDEX i (a, b), DROP KEY j, ALGORITHM=INPLACE'],
    false => ['ALTER TABLE t ADD INDEX i (a), ADD b INT', 'ALTER IGNORE TABLE t ADD UNIQUE (a)', 'DROP TABLE user',
              "ALTER TABLE t ADD INDEX i (a) COMMENT 'x', DROP b", 'TRUNCATE t', 'DROP DATABASE event'] }
    .each do |keeps, statements|
    statements.each do |statement|
      it "finds that #{statement} #{keeps ? 'keeps' : 'may change'} the rows" do
        expect(described_class.keeps_rows?(PuppetX::Galera::Backup::Logs::StatementText.of(statement))).to eq(keeps)
      end
    end
  end
end
