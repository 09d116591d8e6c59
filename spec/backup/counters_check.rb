# frozen_string_literal: true

# Run by tools/test-backup: writes that Galera runs in total order have each member's query counter as their Xid.
require_relative '../support/loopback_replica'

RSpec.describe 'writes whose Xid is no seqno' do
  before(:context) do
    @cluster = ArchivedCluster.new
    @cluster.everywhere("DELIMITER //\nFOR i IN 1..500 DO DO i; END FOR //", schema: nil)
  end

  after(:context) { @cluster.stop }

  attr_reader :cluster

  let(:rows) { 'SELECT * FROM shop.orders; SELECT * FROM shop.sums' }

  before do
    cluster.reset
    cluster.sql('CREATE TABLE orders (id INT PRIMARY KEY); CREATE TABLE sums (id INT PRIMARY KEY, n INT, seen INT)')
    cluster.back_up
    cluster.archive
  end

  after { @replica&.remove }

  def replica
    @replica ||= LoopbackReplica.new
  end

  # As pt-table-checksum does for each chunk, with an application's write after it
  def checksum(chunk, on: 'db1')
    cluster.sql(<<~SQL, on: on)
      SET binlog_format = STATEMENT;
      REPLACE INTO sums (id, n) SELECT /*!99997*/ #{chunk}, COUNT(*) FROM orders;
      UPDATE sums SET seen = n WHERE id = #{chunk};
      SET binlog_format = ROW;
      INSERT INTO orders VALUES (#{chunk});
    SQL
  end

  def expect_restore
    found = cluster.restore(cluster.target) { |session| session.query(rows).map { |row| row.join("\t") }.join("\n") }
    expect(found).to eq(cluster.sql(rows))
  end

  def position
    replica.command('status')['position'].to_i
  end

  def expect_replica(*problems)
    expect(replica.follow).to eq(problems), -> { replica.problems.inspect }
    expect([replica.sql(rows), position]).to eq([cluster.sql(rows), cluster.members['db1'].state.seqno])
  end

  def released(code, *arguments)
    system(RbConfig.ruby, '-Ibuild/0.5.0/lib', '-rpuppet', '-rpuppet_x/galera/backup/archiver',
           '-rpuppet_x/galera/replica/rounds', '-e', "include PuppetX::Galera; #{code}", *arguments, exception: true)
  end

  # Its archiver fills the spool. The present one uploads that, and continues from its cursor.
  def archive_with_release(name)
    cluster.mark
    released(<<~RUBY, name)
      spool = Backup::Logs::Spool.new('nightly', directory: '/var/lib/spool-' + ARGV[0])
      Backup::Logs::Collector.new(spool, Backup::Logs::Source.new('mariadb'), ARGV[0]).tap(&:poll).seal
    RUBY
    cluster.members[name].tap(&:restart_archiver).archive
  end

  def follow_with_release
    replica
    released('rounds = Replica::Rounds.new(Replica::Host.load); nil while rounds.call.zero?')
  end

  it 'are restored from one log and from both' do
    checksum(1)
    checksum(2, on: 'db2')
    cluster.sql(<<~SQL)
      INSERT INTO sums (id) SELECT /*!99997*/ 3;
      ALTER TABLE orders ADD paid INT;
      CREATE TABLE flags (id INT PRIMARY KEY) ENGINE = MyISAM;
      SET GLOBAL wsrep_mode = REPLICATE_MYISAM;
      INSERT INTO flags VALUES (1);
      UPDATE flags, orders SET flags.id = 2, paid = 1;
      SET GLOBAL wsrep_mode = DEFAULT;
    SQL
    %w[db1 db2].each do |name|
      cluster.archive([name])
      expect_restore
    end
  end

  it 'reach a replica that release 0.5.0 has set up' do
    follow_with_release
    checksum(1)
    cluster.archive(['db1'])
    follow_with_release
    expect(replica.sql(rows)).to eq(cluster.sql(rows))
    expect(Puppet).not_to receive(:warning)
    checksum(2, on: 'db2')
    cluster.everywhere('SET binlog_format = STATEMENT; DELETE FROM sums WHERE id = 0; ' \
                       'INSERT INTO sums (id, n) SELECT /*!99997*/ MAX(id) + 1, @@port = 3308 FROM sums; ' \
                       'UPDATE sums SET seen = n')
    cluster.archive
    expect_replica
  end

  context 'with an archive of release 0.5.0, whose replica has jumped' do
    before do
      follow_with_release
      checksum(1)
      checksum(2, on: 'db2')
      archive_with_release('db1')
      follow_with_release
      raise 'the replica has not jumped' unless position > cluster.members['db1'].state.seqno
    end

    it 'are restored, and the replica recovers' do
      aggregate_failures do
        expect_restore
        expect_replica('data_kept')
      end
      archive_with_release('db2')
      checksum(3)
      cluster.archive
      expect_restore
      expect_replica('data_kept')
    end

    it 'the replica recovers if the position turns out to be false after its upgrade' do
      replica.host.state.update('checked' => [])
      expect_replica('data_kept')
    end

    it 'the replica recovers after those logs have expired' do
      stub_const("#{LoopbackReplica::REPLICA}::Host::GAP_SECONDS", 0)
      cluster.repository.storage.delete_folder('binlogs')
      cluster.back_up
      cluster.archive(['db1'])
      expect_replica('data_kept')
    end

    it 'the replica recovers after the cluster has passed its position' do
      cluster.sql("DELIMITER //\nFOR i IN 1..#{position} DO UPDATE sums SET seen = i WHERE id = 1; END FOR //")
      cluster.sql('INSERT INTO orders VALUES (7)')
      cluster.archive(['db1'])
      expect_replica
    end
  end
end
