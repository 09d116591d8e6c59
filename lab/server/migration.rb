# frozen_string_literal: true

# migration.rb ADDRESS SECONDS
#
# A migration of Rails that takes so long: schema changes around a long statement, and around batches with pauses.

require 'active_record'

# In the pauses, only the advisory lock shows that it is at work.
class SlowMigration < ActiveRecord::Migration[6.1]
  def up
    seconds = Integer(ARGV[1]) / 2
    create_table(:invoices) { |table| table.integer :total }
    execute "SELECT SLEEP(#{seconds})"
    (seconds / 5).times do |batch|
      execute "INSERT INTO invoices (total) VALUES (#{batch})"
      sleep 5
    end
    add_index :invoices, :total
  end
end

$stdout.sync = true
ActiveRecord::Base.establish_connection(adapter: 'mysql2', host: ARGV[0], username: 'pooled', database: 'pool')
pool = ActiveRecord::Base.connection_pool
migration = SlowMigration.new('SlowMigration', 1)
ActiveRecord::Migrator.new(:up, [migration], pool.schema_migration, pool.internal_metadata).migrate
