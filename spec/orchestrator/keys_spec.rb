# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe "a cluster's keys in the real daemon, with fake members" do
  secret = ->(text) { { '__ptype' => 'Sensitive', '__pvalue' => text } }
  own = { 'origin' => 'a', 'revision' => 4, 'version' => 1, 'current' => secret['the-first-secret'] }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:parameters) { {} }
  let(:cluster) { StagedCluster.new(@daemon, **parameters) }

  def keys
    cluster.member(1).keys
  end

  def confirm(*numbers, keyring: [keys].grep(Hash).first, **fields)
    numbers.each { |number| cluster.member(number).report_keys(keyring, **fields) }
    keys
  end

  def notice
    cluster.entries.find { |entry| entry['code'] == 'old_keys_trusted' }&.fetch('text')
  end

  it 'are created with the first grant' do
    @daemon.serve(FakeMembers.bundle)
    leader = FakeMember.new(@daemon, 'db1.example.com', []).tap(&:join).tap(&:report_keys)
    expect(leader.keys).to eq('undecided')
    leader.empty
    expect(leader.keys).to include('revision' => 1, 'current' => include('__ptype' => 'Sensitive'))
  end

  it 'stay those of Puppet in an existing cluster' do
    expect([confirm(1, 2, 3), notice]).to eq(['puppet', nil])
  end

  it 'come back from the members in their newest revision, and appear in no answer to operators' do
    confirm(1, keyring: own.merge('revision' => 3))
    expect(confirm(2, keyring: own)).to eq(own)
    expect(confirm(3, keyring: own.merge('origin' => 'b', 'revision' => 9))).to eq(own)
    answers = ['', '/overview', '/timeline'].map { |path| @daemon.get("#{ReusableDaemon::CLUSTER}#{path}") }.to_json
    expect(answers).to include('revision').and(satisfy { |text| !text.include?('the-first-secret') })
  end

  it 'are not taken from a machine with other data, or with none' do
    cluster.member(2).empty
    cluster.member(3).stopped(state_uuid: ScriptedMember::STATE_UUID.succ, seqno: 1)
    expect(confirm(2, 3, keyring: own)).to eq('puppet')
  end

  it 'change when a removed member has left the component' do
    confirm(1, 2, 3, keyring: own)
    cluster.member(3).leave
    expect([keys, notice]).to match([own, /a server that is no member/])
    cluster.member(1).synced(seqno: 42, cluster_size: 2)
    following = keys.fetch('next')
    3.times { confirm(1, 2) }
    expect([keys, notice]).to eq([own.merge('revision' => 7, 'current' => following), nil])
  end

  it 'change once for a removal that only the members remember' do
    holders = [*FakeMembers::NAMES.first(3), 'removed.example.com']
    expect(confirm(1, 2, 3, keyring: own, holders: holders.first(3))).to eq(own)
    following = confirm(2, holders: holders).fetch('next')
    4.times { confirm(1, 2, 3) }
    expect(keys).to eq(own.merge('revision' => 7, 'current' => following))
  end

  it 'change for an excluded member only when its machine is gone' do
    confirm(1, 2, 3, keyring: own)
    cluster.member(1).synced(seqno: 42, cluster_size: 2)
    cluster.members.request('exclusions', cluster.name(3))
    expect(keys).to eq(own)
    cluster.members.request('gone_machines', cluster.name(3))
    expect(keys).to include('next')
  end

  context 'with own_keys' do
    let(:parameters) { { own_keys: true } }

    it 'take each step only when all servers have loaded the one before' do
      steps = Array.new(3) do
        before = keys
        confirm(1, 2)
        expect([confirm(3, loaded: false), notice]).to match([before, /waits for db3/])
        confirm(3).values_at('previous', 'current', 'next')
      end
      made = steps.last[1]
      expect(steps).to eq([[nil, 'puppet', made], ['puppet', made, nil], [nil, made, nil]])
    end

    it 'close the port of rsync only when all servers have restarted' do
      3.times { confirm(1, 2, 3) }
      cluster.member(3).synced(invocation: 'first')
      expect(confirm(1, 2, 3, stale_invocation: 'first')).to include('open_rsync' => true)
      cluster.member(3).synced(invocation: 'second')
      expect([keys['open_rsync'], notice]).to match([nil, /waits for db1/])
      confirm(1, 2, 3)
      expect(notice).to be_nil
    end

    it 'are reported as changing until the last member has dropped the old ones, and has restarted' do
      3.times { confirm(1, 2, 3) }
      confirm(1, 2)
      expect(notice).to match(/waits for db3/)
      cluster.member(3).synced(invocation: 'first')
      confirm(3, stale_invocation: 'first')
      found = %w[first second].map { |invocation| cluster.see(3, invocation: invocation).then { notice } }
      expect(found).to match([/restart.*db3/, nil])
    end
  end

  context 'with own_keys => false' do
    let(:parameters) { { own_keys: false } }

    it 'go back to those of Puppet' do
      confirm(1, 2, 3, keyring: own)
      3.times { confirm(1, 2, 3) }
      expect(keys).to eq(own.merge('revision' => 7, 'current' => 'puppet'))
    end
  end
end
