# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe "a cluster's keys in the real daemon, with fake members" do
  secret = ->(text) { { '__ptype' => 'Sensitive', '__pvalue' => text } }
  own = { 'origin' => 'a', 'revision' => 4, 'version' => 1, 'current' => secret['the-first-secret'] }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:parameters) { { own_keys: nil } }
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
    @daemon.serve(FakeMembers.bundle, own_keys: nil)
    leader = FakeMember.new(@daemon, 'db1.example.com', []).tap(&:join).tap(&:report_keys)
    expect(leader.keys).to eq('undecided')
    leader.empty
    expect(leader.keys).to include('revision' => 1, 'current' => include('__ptype' => 'Sensitive'))
  end

  it 'replace those of Puppet in an existing cluster, which is degraded until then' do
    expect([keys, notice, cluster.members.overview['health']]).to match(['requested', /waits for db1/, 'degraded'])
    5.times { confirm(1, 2, 3) }
    expect([keys['current'], notice, cluster.members.overview['health']]).to match([be_a(Hash), nil, 'healthy'])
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
    expect(confirm(2, 3, keyring: own)).to eq('requested')
  end

  it 'change when a removed member has left the component' do
    confirm(1, 2, 3, keyring: own)
    cluster.member(3).leave
    expect([keys, notice]).to match([own, /a server that is no member/])
    cluster.member(1).synced(seqno: 42, cluster_size: 2)
    expect(keys).to eq(own)
    following = confirm(1).fetch('next')
    3.times { confirm(1, 2) }
    expect([keys, notice]).to eq([own.merge('revision' => 7, 'current' => following), nil])
  end

  it 'change once for a removal that only the members remember' do
    holders = [*FakeMembers::NAMES.first(3), 'removed.example.com']
    expect(confirm(1, 2, 3, keyring: own, holders: holders.first(3))).to eq(own)
    expect(confirm(2, holders: holders)).to eq(own)
    following = confirm(1).fetch('next')
    4.times { confirm(1, 2, 3) }
    expect(keys).to eq(own.merge('revision' => 7, 'current' => following))
  end

  it 'change for an excluded member only when its machine is gone' do
    confirm(1, 2, 3, keyring: own)
    cluster.member(1).synced(seqno: 42, cluster_size: 2)
    cluster.members.request('exclusions', cluster.name(3))
    expect(confirm(1)).to eq(own)
    expect(cluster.members.preview('gone_machines', cluster.name(3)).body).to include('all members restart in turn')
    cluster.members.request('gone_machines', cluster.name(3))
    expect([keys, confirm(1)]).to match([own, include('next')])
  end

  describe 'a new secret' do
    def declare(member = cluster.member(1), **changed)
      before = member.outlook
      @daemon.redeclare(FakeMembers.bundle, own_keys: nil, **changed)
      Timeout.timeout(30) { nil while member.outlook == before }
      member.outlook['entropy_request']
    end

    it 'differs between two equal stores, and needs only one member' do
      secrets = %w[one other].map do |entropy|
        twin = StagedCluster.new(@daemon, own_keys: nil)
        members = [1, 2, 3].map { |number| twin.member(number) }
        members.each { |member| member.report_keys(own, entropy: secret['in the copy']) }
        request = declare(members.first, key_version: 2)
        members.first.report_keys(own, entropy: secret[entropy], entropy_request: request)
        members.first.keys.fetch('next')
      end
      expect(secrets.uniq.size).to eq(2)
    end

    it 'waits for an agent run, and not for a report that was on its way' do
      confirm(1, 2, 3, keyring: own, entropy_request: 0)
      request = declare(key_version: 2)
      expect([confirm(1, 2, 3, entropy_request: 0), notice]).to match([own, /waits for an agent run/])
      expect(confirm(2, entropy_request: request)).to include('next', 'version' => 2)
    end

    it 'waits for a member that is too old' do
      confirm(1, 2, 3, keyring: own)
      cluster.member(3).publish(module_release: '0.7.0')
      declare(key_version: 2)
      expect([confirm(1, 2, 3), notice]).to match([own, /waits for the upgrade of db3/])
      cluster.member(3).publish(module_release: ScriptedMember::RELEASE)
      expect(keys).to include('next')
    end

    it 'is requested again if key_version changes while the change waits' do
      confirm(1, 2, 3, keyring: own)
      confirm(3, loaded: false)
      first = declare(key_version: 2)
      confirm(1, 2, entropy_request: first)
      second = declare(key_version: 3)
      expect(confirm(3, entropy_request: first)).to eq(own)
      expect(confirm(3, entropy_request: second)).to include('next', 'version' => 3)
    end

    it 'waits likewise if key_version changes before the first start' do
      @daemon.serve(FakeMembers.bundle, own_keys: nil)
      leader = FakeMember.new(@daemon, 'db1.example.com', []).tap(&:join).tap(&:report_keys)
      declare(leader, key_version: 2)
      leader.empty
      expect { leader.report_keys }.to change(leader, :keys).from('undecided').to(include('version' => 2))
    end
  end

  context "of a cluster that has Puppet's" do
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

    it 'stay those of Puppet' do
      expect([confirm(1, 2, 3), notice]).to eq(['puppet', nil])
    end

    it 'need fresh entropy when that is removed' do
      confirm(1, 2, 3)
      before = cluster.member(1).outlook
      @daemon.redeclare(FakeMembers.bundle, own_keys: nil)
      Timeout.timeout(30) { nil while cluster.member(1).outlook == before }
      expect([keys, confirm(1)]).to match(['requested', include('next')])
    end

    it 'go back to those of Puppet' do
      confirm(1, 2, 3, keyring: own)
      3.times { confirm(1, 2, 3) }
      expect(keys).to eq(own.merge('revision' => 7, 'current' => 'puppet'))
    end
  end
end
