# frozen_string_literal: true

require_relative '../support/consistency_context'

# spec/plans/repairs searches the rule itself.
RSpec.describe 'What the cluster does after a migration' do
  all = StagedCluster::ALL

  include_context 'with members that report their tables'

  before do
    report(all)
    see(all)
  end

  def names(numbers)
    numbers.map { |number| cluster.name(number) }
  end

  # By default db2 and db3 have other values in a table without a key.
  def difference(sides: [[1], [2], [3]], covers: { 1 => [2, 3], 2 => [1, 3], 3 => [1, 2] }, failed: [])
    { sides: sides.map { |side| names(side) }, covers: covers.to_h { |own, its| [cluster.name(own), names(its)] },
      failed: names(failed), after_ddl: true, rewritable: false, text: '`a`.`t` has other rows',
      tables: ['`a`.`t`'], count: 1 }
  end

  def await_job
    @ids ||= [nil]
    cluster.members.await { !@ids.include?(outlook.dig('jobs', 'compare', 'id')) }
    outlook.dig('jobs', 'compare').tap { |job| @ids << job['id'] }
  end

  # The next job finds this. Returns its scope.
  def finish_job(*found, **fields)
    job = await_job
    order = JSON.parse(job['options']).except('spared')
    @work = { 'job-compare' => { id: job['id'], state: 'done' },
              differences: { **order, failed: false, differences: found } }
    see(job['members'].map { |name| name[/\d/].to_i }, work: @work, **fields)
    order['scope']
  end

  def migrate(*found, **fields)
    see(1, details: { unverified_tables: true }, **fields)
    finish_job(*found, **fields)
  end

  def await_rebuild(found = difference)
    expect([migrate(found), finish_job(found)]).to eq(%w[marked all])
    await_outlook('rebuilds').first
  end

  def see_down(number)
    cluster.see(number, server: 'failed', sql: 'none')
  end

  describe 'a comparison' do
    def see_definitions(number, sum, seqnos, truncated: 5..5, changed: true)
      gauges = { schema_sum: sum, definitions_from: seqnos.min, definitions_to: seqnos.max,
                 truncated_after: truncated.begin, truncated_by: truncated.end }
      see(number, gauges: gauges, details: { changed_tables: changed })
    end

    it 'is made against the writer, which keeps its duties' do
      see(all, details: { unverified_tables: true })
      expect(JSON.parse(await_job['options'])).to include('writer' => cluster.name(1), 'scope' => 'marked')
      expect(verdicts).to eq([false, true, true].map { |doubted| { 'unverified_tables' => doubted } })
      expect(cluster.entries.map { |one| one['code'] }).to eq(['comparison_running'])
    end

    it 'is made against the member that has written last, without a load balancer' do
      samples = { recent: [], unconfirmed: [] }
      { 1 => 5, 2 => 9, 3 => 0 }.each do |number, seqno|
        cluster.see(number, gauges: { last_own_write: seqno },
                            details: { samples: samples, unverified_tables: number == 3 })
      end
      expect(JSON.parse(await_job['options'])).to include('writer' => cluster.name(2))
    end

    it 'begins if the members have had different definitions at one seqno' do
      see_definitions([1, 2], '7', 20..30)
      see_definitions(3, '8', 5..19, changed: false)
      expect(verdicts).to all(be_empty)
      see_definitions(3, '8', 5..20, changed: false)
      expect(verdicts).to eq([{}, { 'unverified_tables' => true }, { 'unverified_tables' => true }])
      expect(await_job['members']).to eq(FakeMembers::NAMES)
    end

    it 'S39: reads all definitions if no mark explains why their checksums differ' do
      see_definitions([1, 2], '7', 5..30, changed: false)
      see_definitions(3, '8', 5..30, changed: false)
      expect(JSON.parse(await_job['options'])).to include('scope' => 'definitions')
    end

    it 'begins if a member has passed a TRUNCATE that it has not seen' do
      see_definitions(1, '7', 5..19)
      see_definitions([2, 3], '7', 5..30, truncated: 10..20)
      expect(entry('comparison_running')).to be_nil
      see_definitions(1, '7', 5..30, truncated: 19..25)
      expect(entry('comparison_running')).to be_nil
      see_definitions(1, '7', 5..20)
      expect(entry('comparison_running')).not_to be_nil
    end

    it 'is spared by samples that all members have taken' do
      see(1, details: { samples: { recent: %w[1 2], unconfirmed: %w[1 2] } })
      see([2, 3], details: { samples: { recent: %w[1], unconfirmed: [] } })
      see(3, details: { samples: { recent: %w[1 2], unconfirmed: [] } })
      expect([verdicts, cluster.entries]).to eq([[{ 'sample 1' => true }, {}, {}], []])
    end

    it 'waits for a member of an earlier release' do
      see(3, details: { samples: nil })
      see(1, details: { unverified_tables: true })
      expect(outlook_when_shown('comparison_due')).not_to include('jobs')
      expect(entry('comparison_due')['next']).to match(/db3\S* still has an earlier release/)
    end

    it 'degrades the cluster while it cannot begin' do
      see(1, details: { unverified_tables: true }, agent: 'disabled')
      expect(outlook_when_shown('comparison_due')).not_to include('jobs')
      expect(entry('comparison_due')).to include('health' => 'degraded', 'next' => /db1\S*: its agent is disabled/)
    end

    it 'is not repeated because one member finishes later' do
      see(all, details: { unverified_tables: true })
      id = await_job['id']
      running = { id: id, state: 'running', process: { alive: true } }
      see(3, details: { unverified_tables: true }, work: { 'job-compare' => running })
      see([1, 2], work: { 'job-compare' => { id: id, state: 'done' } })
      expect(outlook_when_shown('comparison_running').dig('jobs', 'compare', 'id')).to eq(id)
    end

    it 'begins at most five times in ten minutes' do
      see(3, details: { unverified_tables: true })
      5.times do
        see(all, details: { unverified_tables: true },
                 work: { 'job-compare' => { id: await_job['id'], state: 'done' } })
      end
      expect(outlook_when_shown('comparison_due').dig('jobs', 'compare', 'id')).to eq(@ids.last)
      expect(entry('comparison_due')).to include('health' => 'degraded', 'next' => /within ten minutes/)
    end
  end

  it 'leaves the overview whole, whichever members run' do
    migrate(difference)
    used = { used: { names: ['`a`.`m`'], count: 1 }, unused: { names: [], count: 0 }, remote: false }
    records = [{ details: { changed_tables: true } }, { details: { unverified_tables: true, local_tables: used } },
               { work: @work }]
    states = [{}, { server: 'down', sql: 'none', cluster_status: nil, local_state: nil }]
    records.product(states.repeated_permutation(3).to_a) do |record, servers|
      servers.each.with_index(1) { |state, number| cluster.see(number, **record, **state) }
      cluster.await_review
      expect(cluster.members.overview).to include('health' => /healthy|degraded|down/), "#{record} #{servers}"
    end
  end

  it 'keeps a finding of release 0.9.0 in the status, and replaces nothing for it' do
    finding = { key: '61.74', table: '`a`.`t`', text: '`a`.`t` has other rows', source: cluster.name(1) }
    see(2, work: { findings: { tables: [finding], count: 1 } })
    expect(outlook_when_shown('comparison_failed')).not_to include('rebuilds')
  end

  it 'says that the clients of a member without a health port get its rows' do
    migrate(difference(covers: {}), health_port: nil)
    expect(entry('comparison_failed')['text']).to include('has no health port, so its clients get its rows')
  end

  it 'S38: lets a member that differs serve readers once the source has left' do
    migrate(difference(covers: {}))
    expect(verdicts.last).to include('differs_from_writer' => true, 'better_member_serves' => true)
    component = { state_uuid: FakeMember::STATE_UUID, from: 1, to: 2, since: 1, members: names([2, 3]) }
    see(3, work: @work, details: { components: [component] })
    expect(verdicts.last).not_to include('better_member_serves')
  end

  describe 'a rebuild' do
    it 'follows a comparison of all tables, and the second member gets the data of the first' do
      name, rebuild = await_rebuild
      expect([name, rebuild['from']]).to eq(names([2, 1]))
      expect(cluster.entries.map { |one| one['code'] }).to eq(%w[comparison_failed] * 2)

      cluster.member(2).synced(rebuilt: rebuild['id'], release: '10.11.19')
      see(2, details: { unverified_tables: true }, work: @work.except(:differences))
      expect(finish_job(difference(sides: [[1, 2], [3]]))).to eq('all')
      expect(await_outlook('rebuilds', cluster.name(3))).to include('from' => cluster.name(2))
    end

    it 'S37: is withdrawn if the source fails first' do
      await_rebuild
      see_down(1)
      cluster.members.await { outlook['rebuilds'].nil? }
      expect(outlook).not_to include('rebuilds')
    end

    it 'gets another donor if the source fails in it' do
      name, rebuild = await_rebuild
      cluster.member(2).stopped(rebuilt: rebuild['id'])
      [2, 1].each { |number| see_down(number) }
      cluster.members.await { outlook.dig('rebuilds', name, 'from') != cluster.name(1) }
      expect(outlook.dig('rebuilds', name)).to include('from' => cluster.name(3))
    end

    it 'blocks nothing if there is no room for the copy' do
      _, rebuild = await_rebuild
      cluster.member(2).synced(unkept: { rebuild: rebuild['id'], cause: 'no room' }, release: '10.11.19')
      expect(outlook_when_shown('comparison_failed')).not_to include('rebuilds')
      expect([cluster.members.overview['health'], entry('comparison_failed')['next']]).to match(['degraded', /no room/])
    end

    it 'of an operator names a donor that does not run, and does without it once that is excluded' do
      cluster.members.request('rebuild_requests', { member: cluster.name(2), from: cluster.name(1) })
      cluster.member(2).stopped(rebuilt: await_outlook('rebuilds', cluster.name(2), 'id'))
      see_down(1)
      cluster.member(1).stopped
      cluster.see(2, server: 'failed', sql: 'none', details: { failed_starts: 3, failed_transfers: 3 })
      cluster.await_review
      expect(entry('transfer_failing')['text']).to eq("is to get the data of #{cluster.name(1)}, which does not run")
      cluster.members.request('exclusions', cluster.name(1))
      expect(cluster.member(2).outlook.dig('rebuilds', cluster.name(2), 'from')).to be_nil
    end
  end

  context 'when the site has accepted the difference' do
    let(:parameters) { { accepted_checks: [{ code: 'comparison_failed', table: 'a.t' }] } }

    it 'rewrites and replaces nothing, and the members serve' do
      migrate(difference)
      cluster.await_review
      expect(JSON.parse(outlook.dig('jobs', 'compare', 'options'))['spared']).to eq([Digest::SHA256.hexdigest('a.t')])
      expect([outlook['rebuilds'], verdicts]).to eq([nil, [{ 'unverified_tables' => false }] * 3])
    end
  end

  context 'when the site has switched the comparisons off' do
    let(:parameters) { { accepted_checks: [{ code: 'comparison_due' }] } }

    it 'begins none' do
      see(2, details: { unverified_tables: true })
      cluster.await_review
      expect([outlook['jobs'], verdicts]).to eq([nil, [{}, { 'unverified_tables' => false }, {}]])
    end
  end
end
