# frozen_string_literal: true

# Run by `tools/test-consistency votes`.
require 'puppet'
require_relative '../../lib/puppet_x/galera/member/verdict'
require_relative '../rig/arbitrator'
require_relative '../rig/rig'

# db1 is the writer. gcs.vote_policy is 1 with this release, and 0 with 0.9.0.
RSpec.describe 'A vote' do
  # Fakes of the Datadir's marks and of the Server
  marks = Struct.new(:suspect?, :verdict, :rejected_in_service?).new(true, nil, true)
  logging = Struct.new(:error_log)

  let(:members) do
    kinds = [*[Rig::Member] * 3, Class.new(Rig::Member) { include Rig::Arbitrator }]
    Rig.members(4, kind: kinds, local_writes: true, **Rig::SMALL)
  end
  let(:all) { members.first(3) }
  let(:arbitrator) { members.last }

  after { members.each(&:remove) }

  def await
    deadline = Time.now + 90
    sleep 0.2 until yield || Time.now > deadline
    expect(yield).to be_truthy, "the members are #{all.map(&:state)}"
  end

  def form(*policies)
    running = all.first(policies.size)
    running.zip(policies) { |one, policy| one.provider += ['gcs.vote_policy=0'] if policy.zero? }
    Rig.form(*running)
    all.first.sql('CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, who CHAR(9))')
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
    await { members.all? { |one| one.state == 'Disconnected/Inconsistent' } }
  end

  def row_on(member)
    member.sql('SET wsrep_sync_wait = 0, wsrep_dirty_reads = ON; SELECT who FROM shop.t WHERE id = 1')
  end

  define_method(:verdict_on) do |member|
    allow(PuppetX::Galera::DataMarks).to receive(:new).and_return(marks)
    PuppetX::Galera::Gate::Verdict.new(nil, nil, logging.new(member.path('server.log'))).find
  end

  # If two members leave at almost the same moment, Galera may leave the winner without a quorum. The module then
  # restarts the cluster from it.
  def expect_winner(member)
    expect([member.state, row_on(member)]).to match([%r{\APrimary/Synced|\Anon-Primary/}, 'client'])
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
    arbitrator.start
    expect { all.first.sql('CREATE DATABASE shop') }.to raise_error(/ERROR 1007/)
    write
    expect(all[1].sql('SET wsrep_sync_wait = 1; SELECT who FROM shop.t')).to eq('client')
  end

  it 'is tied between two servers, and the writer keeps the quorum with the arbitrator' do
    form(1, 1)
    arbitrator.start
    plant_row(all[1])
    write
    await_out(all[1])
    await { all.first.state == 'Primary/Synced' }
    expect([row_on(all.first), verdict_on(all[1])]).to eq(%w[client tied])
  end

  it 'goes to the writer against both others beside an arbitrator' do
    form(1, 1, 1)
    arbitrator.start
    plant_row(*all.drop(1))
    write
    await_out(*all.drop(1))
    expect_winner(all.first)
  end

  it "lets a joiner that has a loser's copy serve no client" do
    form(1, 1)
    plant_row(all[1])
    all.last.launch("--wsrep-sst-donor=#{all[1].name}")
    await { all[1].state.include?('Donor') }
    write
    await_out(all[1])
    await { !all.last.alive? || all.last.state.include?('Inconsistent') }
    expect_winner(all.first)
  end

  it 'keeps the write on a writer that dies after it has answered, and no other member serves without it' do
    form(1, 1, 1)
    plant_row(*all.drop(1))
    write
    await { all[1].log.include?('Winner: 0000000000000000') }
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
        one.state.match?(/Synced|Inconsistent/) && one.log.include?('Winner')
      end
    end
    expect(all.drop(1).map(&:state)).to eq(%w[Primary/Synced] * 2)
  end

  [[1, 0, 0], [0, 1, 1]].each do |policies|
    it "has one result with the policies #{policies.join(', ')} of two releases" do
      form(*policies)
      plant_row(*all.drop(1))
      write
      await { all.any? { |one| one.state.include?('Inconsistent') } }
      serving = -> { all.reject { |one| one.state.include?('Inconsistent') } }
      await { [%w[client], %w[odd odd]].include?(serving.call.map { |one| row_on(one) }) }
    end
  end
end
