# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/logs/volatile'

RSpec.describe PuppetX::Galera::Backup::Logs::Volatile do
  {
    "/* app */ alter table größe add a TEXT COMMENT 'it\\'s', add b UUID default (uuid_v7())" => true,
    'ALTER TABLE t ADD n INT DEFAULT NEXT VALUE FOR s' => true,
    'ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY' => true,
    'GRANT auditor TO CURRENT_USER' => true,
    'GRANT SELECT ON shop.* TO CURRENT_USER' => false,
    "ALTER TABLE t ADD uuid UUID COMMENT 'from UUID()', ADD KEY uuid (uuid), AUTO_INCREMENT = 7" => false,
    'ALTER TABLE t ADD FOREIGN KEY (owner) REFERENCES user (id), ADD at DATETIME DEFAULT NOW()' => false,
    'ALTER TABLE t ALTER token SET DEFAULT UUID()' => false,
    'CREATE TABLE t (token UUID DEFAULT UUID())' => false
  }.each do |query, volatile|
    it("is #{volatile} for #{query}") { expect(described_class.statement?(query)).to be(volatile) }
  end
end
