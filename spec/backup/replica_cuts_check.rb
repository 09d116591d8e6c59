# frozen_string_literal: true

# Run by tools/test-backup: a replica loses power while it applies. GALERA_SEEDS=1-30 chooses the cuts.
require_relative '../support/loopback_replica'

RSpec.describe 'a replica after a power cut' do
  seeds = ENV.fetch('GALERA_SEEDS', '1-30').split(',').flat_map { |part| [*part.to_i..Integer(part[/\d*\z/])] }
  # The counter that places the cut, and what is repeated. A repeated or a lost swap would raise no error.
  kinds = [
    ['Handler_write', ->(_) { 'INSERT INTO a SELECT NULL, seq FROM seq_1_to_100; UPDATE sums SET n = n + 1;' }],
    ['Com_rename_table', ->(_) { 'RENAME TABLE a TO c, b TO a, c TO b; INSERT INTO a VALUES (NULL, 1);' }],
    ['Com_create_user', ->(id) { "CREATE USER u#{id}; GRANT SELECT ON sums TO u#{id};" }],
    ['Com_alter_table', ->(id) { "ALTER TABLE sums COMMENT '#{id}', ALGORITHM = COPY; UPDATE sums SET n = n + 1;" }],
    [nil, ->(id) { "CREATE USER u#{id}; CREATE OR REPLACE VIEW v AS SELECT '#{id}';" }]
  ]
  totals = Hash.new(0)

  before(:context) do
    (@cluster = ArchivedCluster.new).reset
    cluster.sql('CREATE TABLE a (id SERIAL PRIMARY KEY, n INT); CREATE TABLE b LIKE a; CREATE TABLE sums LIKE a; ' \
                'INSERT INTO sums VALUES (1, 0)')
    cluster.back_up
    cluster.archive(['db1'])
    (@replica = LoopbackReplica.new).follow
  end

  after(:context) do
    replica.remove
    cluster.stop
    puts '', totals.map { |what, count| "#{count} #{what}" }.sort
  end

  attr_reader :cluster, :replica

  # The server counts a statement when it begins. Without a counter, the cut follows the round at once.
  def cut_at(counter, count, &crash)
    return replica.follow.then { replica.cut } unless counter

    value = "(SELECT VARIABLE_VALUE + 0 FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = '#{counter}')"
    replica.session do |session|
      session.query("SET @wanted = #{value} + #{count}")
      replica.with_service do
        session.query("WHILE #{value} < @wanted DO DO SLEEP(0.005); END WHILE")
        crash ? crash.call : replica.cut
      end
    end
  end

  it 'seeds again if only the server crashes during DDL, and cannot recover' do
    cluster.sql('ALTER TABLE sums FORCE;' * 50)
    cluster.archive(['db1'])
    cut_at('Com_alter_table', 2) { system('systemctl', 'kill', 'replica', exception: true) }
    File.write("#{LoopbackReplica::DISK}/data/ib_logfile0", 'damaged', 0)
    expect([system('systemctl', 'start', 'replica'), replica.follow]).to eq([false, []])
  end

  seeds.each do |seed|
    counter, statements = kinds[seed % kinds.size]
    it "has the cluster's contents again, after a cut at #{counter || 'the end of a round'} with seed #{seed}" do
      rows = counter == 'Handler_write'
      cluster.sql("SET unique_checks = #{seed % 2}; #{(1..20).map { |n| statements.call("#{seed}_#{n}") }.join}")
      cluster.archive(['db1'])
      cut_at(counter, Random.new(seed).rand(1..(rows ? 1000 : 10)))
      replica.boot
      doubted = replica.problems.key?('data_in_doubt')
      totals["#{doubted ? 'seeded again' : 'continued'} after #{counter || 'a round'}"] += 1
      expect(doubted).to be(false) if rows || !counter
      expect(replica.follow).to eq([]), -> { "#{replica.problems}\n#{`tail -n 30 /tmp/replica.log`}" }
      contents = replica.session { |session| ArchivedCluster::BACKUP::Contents.new(session, ArchivedCluster::QUIET) }
      expect(contents.differences(cluster.contents('db1'))).to eq([])
    end
  end
end
