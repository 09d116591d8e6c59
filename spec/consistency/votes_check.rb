# frozen_string_literal: true

# Run by `tools/test-consistency votes`.
require 'puppet'
require_relative '../../lib/puppet_x/galera/member/verdict'
require_relative '../reports/watched_cluster'

# db1 is the writer. gcs.vote_policy is 1 with this release, and 0 with 0.9.0.
RSpec.describe 'A vote' do
  # Fakes of the Datadir's marks and of the Server
  marks = Struct.new(:suspect?, :verdict, :rejected_in_service?).new(true, nil, true)
  logging = Struct.new(:error_log)

  before(:all) { @all = WatchedCluster.servers.each(&:unwatch) }
  after(:all) { @all&.each(&:remove) }

  attr_reader :all

  after do
    Process.kill('KILL', @garbd) && Process.wait(@garbd) if @garbd
    all.each { |one| one.stop('KILL') if one.pid }
  end

  def status(member)
    member.sql("SHOW STATUS WHERE Variable_name IN ('wsrep_cluster_status', 'wsrep_local_state_comment')")
          .lines(chomp: true).sort.map { |line| line.split("\t").last }.join('/')
  rescue RuntimeError
    'down'
  end

  def await
    deadline = Time.now + 90
    sleep 0.2 until yield || Time.now > deadline
    expect(yield).to be_truthy, "the members are #{all.map { |one| status(one) }}"
  end

  def launch(member, policy, *more)
    member.launch("#{member.options.grep(/provider-options/).first};gcs.vote_policy=#{policy}", '--skip-log-bin', *more)
  end

  def form(*policies)
    all.each { |one| FileUtils.rm_rf(Dir.glob(one.path('{disk/data/*,server.log}'))) }
    system('mariadb-install-db', '--no-defaults', *all.first.options.first(2), out: File::NULL, exception: true)
    all.zip(policies).select(&:last).each do |one, policy|
      launch(one, policy, *('--wsrep-new-cluster' if one == all.first))
      await { status(one) == 'Primary/Synced' }
    end
    all.first.sql('CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, who CHAR(9))')
  end

  def add_arbitrator(policy)
    @garbd = spawn('garbd', '--address', 'gcomm://127.0.1.1', '--group', 'my_wsrep_cluster', '--options',
                   "gmcast.listen_addr=tcp://127.0.1.4:4567;gcs.vote_policy=#{policy}",
                   chdir: '/tmp', %i[out err] => '/tmp/garbd.log')
    await { File.read('/tmp/garbd.log').include?('synced with group') }
  end

  def plant_row(*members)
    members.each do |one|
      one.sql("SET wsrep_sync_wait = 15; DO 0; SELECT 1; SET wsrep_on = OFF; INSERT shop.t VALUES (1, 'odd')")
    end
  end

  def write
    all.first.sql("INSERT shop.t VALUES (1, 'client')")
  end

  def await_out(*members)
    await { members.all? { |one| status(one) == 'Disconnected/Inconsistent' } }
  end

  def row_on(member)
    member.sql('SET wsrep_sync_wait = 0, wsrep_dirty_reads = ON; SELECT who FROM shop.t WHERE id = 1').strip
  end

  define_method(:verdict_on) do |member|
    allow(PuppetX::Galera::DataMarks).to receive(:new).and_return(marks)
    PuppetX::Galera::Gate::Verdict.new(nil, nil, logging.new(member.path('server.log'))).find
  end

  # If two members leave at almost the same moment, Galera may leave the winner without a quorum. The module then
  # restarts the cluster from it.
  def expect_winner(member)
    expect([status(member), row_on(member)]).to match([%r{\APrimary/Synced|\Anon-Primary/}, 'client'])
  end

  it 'goes to the writer against both others, which know that no majority was against them' do
    form(1, 1, 1)
    plant_row(*all.drop(1))
    write
    await_out(*all.drop(1))
    expect_winner(all.first)
    expect(all.drop(1).map { |one| verdict_on(one) }).to eq(%w[lost lost])
  end

  it 'is not held for DDL that fails on all, also beside an arbitrator' do
    form(1, 1)
    add_arbitrator(1)
    expect { all.first.sql('CREATE DATABASE shop') }.to raise_error(/ERROR 1007/)
    write
    expect(all[1].sql('SET wsrep_sync_wait = 1; SELECT who FROM shop.t').strip).to eq('client')
  end

  it 'is tied between two servers, and the writer keeps the quorum with the arbitrator' do
    form(1, 1)
    add_arbitrator(1)
    plant_row(all[1])
    write
    await_out(all[1])
    await { status(all.first) == 'Primary/Synced' }
    expect([row_on(all.first), verdict_on(all[1])]).to eq(%w[client tied])
  end

  it 'goes to the writer against both others beside an arbitrator' do
    form(1, 1, 1)
    add_arbitrator(1)
    plant_row(*all.drop(1))
    write
    await_out(*all.drop(1))
    expect_winner(all.first)
  end

  it "lets a joiner that has a loser's copy serve no client" do
    form(1, 1)
    plant_row(all[1])
    launch(all.last, 1, "--wsrep-sst-donor=#{all[1].name}")
    await { status(all[1]).include?('Donor') }
    write
    await_out(all[1])
    await { status(all.last).match?(/down|Inconsistent/) }
    expect_winner(all.first)
  end

  it 'keeps the write on a writer that dies after it has answered, and no other member serves without it' do
    form(1, 1, 1)
    plant_row(*all.drop(1))
    write
    await { File.binread(all[1].path('server.log')).include?('Winner: 0000000000000000') }
    all.first.stop('KILL')
    await_out(*all.drop(1))
    expect(all.drop(1).map { |one| verdict_on(one) }).to eq(%w[lost lost])
  end

  # Galera alone does the same.
  it 'goes on without the write if the writer dies before it has answered' do
    form(1, 1, 1)
    plant_row(*all.drop(1))
    locks = all.drop(1).map { |one| one.session('FLUSH TABLES WITH READ LOCK; SELECT 1').tap(&:gets) }
    write
    all.first.stop('KILL')
    locks.each(&:close)
    await do
      all.drop(1).all? do |one|
        status(one).match?(/Synced|Inconsistent/) && File.binread(one.path('server.log')).include?('Winner')
      end
    end
    expect(all.drop(1).map { |one| status(one) }).to eq(%w[Primary/Synced] * 2)
  end

  [[1, 0, 0], [0, 1, 1]].each do |policies|
    it "has one result with the policies #{policies.join(', ')} of two releases" do
      form(*policies)
      plant_row(*all.drop(1))
      write
      await { all.any? { |one| status(one).include?('Inconsistent') } }
      serving = -> { all.reject { |one| status(one).include?('Inconsistent') } }
      await { [%w[client], %w[odd odd]].include?(serving.call.map { |one| row_on(one) }) }
    end
  end
end
