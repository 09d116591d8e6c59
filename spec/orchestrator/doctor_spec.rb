# frozen_string_literal: true

require 'spec_helper'
require 'puppet/face/galera'
require_relative '../support/fake_members'
require_relative '../support/operator_host'

# With a real orchestrator and fake members. spec/backup/doctor_check.rb has the members' own checks.
RSpec.describe 'puppet galera doctor' do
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

  before do
    { hostcert: @host.path('host.pem'), hostprivkey: @host.path('host.key'), localcacert: @daemon.ca,
      certificate_revocation: false, ssldir: @host.path('ssl') }.each { |name, value| Puppet[name] = value }
    allow($stderr).to receive(:write)
    FakeMembers::NAMES.each { |name| answer(name) }
    members.await_health('healthy')
  end

  after { members.stop }

  def answer(name, *findings, **status)
    result = { findings: findings, unchecked: [], facts: { version: '10.11.9' } }
    members[name].job_outcomes = { 'doctor' => { state: 'done', result: result, **status } }
  end

  def doctor(**options)
    options = { ignore: 'backup,standby', orchestrator: "https://localhost:#{@daemon.port}" }.merge(options)
    Puppet::Face[:galera, :current].doctor('cluster_1', options)
  end

  def entries(list)
    list.map { |one| one.values_at('check', 'members', 'text') }
  end

  it "adds the members' findings to the cluster's, each once" do
    expect(doctor).to include('health' => 'healthy', 'findings' => [], 'unchecked' => [])
    [db1, db2].each { |name| answer(name, { check: 'engines', text: "tables: \e[2J", next: 'convert them' }) }
    members[db3].agent = 'disabled'
    members.await { |now| now['notices'].any? }
    report = doctor(ignore: '')
    expect(report['health']).to eq('at_risk')
    expect(entries(report['findings'])).to match([['notices', [db3], /disabled agent/], ['backup', [], /no member/],
                                                  ['standby', [], /no standby/], ['engines', [db1, db2], /tables/]])
    expect(PuppetX::Galera::Doctor::Report.text(report))
      .to match(/\Acluster_1: 4 problems found\n[^\e]*^not checked:\n  \[member\] #{db3}: .*\n    next: .*--enable/)
  end

  it 'does not take a missing answer for a good one' do
    answer(db2, state: 'failed', error: 'root cannot log in')
    report = doctor
    expect(report).to include('health' => 'unknown', 'findings' => [])
    expect(entries(report['unchecked'])).to match([['member', [db2], /log in/]])
    expect(doctor(timeout: '0')).to include('health' => 'unknown')
  end

  it 'writes a bundle of a cluster that serves nobody, without what its messages quote' do
    members.request('maintenance_requests', member: db3, reason: 'the password is planted-1')
    members.await_health('maintenance')
    members[db1].status_files = { 'backup-nightly' => { error: { text: 'key planted-2', next: 'planted-3' } } }
    members[db2].sighting = { server: 'failed', failed_resource: 'Exec[mysql -pplanted-4]' }
    members[db1].sighting = { client: 'refused', client_reason: "Duplicate entry 'planted-5'" }
    members.await { |now| now.to_s.scan(/planted-\d/).uniq.size == 5 }
    report = doctor(bundle: @host.path('bundle.json'))
    expect(entries(report['unchecked'])).to match([['member', [db1, db2, db3], /not asked: .*no member/]])
    bundle = File.read(report['bundle'])
    expect(bundle).to include('does not serve clients', "could not finish the backup 'nightly'", 'maintenance_requests')
    expect(bundle).not_to include('planted')
    expect(File.stat(report['bundle']).mode & 0o777).to eq(0o600)
  end

  it "puts the members' facts into a new file only, and refuses a check that does not exist" do
    path = @host.path('facts.json')
    doctor(bundle: path, noop: true)
    expect(JSON.parse(File.read(doctor(bundle: path)['bundle'])).dig('members', 0, 'facts', 'version')).to eq('10.11.9')
    expect { doctor(bundle: path) }.to raise_error(ArgumentError, /exists; name a new file/)
    expect { doctor(ignore: 'member') }.to raise_error(ArgumentError, /no check "member"; the checks are health, /)
  end
end
