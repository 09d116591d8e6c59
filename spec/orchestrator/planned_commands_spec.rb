# frozen_string_literal: true

require_relative '../support/fake_members'
require_relative '../support/operator_host'

# The commands for planned work, against a real orchestrator. Their options and their waiting have unit specs.
RSpec.describe 'puppet galera' do
  db1, db2, db3 = FakeMembers::NAMES

  before(:all) do
    @daemon = ReusableDaemon.new
    @host = OperatorHost.new(@daemon)
  end

  after(:all) do
    @daemon.stop
    @host.remove
  end

  let!(:members) { FakeMembers.new(@daemon) }

  after { members.stop }

  def words(action, *arguments)
    ['puppet', 'galera', action, 'cluster_1', *arguments, '--orchestrator', "https://localhost:#{@daemon.port}"]
  end

  def galera(*arguments)
    @host.run(*words(*arguments))
  end

  it 'shows a maintenance, begins it with --yes, and refuses a second one' do
    reason = "'; $(id) ${title} <b>ü\e[2J\nhealthy"
    code, out, = galera('maintenance', db3, 'on', '--reason', reason)
    expect([code, out]).to match([0, /\A#{db3} is drained .*\ndry run: nothing was changed\nto do it: add --yes\n\z/])
    expect(members.planned).to all(be_nil)

    code, out, err = galera('maintenance', db3, 'on', '--reason', reason, '--yes', '--render-as', 'json')
    expect([code, err]).to match([0, end_with("#{db3}: maintenance\n")])
    expect(JSON.parse(out)).to include('member' => db3, 'done' => true, 'by' => 'localhost', 'finished' => true)
    expect(members.overview['problems']).to match([include('text' => "is in maintenance, by localhost: #{reason}")])

    expect(galera('status')).to match([0, include("localhost: '; $(id) ${title} <b>ü?[2J?healthy\n"), ''])
    expect(galera('maintenance', db2, 'on', '--reason', 'x', '--yes')).to match([1, '', /too few for the quorum/])
    expect(members.planned).to eq([nil, nil, 'maintenance'])
  end

  it 'stops a rolling restart at a member that fails, and exits with 2' do
    members[db2].breaks = true
    code, out, err = galera('restart', '--yes')
    expect([code, out, err]).to match([2, /^not finished.*^cluster_1: degraded/m, /^#{db2}: failed$/])
    expect(members.work).to eq([[db1, 'restart']])
  end

  it 'stops a cluster; a dry run of the start leaves it stopped' do
    expect(galera('stop', '--yes')).to match([0, end_with("done, by localhost\nfinished\n"), String])
    expect(galera('start', '--dry-run')).to match([0, /asked to run their agents\ndry run: nothing was changed/, ''])
    expect(members.overview['health']).to eq('stopped')
  end

  it 'starts no server during a pause, shows the true health, and recovers afterwards' do
    expect(galera('pause', '--reason', 'repairs', '--for', '1h', '--yes')).to match([0, /^finished/, String])
    members[db2].server = 'held'
    members.await_health('degraded')
    expect(members.overview['members']).to all(include('run' => nil))
    expect(galera('status')).to match([2, /notice: the cluster is paused by localhost until .* UTC: repairs/, ''])
    expect(@daemon.call('GET', '/metrics', @daemon.own).body).to include('cluster_paused{cluster="cluster_1"} 1')
    expect(galera('resume', '--yes')).to match([0, /^finished/, String])
    members.await_health('healthy')
  end

  it 'refuses the bootstrap of a running cluster, also through the API, until the watchers see it stopped' do
    refusal = /the cluster is running on #{db1}, #{db2}, #{db3}.*systemctl stop mariadb/
    expect(galera('bootstrap', db1, '--yes')).to match([1, '', refusal])
    expect { members.request('accepted_losses', db1) }.to raise_error(refusal)

    FakeMembers::NAMES.each { |name| members[name].server = 'failed' }
    members.await_health('down')
    expect(members.request('accepted_losses', db1)['answers']).to match([/once all members have stopped/])
  end

  it 'refuses a second backup until the first has a result, and names the first' do
    request = { task: 'backup', id: 'first', options: '{}', unavailable: [], silent: [] }
    report = lambda do |name, state|
      members[name].status_files = { 'job-backup' => { id: 'first', state: state, process: { alive: true } } }
      members.await { |now| now['members'].any? { |row| row.dig('jobs', 'backup', 'state') == state } }
    end
    members.request('job_requests', request)
    expect(galera('backup', '--timeout', '0')).to match([1, '', /another backup \(first\) is about to start on #{db1}/])
    report.call(db2, 'running')
    expect { members.request('job_requests', request.merge(id: 'second')) }.to raise_error(/is running on #{db2}/)
    report.call(db1, 'done')
    expect(members.request('job_requests', request.merge(id: 'second'))).to include('taken' => true)
  end

  it 'names the members whose agents nobody will run, in a preview and before it waits' do
    members[db1].sighting = { agent_runs: false }
    members[db2].sighting = { noop: true }
    members[db3].agent = 'disabled'
    members.await { |now| now['members'].all? { |row| row['run_obstacle'] } }
    advice = /^#{db1}.*agent_runs => false.*\n#{db2}.*--no-noop.*\n#{db3}.*--enable/
    expect(galera('restart')).to match([0, advice, ''])
    expect(galera('restart', '--yes', '--timeout', '1')).to match([2, String, advice])
  end

  it 'does not exit with 0 if it is interrupted, and the work goes on' do
    members[db1].agent = 'disabled'
    Open3.popen3(*@host.command(*words('stop', '--yes'))) do |_, _, err, process|
      expect(err.gets).to include("#{db1}: Primary/Synced")
      Process.kill('INT', process.pid)
      expect([process.value.exitstatus, err.read]).to match([130, /^Interrupted/])
    end
    expect(members.planned).to all(eq('stop'))
  end
end
