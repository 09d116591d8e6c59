# frozen_string_literal: true

require 'io/console'
require 'pty'
require 'spec_helper'
require 'puppet/application/galera'
require 'puppet/face/galera'
require_relative '../support/check_cases'
require_relative '../support/operator_host'

# With a real orchestrator and fake members.
RSpec.describe 'what an operator reads' do
  db1, db2, db3 = FakeMembers::NAMES

  before(:all) do
    @daemon = ReusableDaemon.new
    @host = OperatorHost.new(@daemon)
  end

  after(:all) do
    @daemon.stop
    @host.remove
  end

  let(:declaration) { {} }
  let!(:cluster) { StagedCluster.new(@daemon, **declaration) }

  before do
    { hostcert: @host.path('host.pem'), hostprivkey: @host.path('host.key'), localcacert: @daemon.ca,
      certificate_revocation: false, ssldir: @host.path('ssl') }.each { |name, value| Puppet[name] = value }
    allow($stderr).to receive(:write)
  end

  def url
    "https://localhost:#{@daemon.port}"
  end

  def galera(action, *arguments, **options)
    Puppet::Face[:galera, :current].public_send(action, 'cluster_1', *arguments, { orchestrator: url, **options })
  end

  def status
    PuppetX::Galera::ClusterStatus.table(galera(:status))
  end

  # Commands get each overview as the block returns it.
  def change_overviews(&change)
    allow_any_instance_of(PuppetX::Plan::Operator).to receive(:parse).and_wrap_original do |parse, response|
      answer = parse.call(response)
      next change.call(answer) if answer.key?('problems')

      answer.key?('now_ms') ? answer.merge('clusters' => answer['clusters'].map(&change)) : answer
    end
  end

  # A report counts for eleven seconds, and Puppet may need longer to start on a busy machine.
  def while_reporting(*numbers, &block)
    work = Thread.new(&block)
    numbers.each { |number| cluster.member(number).step } until work.join(1)
    work.value
  end

  it 'shows one cause and one command for a missing member on a terminal, again and again with --watch' do
    cluster.lose_third_member
    screen, keys, pid = PTY.spawn(*@host.command('puppet', 'galera', 'status', '--watch', '--orchestrator', url))
    text = while_reporting(1, 2) { Array.new(3) { screen.gets("\e[H\e[2J") }.last.delete("\r") }
    keys.write("\x03")
    expect(Process.wait2(pid).last.exitstatus).to eq(130)
    expect(text.scan(/^  \[(.*?)\]/)).to eq([['critical: member_awaited']])
    expect(text.scan(/'puppet [^']*'/)).to eq(["'puppet galera exclude cluster_1 #{db3}'"])
    expect(text).to match(/as a result:.*cluster_down.*member_silent.*blocked/m)
    expect(text).to match(/MEMBER +ADDRESS +STATE +POSITION +SEEN\n  #{db1} +192\.0\.2\.1 +stopped .* \d+ s ago$/)
  end

  context 'with expired certificates for clients, and an overdue backup' do
    before do
      StagedCluster::ALL.each { |number| cluster.member(number).announce(certificate: { renew_from: 1, expires: 2 }) }
      cluster.instance_exec(&CheckCases::CASES.fetch('backup_overdue'))
    end

    it 'has the worst severity in the first line, and one entry for all members' do
      text = PuppetX::Galera::ClusterStatus.table(galera(:status), terminal: true)
      expect(text).to start_with('[critical] cluster_1: degraded')
      expect(text.scan(/^  \[(\w+)/).flatten).to eq(%w[critical critical warning])
      expect(text).to include("#{db1}, #{db2}, #{db3}: each has a certificate for clients that has expired")
    end

    it 'keeps the first lines on a small screen with --watch' do
      screen, keys, pid = PTY.spawn(*@host.command('puppet', 'galera', 'status', '--watch', '--orchestrator', url))
      screen.winsize = [12, 80]
      text = while_reporting(1, 2, 3) { Array.new(2) { screen.gets("\e[H\e[2J", chomp: true) }.last.delete("\r") }
      keys.write("\x03")
      Process.wait(pid)
      expect(text.scan(/.{1,80}/).size).to eq(11)
      expect(text).to match(/cluster_1: .*\[critical: .*more lines/m)
    end

    it 'gives Nagios one line, and the exit code of the worst severity', skip: Privileges.lack(:user_namespaces) do
      command = ['puppet', 'galera', 'status', '--nagios', '--orchestrator', url]
      expect(while_reporting(1, 2, 3) { @host.run(*command) })
        .to match([2, /\ACRITICAL: cluster_1: \[critical: \w+\] .* \(and 2 more\)\n\z/, ''])
      expect(@host.run(*command, '--typo')).to match([3, /\AUNKNOWN: .*--typo.*\n\z/, ''])
    end
  end

  it 'answers Nagios by itself if the orchestrator accepts and stays silent' do
    TCPServer.open('127.0.0.1', 0) do |silent|
      expect(@host.run(*%W[puppet galera status --nagios --timeout 1 --orchestrator https://127.0.0.1:#{silent.addr[1]}]))
        .to eq([3, "UNKNOWN: no answer within 1 s\n", ''])
    end
  end

  it 'compares a Synced member that is disabled for load balancers' do
    cluster.replay('member_disabled')
    job = PuppetX::Galera::ClusterJob.new(PuppetX::Plan::Operator.at(url), 'cluster_1', 'compare', {})
    expect(job.tap { job.submit(apply: false) }.members).to include(db3)
  end

  it 'tells Nagios of a healthy cluster, a warning, and a missing orchestrator' do
    check = -> { PuppetX::Galera::Cli::NagiosStatus.of(galera(:status)).then { |one| [one.exit_code, one.to_s] } }
    expect(check.call).to eq([0, 'OK: cluster_1: healthy'])
    cluster.see(3, client: 'refused', client_reason: "a|b\nc")
    expect(check.call).to match([1, /\AWARNING: cluster_1: \[warning: clients_refused\] #{db3} [^|\n]*\z/])
    begin
      @daemon.halt
      expect(check.call).to match([3, /\AUNKNOWN: .*localhost/])
    ensure
      @daemon.start
    end
  end

  it "has the writer, MariaDB's release and the position in that table" do
    cluster.member(1).synced(seqno: 42, release: '10.11.9')
    cluster.see(1, writer: 'writer')
    expect(PuppetX::Galera::ClusterStatus.table(galera(:status), terminal: true))
      .to match(%r{#{db1} +192\.0\.2\.1 +Primary/Synced +yes +10\.11\.9 +6b5ee0d5:42 })
  end

  it 'has a first line that does not claim what is unknown' do
    cluster.see(StagedCluster::ALL, client: nil)
    expect(status).to start_with("cluster_1: unknown, 0 of 3 members known to be healthy\n")
    report = galera(:doctor, timeout: '0', ignore: 'backup,standby')
    expect(PuppetX::Galera::Doctor::Report.text(report)).to start_with('cluster_1: not everything could be checked')
  end

  it 'keeps the end of a pause or maintenance when the reason changes' do
    [[:maintenance, db3, 'on'], [:pause]].each do |command|
      galera(*command, for: '2h', reason: 'old', yes: true, timeout: '0')
      galera(*command, reason: 'new', yes: true, timeout: '0')
    end
    expect(status).to match(/maintenance until .* UTC, by localhost: new.*paused by localhost until .* UTC: new/m)
    expect(status.lines.first).to end_with(", paused\n")
  end

  it 'shows a notice, and no outage, while members report after a pause' do
    %i[pause resume].each { |action| galera(action, yes: true, timeout: '0') }
    expect(status).to match(/\Acluster_1: healthy(?!.*exclude).*notice: #{db1} has not run its agent since/m)
  end

  it 'ends a start with 0 although no watcher has probed as a client', skip: Privileges.lack(:user_namespaces) do
    cluster.see(StagedCluster::ALL, client: nil)
    expect(while_reporting(1, 2, 3) { @host.run('puppet', 'galera', 'start', '--orchestrator', url).first }).to eq(0)
  end

  it 'names the emergency start if there is no orchestrator' do
    @daemon.halt
    expect(@host.run('puppet', 'galera', 'start', '--orchestrator', url)).to match([1, '', /emergency_start/])
  ensure
    @daemon.start
  end

  it 'names the missing watchers when it refuses a backup, and no action of the plan' do
    cluster.restart_orchestrator
    expect { galera(:backup) }.to raise_error(/has a watcher that reports.*ensure'; nothing was changed\z/)
  end

  it 'has the person and the reason in the history, also after a restart' do
    stub_const('ENV', ENV.to_h.merge('SUDO_USER' => 'ann'))
    galera(:stop, reason: "50% & mehr: Lüfter\n\xFF#{'ü' * 900}", yes: true, timeout: '0')
    cluster.restart_orchestrator
    expect(PuppetX::Galera::Cli::History.text(galera(:history, commands: true)))
      .to match(/ann@localhost +stop: .*; reason: 50% & mehr: Lüfter\?\?ü+\z/)
  end

  context 'with an heir that has a veto of its own' do
    let(:declaration) { { heir: <<~PLAN } }
      function veto_operator_input(String $input, Any $_value, Hash $_heard) {
        if $input == 'stop_requests' { 'ask the team first' }
      }
    PLAN

    it "gets the heir's refusals and the module's" do
      expect { galera(:stop) }.to raise_error(/ask the team first/)
      expect { galera(:bootstrap, db1) }.to raise_error(/the cluster is running/)
    end
  end

  context 'with accepted checks' do
    let(:declaration) { { accepted_checks: [{ code: 'standby' }, { code: 'agent_disabled', member: db3 }] } }

    it 'counts them in the status, and leaves them out of the doctor, which also ignores one code' do
      cluster.see([2, 3], agent: 'disabled', details: { settings: { sync_frm: 'OFF' } })
      expect(status).to start_with("cluster_1: healthy, 3 of 3 members, 1 accepted\n")
      report = galera(:doctor, timeout: '0', ignore: 'weak_durability')
      expect(report['findings'].map { |one| one.values_at('code', 'severity', 'members') })
        .to eq([['agent_disabled', 'warning', [db2]], ['no_backup', 'advice', []]])
      expect(report['accepted']).to eq(%w[agent_disabled standby])
    end
  end

  describe 'with nonsense in place of every sentence of the overview' do
    def nonsense(value)
      case value
      when Hash then value.transform_values { |one| nonsense(one) }
      when Array then value.map { |one| nonsense(one) }
      else value.is_a?(String) && value.include?(' ') ? 'lorem ipsum' : value
      end
    end

    def outcome
      nonsense(yield)
    rescue Puppet::Error => e
      e.message
    end

    # What the commands return, and how often they wait
    def decisions(member)
      waits = 0
      allow(PuppetX::Galera::Progress).to receive(:new).and_wrap_original do |new, *arguments, **options|
        new.call(*arguments, **options).tap do |progress|
          allow(progress).to receive(:follow).and_wrap_original do |follow, _seconds, &condition|
            waits += 1
            follow.call(0, &condition)
          end
        end
      end
      [*results(member), waits]
    end

    def results(member)
      api = PuppetX::Plan::Operator.at(url)
      previews = [[:restart], [:stop], [:backup], [:compare], [:switchover], [:rebuild, member], [:bootstrap, member]]
      [*previews.map { |command| outcome { galera(*command, noop: true) } },
       outcome { PuppetX::Galera::ClusterJob.new(api, 'cluster_1', 'restore', {}).submit(apply: false) },
       outcome { galera(:doctor, timeout: '0')['findings'].map { |one| one.values_at('check', 'code') }.uniq },
       outcome { galera(:start).then { |result| [result['finished'], result.respond_to?(:health) && result.health] } }]
    end

    CheckCases::CASES.slice('member_awaited', 'all_read_only', 'agent_noop', 'no_watcher').merge(
      'a watcher that has fallen silent' => lambda {
        members.await { |now| see([1, 2]).then { now['members'].last['health'] == 'unknown' } }
      }
    ).each do |name, reports|
      it "decides the same for #{name}" do
        cluster.instance_exec(&reports)
        frozen = cluster.members.overview
        change_overviews { frozen }
        plain = decisions(db2)
        cluster.instance_exec(&reports)
        frozen = nonsense(frozen)
        expect(decisions(db2)).to eq(plain)
      end
    end
  end
end
