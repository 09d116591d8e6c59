# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe "a running cluster's way to encryption in the real daemon, with fake members" do
  all = StagedCluster::ALL

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:parameters) { {} }
  let(:cluster) { StagedCluster.new(@daemon, **parameters) }

  def report(numbers, **fields)
    Array(numbers).each { |number| cluster.member(number).synced(seqno: 42, **fields) }
  end

  def outlook
    cluster.member(1).outlook
  end

  # The mode for the next start, and the members that are to restart
  def step
    [cluster.member(1).decisions['replication'], outlook['tls_restarts'].to_a.map { |name| name[/\d/].to_i }]
  end

  def problems
    cluster.members.overview['problems'].map { |problem| problem['text'] }
  end

  def runs
    cluster.members.overview['members'].map { |member| member['run'] }
  end

  describe 'replication' do
    before { report(all, replication: 'plain') }

    it 'takes two rounds of restarts, and is degraded until the end' do
      expect([step, problems]).to match([['both', [1, 2, 3]], [/is in clear text until the restart of db1/]])
      report([1, 2], replication: 'both')
      expect([step, runs]).to match([['both', [3]], [nil, nil, /restart for the encryption/]])
      report(3, replication: 'both')
      expect([step, problems]).to match([['tls', [1, 2, 3]], [/clear text is accepted until/]])
      report(all, replication: 'tls')
      expect([step, problems, runs]).to eq([['tls', []], [], [nil] * 3])
    end

    it "asks for a new report if the last one came during the arbitrator's restart, and so holds up the turns" do
      report(1, replication: 'plain', cluster_size: 2)
      cluster.member(1).want_turn
      expect(runs.first).to match(/all members are together again/)
    end

    it 'keeps both modes while a server is no member' do
      report(all, replication: 'both', cluster_size: 4)
      expect([step, cluster.entries]).to match([['both', []], include(include('next' => /a server that is no member/))])
    end

    it 'restarts no member whose option files would refuse that' do
      report(2, replication: 'plain', restart_refusal: 'it is overridden in 99-own.cnf')
      expect([step, problems]).to match([['both', [1, 3]], include(/cannot restart for TLS.*99-own.cnf/)])
    end

    it 'restarts no member with TLS because another one lacks it' do
      report([1, 2], replication: 'tls')
      expect(step).to eq(['both', [3]])
    end

    context 'with replication_tls => false' do
      let(:parameters) { { replication_tls: false } }

      it 'stays as it is, and is healthy' do
        expect([step, problems]).to eq([['plain', []], []])
      end
    end

    context 'with the default for own_keys' do
      let(:parameters) { { own_keys: nil } }

      it 'waits with the restarts until all members have the new keys' do
        steps = Array.new(6) { step.tap { all.each { |number| cluster.member(number).report_keys } } }
        expect([*steps, step].map(&:last).chunk(&:itself).map(&:first)).to eq([[], [1, 2, 3]])
        expect([steps.first.last, outlook['keys'].values_at('next', 'previous')]).to eq([[], [nil, nil]])
      end
    end
  end

  describe 'transfers by rsync' do
    it 'stay in clear text while one member lacks stunnel, which can still rejoin' do
      report([1, 2], sst_tls: 'ready')
      report(3, sst_tls: 'lacking')
      expect([outlook['sst_tls'], problems]).to match([nil, [/need stunnel, which db3\S* lacks/]])
      cluster.member(3).stopped(seqno: 40, sst_tls: 'lacking')
      expect(outlook['welcome']).to include(cluster.name(3))
    end

    it 'stay so while one member is not to encrypt' do
      report([1, 2], sst_tls: 'ready')
      expect([outlook['sst_tls'], problems]).to match([nil, [/in clear text until db3\S* can encrypt/]])
    end

    it 'are encrypted once all are ready, and no member restarts before its donors have followed' do
      report(all, sst_tls: 'ready')
      expect([outlook['sst_tls'], runs]).to match([true, [/encrypts its state transfers/] * 3])
      report([1, 2], sst_tls: 'on')
      cluster.member(1).want_turn
      expect(cluster.member(1).decisions['turn']).to be_nil
      report(3, sst_tls: 'on')
      expect([cluster.member(1).decisions['turn'], problems]).to eq([1, []])
    end

    it 'let no member join before a donor has followed' do
      report(all, sst_tls: 'ready')
      cluster.member(3).stopped(seqno: 40, sst_tls: 'on')
      expect { report(1, sst_tls: 'on') }.to change { outlook['welcome'].keys }.from([]).to([cluster.name(3)])
    end

    it 'do not change during a turn' do
      cluster.member(1).want_turn
      cluster.member(1).decisions
      report(all, sst_tls: 'ready')
      expect { cluster.member(1).return_turn }.to change { outlook['sst_tls'] }.from(nil).to(true)
    end
  end

  { {} => true, { sst_tls: false } => nil }.each do |published, encrypts|
    it "#{encrypts ? 'is' : 'is not'} taken from the first grant of a new cluster with #{published}" do
      @daemon.serve(FakeMembers.bundle)
      leader = FakeMember.new(@daemon, 'db1.example.com', [])
      leader.join(**published)
      leader.empty
      expect(leader.outlook['sst_tls']).to eq(encrypts)
    end
  end
end
