# frozen_string_literal: true

require_relative '../support/staged_cluster'

# Fake members and the real daemon. tools/test-consistency has the real servers and watchers.
RSpec.describe 'What the cluster does to keep its members equal' do
  all = StagedCluster::ALL
  no_tables = { names: [], count: 0 }.freeze

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:parameters) { {} }
  let!(:cluster) { StagedCluster.new(@daemon, **parameters) }

  def report(numbers, release: '10.11.19', local_writes: 'allowed')
    Array(numbers).each { |number| cluster.member(number).synced(release: release, local_writes: local_writes) }
  end

  def upgrade(numbers)
    Array(numbers).each { |number| cluster.member(number).join(module_release: '0.9.0') }
    report(numbers)
  end

  # db1 is the writer.
  def see(numbers, details: {}, **more)
    Array(numbers).each do |number|
      cluster.see(number, details: { duties: {}, codes: [], **details }, writer_checked: true,
                          health_port: 'available', writer: number == 1 ? 'writer' : 'candidate', **more)
    end
  end

  def outlook
    cluster.member(1).outlook
  end

  def await_outlook(*keys)
    cluster.members.await { outlook.dig(*keys) }
    outlook.dig(*keys)
  end

  def outlook_when_shown(code)
    cluster.await_review
    expect(entry(code)).not_to be_nil
    outlook
  end

  def entry(code)
    cluster.entries.find { |one| one['code'] == code }
  end

  def verdicts
    cluster.members.overview['members'].map { |row| row['verdicts'] }
  end

  it 'says what becomes of a member that Galera has voted out, before its agent has run' do
    see([1, 2], cluster_size: 2)
    see(3, cluster_status: 'Disconnected', local_state: 'Inconsistent', cluster_size: 0)
    expect(entry('member_down')['next']).to include('keeps its data aside and rejoins', 'names the table')
  end

  { %w[diverged] => 'a full state transfer', %w[before-restore] => 'a restore',
    %w[diverged before-restore diverged] => 'a full state transfer and a restore' }.each do |kinds, cause|
    it "names the cause of each kept copy: #{cause}" do
      copies = kinds.map.with_index { |kind, at| "/var/lib/mysql.#{kind}-#{at}" }
      cluster.member(1).synced(kept_copies: copies)
      see(all)
      expect(entry('kept_copy')['text']).to end_with("from before #{cause} in #{copies.join(', ')}")
    end
  end

  describe 'tables that do not replicate' do
    define_method(:see_tables) do |numbers, used: [], unused: [], remote: false, **details|
      lists = { used: used, unused: unused }.transform_values { |names| { names: names, count: names.size } }
      see(numbers, details: { local_tables: { **lists, remote: remote }, **details })
    end

    before { upgrade(all) }

    it 'are not offered for acceptance without the price' do
      price = "if the application can lose their rows whenever the writer moves, list them in 'accept'"
      report(all, local_writes: 'refused')
      [{ unused: ['`a`.`t`'] }, { used: ['`a`.`t`'] }].each do |tables|
        see_tables(all, **tables)
        expect(entry('unreplicated_tables')['next']).to include(price)
      end
    end

    it 'are refused once no member uses one, and stay so' do
      see_tables([2, 3], unused: ['`a`.`t`'])
      see_tables(1, used: ['`a`.`t`'])
      expect(outlook_when_shown('unreplicated_tables')['local_writes']).to eq('allowed')
      expect(entry('unreplicated_tables')).to include('health' => 'degraded', 'text' => /`a`.`t` on db1/)

      see_tables(all, unused: ['`a`.`other`'])
      cluster.members.await { outlook['local_writes'] == 'refused' }
      report(all, local_writes: 'refused')
      expect(entry('unreplicated_tables')['text']).to start_with('writes to `a`.`other` are refused')

      see_tables(1, used: ['`a`.`other`'])
      expect(outlook_when_shown('unreplicated_tables')['local_writes']).to eq('refused')
    end

    it 'are not refused beside a table on another server, or while a member has not listed its tables' do
      see_tables([1, 2])
      see_tables(3, unused: ['`a`.`spider`'], remote: true)
      cluster.await_review
      expect(outlook['local_writes']).to eq('allowed')
      see(3)
      cluster.await_review
      expect(outlook['local_writes']).to eq('allowed')
    end

    { '10.5.29' => 'allowed', '10.11.14' => 'allowed', '10.11.15' => 'refused', '11.2.6' => 'allowed',
      '11.8.10' => 'refused', '12.3.2' => 'refused' }.each do |release, writes|
      it "are #{writes} with MariaDB #{release} on one member" do
        report(1, local_writes: 'refused')
        report(3, release: release)
        expect(outlook['local_writes']).to eq(writes)
      end
    end

    it 'keep the clients on the writer, also if another member has the rows' do
      see_tables([1, 2])
      see_tables(3, used: ['`a`.`t`'])
      expect(verdicts).to eq([{}, { 'unreplicated_tables' => true }, { 'unreplicated_tables' => true }])
    end

    context 'when the site has accepted one' do
      let(:parameters) { { accepted_checks: [{ code: 'unreplicated_tables', table: 'a.t' }] } }

      it 'take writes, and only the others degrade the cluster' do
        report(all, local_writes: 'refused')
        see_tables(all, used: ['`a`.`t`'])
        expect([outlook['local_writes'], cluster.entries]).to eq(['allowed', []])
        see(1, details: { local_tables: { used: { names: ['`a`.`t`'], count: 3 }, unused: no_tables, remote: false } })
        expect(entry('unreplicated_tables')['text']).to start_with('the rows of 2 more on db1')
      end
    end
  end

  describe 'a migration' do
    def see_difference(numbers, source: 1)
      finding = { key: '61.74', table: '`a`.`t`', text: '`a`.`t` has other rows', source: cluster.name(source) }
      closed = { level: 'no', code: 'comparison_failed' }
      see(numbers, work: { findings: { tables: [finding], count: 1 } }, health_port: 'other_rows',
                   details: { duties: { writer: closed, readers: closed } })
    end

    let(:upgraded) { all }

    before do
      upgrade(upgraded)
      see(all)
    end

    it 'is compared against the writer, which keeps its duties' do
      see(all, details: { unverified_tables: true })
      expect(JSON.parse(await_outlook('jobs', 'compare', 'options'))).to eq('writer' => cluster.name(1))
      expect(verdicts).to eq([false, true, true].map { |doubted| { 'unverified_tables' => doubted } })
      expect(cluster.entries.map { |one| one['code'] }).to eq(['comparison_running'])
    end

    it 'is compared against the member that has written last, without a load balancer' do
      { 1 => 5, 2 => 9, 3 => 0 }.each { |number, seqno| cluster.see(number, gauges: { last_own_write: seqno }) }
      cluster.see(3, details: { unverified_tables: true })
      expect(JSON.parse(await_outlook('jobs', 'compare', 'options'))).to eq('writer' => cluster.name(2))
    end

    def see_definitions(number, sum, seqnos, truncated: 5..5, changed: true)
      gauges = { definitions: sum, definitions_from: seqnos.min, definitions_to: seqnos.max,
                 truncated_after: truncated.begin, truncated_by: truncated.end }
      see(number, gauges: gauges, details: { changed_tables: changed })
    end

    it 'is compared if the members have had different definitions at one seqno' do
      see_definitions([1, 2], '7', 20..30)
      see_definitions(3, '8', 5..19, changed: false)
      expect(verdicts).to all(be_empty)
      see_definitions(3, '8', 5..20, changed: false)
      expect(verdicts).to eq([{}, { 'unverified_tables' => true }, { 'unverified_tables' => true }])
      expect(await_outlook('jobs', 'compare', 'members')).to eq(FakeMembers::NAMES)
    end

    it 'leaves an older difference alone' do
      see_definitions([1, 2], '7', 5..30, changed: false)
      see_definitions(3, '8', 5..30, changed: false)
      cluster.await_review
      expect([outlook['jobs'], cluster.entries]).to eq([nil, []])
    end

    it 'is compared if a member has passed a TRUNCATE that it has not seen' do
      see_definitions(1, '7', 5..19)
      see_definitions([2, 3], '7', 5..30, truncated: 10..20)
      expect(entry('comparison_running')).to be_nil
      see_definitions(1, '7', 5..30, truncated: 19..25)
      expect(entry('comparison_running')).to be_nil
      see_definitions(1, '7', 5..20)
      expect(entry('comparison_running')).not_to be_nil
    end

    context 'with a member of an earlier release' do
      let(:upgraded) { [1, 2] }

      it 'waits for that' do
        see(1, details: { unverified_tables: true })
        expect(outlook_when_shown('comparison_due')).not_to include('jobs')
        expect(entry('comparison_due')['next']).to match(/db3\S* still has an earlier release/)
      end
    end

    it 'degrades the cluster while it cannot be compared' do
      see(1, details: { unverified_tables: true }, agent: 'disabled')
      expect(outlook_when_shown('comparison_due')).not_to include('jobs')
      expect(entry('comparison_due')).to include('health' => 'degraded', 'next' => /db1\S*: its agent is disabled/)
    end

    it 'is not compared again because one member finishes later' do
      see(all, details: { unverified_tables: true })
      id = await_outlook('jobs', 'compare', 'id')
      running = { id: id, state: 'running', process: { alive: true } }
      see(3, details: { unverified_tables: true }, work: { 'job-compare' => running })
      see([1, 2], work: { 'job-compare' => { id: id, state: 'done' } })
      expect(outlook_when_shown('comparison_running').dig('jobs', 'compare', 'id')).to eq(id)
    end

    it 'leaves the overview whole, whichever members run' do
      finding = { key: '61.74', table: '`a`.`t`', text: '`a`.`t` has other rows', source: cluster.name(1) }
      used = { used: { names: ['`a`.`m`'], count: 1 }, unused: no_tables, remote: false }
      records = [{ details: { changed_tables: true } }, { details: { unverified_tables: true, local_tables: used } },
                 { work: { findings: { tables: [finding], count: 1 } } }]
      states = [{}, { server: 'down', sql: 'none', cluster_status: nil, local_state: nil }]
      records.product(states.repeated_permutation(3).to_a) do |record, servers|
        servers.each.with_index(1) { |state, number| cluster.see(number, **record, **state) }
        cluster.await_review
        expect(cluster.members.overview).to include('health' => /healthy|degraded|down/), "#{record} #{servers}"
      end
    end

    it 'starts at most five jobs in ten minutes' do
      ids = []
      see(3, details: { unverified_tables: true })
      5.times do
        cluster.members.await { ![nil, *ids].include?(outlook.dig('jobs', 'compare', 'id')) }
        ids << outlook.dig('jobs', 'compare', 'id')
        see(all, details: { unverified_tables: true }, work: { 'job-compare' => { id: ids.last, state: 'failed' } })
      end
      expect(outlook_when_shown('comparison_due').dig('jobs', 'compare', 'id')).to eq(ids.last)
    end

    it 'has the members that differ rebuilt one at a time, the second from the first' do
      see(3, work: { 'job-compare' => { id: 'migration.0.1', state: 'running', process: { alive: true } } })
      see_difference(2)
      expect(outlook_when_shown('comparison_failed')).not_to include('rebuilds') # db3 may differ, too

      see_difference(3)
      first, rebuild = await_outlook('rebuilds').first
      expect(outlook_when_shown('comparison_failed')['rebuilds']).to match(first => include('from' => cluster.name(1)))
      expect(cluster.entries.map { |one| one['code'] }).to eq(%w[comparison_failed] * 2)

      see(FakeMembers::NAMES.index(first) + 1)
      cluster.members[first].synced(rebuilt: rebuild['id'])
      second = (FakeMembers::NAMES.drop(1) - [first]).first
      expect(await_outlook('rebuilds', second)).to include('from' => first)
    end

    it 'rebuilds no member while the source is away, and compares again once that has lost a vote' do
      cluster.see(1, server: 'failed', sql: 'none')
      see_difference([2, 3])
      expect(outlook_when_shown('comparison_failed')).not_to include('rebuilds', 'jobs')
      expect(entry('comparison_failed')['next']).to start_with("bring back #{cluster.name(1)}")
      cluster.member(1).stopped(verdict: 'outvoted')
      expect(await_outlook('jobs', 'compare', 'members')).to eq(FakeMembers::NAMES.drop(1))
    end

    context 'when the site has accepted both checks' do
      let(:parameters) do
        { accepted_checks: [{ code: 'comparison_due' }, { code: 'comparison_failed', table: 'a.t' }] }
      end

      it 'leads to nothing, and the members serve' do
        see(2, details: { unverified_tables: true })
        see_difference(3)
        cluster.await_review
        expect(outlook).not_to include('rebuilds', 'jobs')
        expect(verdicts).to match([{}, { 'unverified_tables' => false }, include('differs_from_writer' => false)])
      end
    end
  end
end
