# frozen_string_literal: true

# Replays the faults of MariaDB that docs/production.md lists for application owners. If a release corrects one, its
# example fails: then name that release on the page.
#
#   tools/with-mariadb debian12 ruby -r rspec/core -e RSpec::Core::Runner.invoke -- spec/applications/limits_check.rb
require 'puppet'
require_relative '../comparison/private_cluster'

RSpec.describe 'Statements that applications must avoid' do
  let(:cluster) { PrivateCluster.new }

  before { cluster.sql('CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY)') }
  after { cluster.stop }

  def execute(name, statements)
    cluster.server(name).execute("USE shop; #{statements};\n").strip
  end

  def counts(names = PrivateCluster::NAMES)
    names.map { |name| Integer(execute(name, 'SET wsrep_sync_wait = 1; SELECT COUNT(*) FROM orders')) }
  end

  def wait_for_log(name, text)
    Timeout.timeout(60) { sleep 0.2 until cluster[name].log.include?(text) }
  end

  it 'IMPORT TABLESPACE fills the table on one member, which an update of these rows gets voted out' do
    folder = "#{execute('db1', 'SELECT @@datadir')}shop"
    cluster.sql('USE shop; CREATE TABLE saved LIKE orders; INSERT INTO saved SELECT seq FROM seq_1_to_100; ' \
                'ALTER TABLE orders DISCARD TABLESPACE')
    execute('db1', 'FLUSH TABLES saved FOR EXPORT; UNLOCK TABLES')
    FileUtils.cp("#{folder}/saved.ibd", "#{folder}/orders.ibd", preserve: true)
    execute('db1', 'ALTER TABLE orders IMPORT TABLESPACE')
    expect(counts).to eq([100, 0, 0])
    expect(PrivateCluster::NAMES.map { |name| cluster.server(name).status }).to all(be_synced)

    execute('db1', 'UPDATE orders SET id = 101 WHERE id = 1')
    wait_for_log('db1', 'Leaving cluster')
    expect(counts(%w[db2 db3])).to eq([0, 0])
  end

  it 'a member applies its own CREATE TABLE … SELECT again, if that was the last write before its restart' do
    execute('db3', 'CREATE TABLE copy (PRIMARY KEY (seq)) SELECT seq FROM seq_1_to_10')
    cluster['db3'].stop
    cluster['db3'].launch
    wait_for_log('db3', 'Failed on preordered')
    expect(cluster['db3'].log).to include("Table 'copy' already exists")
  end

  # Why the module leaves them off: docs/development/schema-changes.md
  context 'where members vote on DDL' do
    before { PrivateCluster::NAMES.each { |name| execute(name, 'SET GLOBAL wsrep_ignore_apply_errors = 0') } }

    { 'CREATE TEMPORARY TABLE scratch (id INT); RENAME TABLE scratch TO other' => 'Leaving cluster',
      'SET sql_notes = 0; ALTER TABLE orders ADD IF NOT EXISTS id INT, ADD b INT, ADD b INT' =>
        'Inconsistency detected' }.each do |statements, message|
      it "the client's member loses the vote on: #{statements}" do
        cluster.server('db3').client.run('shop', input: "#{statements};\n", timeout: 60)
        wait_for_log('db3', message)
        expect(%w[db1 db2].map { |name| cluster.server(name).status.cluster_status }).to eq(%w[Primary Primary])
      end
    end

    it 'a member that is away misses the part of a failed statement that has worked' do
      cluster.sql('CREATE USER former')
      cluster['db3'].stop
      expect { execute('db1', 'DROP USER former, missing') }.to raise_error(Puppet::Error, /1396/)
      cluster['db3'].start
      expect(%w[db1 db3].map { |name| execute(name, "SELECT COUNT(*) FROM mysql.user WHERE User = 'former'") })
        .to eq(%w[0 1])
    end
  end

  it 'a conflict between two statements of one query commits only the rest of the transaction' do
    cluster.sql('USE shop; CREATE TABLE stock (id INT PRIMARY KEY, n INT) SELECT 1 id, 0 n; ' \
                'CREATE TABLE paid LIKE orders')
    torn = (1..40).any? do |round|
      PrivateCluster::NAMES.map.with_index do |name, at|
        queries = (1..200).map do |number|
          id = (round * 1000) + (at * 200) + number
          "BEGIN; INSERT orders VALUES (#{id}); UPDATE stock SET n = n + 1; #{'DO 0; ' * 20}" \
            "INSERT paid VALUES (#{id}); COMMIT//\nROLLBACK//\n"
        end
        client = cluster.server(name).client
        Thread.new { client.run('--force', '--delimiter=//', 'shop', input: queries.join, timeout: 120) }
      end.each(&:join)
      execute('db1', 'SELECT COUNT(*) FROM paid WHERE id NOT IN (SELECT id FROM orders)') != '0'
    end
    expect(torn).to be true
  end

  it 'ROLLBACK TO before the first write crashes a member with log_bin, if the transaction made a temporary table' do
    temporary = 'CREATE TEMPORARY TABLE scratch (id INT)'
    undone = 'SAVEPOINT s; INSERT INTO orders VALUES (2); ROLLBACK TO s; COMMIT'
    execute('db1', "BEGIN; #{temporary}; #{undone}")
    execute('db2', "#{temporary}; BEGIN; INSERT INTO scratch VALUES (1); #{undone}")
    execute('db2', "BEGIN; INSERT INTO orders VALUES (1); #{temporary}; #{undone}")
    expect(counts).to eq([1, 1, 1])

    expect { execute('db2', "BEGIN; #{temporary}; #{undone}") }.to raise_error(Puppet::Error, /2013|2026/)
    wait_for_log('db2', 'got signal 11')
    expect(counts(%w[db1 db3])).to eq([1, 1])
  end
end
