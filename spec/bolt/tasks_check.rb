# frozen_string_literal: true

require 'shellwords'
require_relative '../support/fake_members'
require_relative '../support/operator_host'

# Run by tools/test-bolt. Bolt, Puppet and the orchestrator are real; the members and their apt-get are fakes. All
# targets are this machine, through Bolt's local transport.
RSpec.describe 'OpenBolt' do
  db1, db2, db3 = FakeMembers::NAMES
  page = File.read(File.join(OperatorHost::ROOT, 'docs/bolt.md'))
  ruby = ENV.fetch('BOLT_RUBY')
  gems = File.join(ruby, 'share/rubygems')

  before(:all) do
    @daemon = ReusableDaemon.new
    @daemon.listen_at('127.0.0.1:8146')
  end

  after(:all) { @daemon.stop }

  let!(:members) { FakeMembers.new(@daemon) }
  let(:identity) { @daemon.own }
  let(:host) { OperatorHost.new(@daemon, identity, server: 'localhost') }

  before do
    targets = ['puppet.example.com', *FakeMembers::NAMES].map { |name| { 'name' => name } }
    host.write('ops/bolt-project.yaml', { 'name' => 'ops', 'modulepath' => ['modules'] }.to_yaml)
    host.write('ops/inventory.yaml', { 'targets' => targets, 'config' => { 'transport' => 'local' } }.to_yaml)
    host.write('ops/plans/patch.pp', page[/^```puppet\n(.*?)^```$/m, 1])
    FileUtils.mkdir_p(host.path('ops/modules/galera'))
    FileUtils.cp_r(%w[metadata.json lib manifests plans tasks types].map { |part| File.join(OperatorHost::ROOT, part) },
                   host.path('ops/modules/galera'))
  end

  after do
    members.stop
    host.remove
  end

  define_method(:bolt) do |*words|
    host.run('env', "GEM_HOME=#{gems}", "HOME=#{host.directory}", 'BOLT_GEM=true', 'BOLT_DISABLE_ANALYTICS=true',
             "#{gems}/bin/bolt", *words, chdir: host.path('ops'))
  end

  # The task's result
  def task(name, *options, **parameters)
    code, out, err = bolt('task', 'run', "galera::#{name}", '--targets', 'puppet.example.com', '--format', 'json',
                          '--params', JSON.generate({ cluster: 'cluster_1' }.merge(parameters).compact), *options)
    value = JSON.parse(out).dig('items', 0, 'value') or raise "#{out}#{err}"
    expect(code.zero?).to eq(!value.key?('_error'))
    value
  end

  def error(kind, message)
    include('_error' => include('kind' => "galera/#{kind}", 'msg' => message))
  end

  it 'lists the tasks, and takes none of the files in plans/ for a plan' do
    code, out, err = bolt('task', 'show', '--format', 'json')
    expect([code, err]).to eq([0, ''])
    commands = File.read(File.join(OperatorHost::ROOT, 'docs/commands.md')).scan(/^## (\w+)$/).flatten
    documented = (commands - %w[completion]).map { |command| "galera::#{command}" }
    expect(JSON.parse(out)['tasks'].map(&:first).grep(/\Agalera/)).to match_array(documented)
    code, out, err = bolt('plan', 'show', '--format', 'json')
    expect([code, err]).to eq([0, ''])
    expect(JSON.parse(out)['plans'].map(&:first).grep(/\A(galera|ops)/)).to eq(['ops::patch'])
  end

  it 'shows the status and the members' do
    members[db3].server = 'failed'
    members.await_health('degraded')
    expect(task('status', cluster: nil, max_age: '3h')).to include('source' => 'orchestrator', 'health' => 'degraded')
    expect(task('members')['members'].map { |one| one.values_at('cluster', 'certname', 'state') })
      .to eq([['cluster_1', db1, 'Primary/Synced'], ['cluster_1', db2, 'Primary/Synced'], ['cluster_1', db3, 'failed']])
    expect(task('members', cluster: '--offline')).to error('unknown-cluster', /no cluster '--offline'/)
  end

  it 'begins a maintenance only if it is confirmed, and refuses a second one' do
    request = { member: db3, action: 'begin', reason: "--yes '; $(id) ü\n", for: '4h' }
    expect(task('maintenance', **request)).to include('done' => false, 'to_do_it' => /confirm=true/)
    expect(task('maintenance', '--noop', **request, confirm: true)).to include('done' => false, 'finished' => nil)
    expect(task('maintenance', **request, until: '2099-01-01 00:00', confirm: true)).to error('invalid-input', /until/)
    expect(members.planned).to all(be_nil)
    expect(task('maintenance', **request, confirm: true)).to include('done' => true, 'finished' => true)
    expect(members.overview['problems']).to match([include('text' => /UTC, by localhost: --yes '; \$\(id\) ü\z/)])
    expect(task('maintenance', **request, member: db2, confirm: true)).to error('refused', /too few for the quorum/)
  end

  it 'checks the types of parameters before it runs a task' do
    code, out, err = bolt(*%w[task run galera::stop --targets puppet.example.com cluster=c confirm=true timeout=soon])
    expect([code, out + err]).to match([1, /parameter 'timeout' expects/])
  end

  it 'stops and starts a cluster' do
    expect(task('stop', confirm: true)).to include('finished' => true)
    expect(task('start')).to include('done' => false, 'said' => [/asked to run their agents/])
    expect(members.overview['health']).to eq('stopped')
    FakeMembers::NAMES.each { |name| members[name].agent = 'disabled' }
    expect(task('start', confirm: true, timeout: 0)).to include('done' => true, 'finished' => nil)
    expect(task('start', confirm: true, timeout: 1)).to error('unfinished', /health of cluster_1 is 'down'/)
    FakeMembers::NAMES.each { |name| members[name].agent = 'idle' }
    expect(task('start', confirm: true, timeout: 60)).to include('done' => true, 'finished' => true, 'status' => nil)
    expect(members.overview['health']).to eq('healthy')
  end

  it 'fails with the status if a member does not come back, and cancels the restart' do
    members[db2].breaks = true
    expect(task('restart', member: db2, confirm: true))
      .to error('unfinished', /#{db2} has a database server that failed/)
      .and include('done' => true, 'finished' => false, 'status' => include('health' => 'degraded'))
    expect(task('restart', cancel: true, confirm: true)).to include('done' => true)
    expect(members.planned).to all(be_nil)
  end

  it 'excludes a member and bootstraps from another only if that is confirmed' do
    expect(task('bootstrap', member: db1, confirm: true)).to error('refused', /the cluster is running/)
    FakeMembers::NAMES.each { |name| members[name].server = 'failed' }
    members.await { |now| now['members'].all? { |one| one['state'] == 'failed' } }
    expect(task('exclude', member: db3, confirm: false)).to include('done' => false, 'said' => [/two clusters/])
    expect(task('bootstrap', '--noop', member: db1, confirm: true)).to include('done' => false)
    expect(task('exclude', member: db3, confirm: true)).to include('done' => true, 'by' => 'localhost')
    expect(task('exclude', member: db3, forget: true, confirm: true)).to include('done' => true)
    expect(task('bootstrap', member: db1, confirm: true)).to include('done' => true)
    expect(members.overview['decisions'].map { |one| one['decision'] }).to eq(%w[exclude forget bootstrap])
  end

  it 'fails if the orchestrator does not answer' do
    members.stop
    @daemon.halt
    expect(task('members')).to error('unavailable', /Connection refused/)
  end

  context 'on a host without operator access' do
    let(:identity) { @daemon.identity('web1') }

    it 'fails' do
      expect([task('status'), task('stop', confirm: true)]).to all(error('unavailable', /'web1' may not/))
      expect(members.planned).to all(be_nil)
    end
  end

  it "fails on a host without the module's plugins, and finds them in its environment" do
    File.delete(host.path('libdir'))
    expect(task('status')).to error('not-installed', /after 'puppet agent -t'/)
    FileUtils.mkdir_p(host.path('codedir/environments/production'))
    File.symlink(host.path('ops/modules'), host.path('codedir/environments/production/modules'))
    expect(task('status')).to include('health' => 'healthy')
  end

  # An imitation: the Ruby and the OpenVox that came with Bolt, at the paths of the package. Debian's Puppet has no
  # settings here, so the task can only succeed with the other one.
  it 'uses the Ruby of an all-in-one package' do
    host.write('opt/puppetlabs/puppet/bin/puppet', '')
    host.write('opt/puppetlabs/puppet/bin/ruby', <<~SCRIPT)
      #!/bin/sh -e
      mount -t overlay -o lowerdir=#{host.path('more')}:/etc overlay /etc
      GEM_HOME=#{gems} exec #{ruby}/bin/ruby "$@"
    SCRIPT
    host.write('more/puppetlabs/puppet/puppet.conf', File.read(host.path('etc/puppet.conf')))
    host.write('more/puppet/puppet.conf', '')
    host.write('etc/puppet.conf', '')
    host.mount(host.path('opt'), '/opt')
    expect(task('restart', reboot: true, member: db1, confirm: true)).to include('finished' => true)
  end

  describe 'the commands of docs/bolt.md' do
    *simple, patch, repair = page.scan(/^\$ bolt (.*)$/).flatten.map { |line| Shellwords.split(line) }

    # It notes which members do not serve while it upgrades. It fails for db2 if the file `broken` exists.
    before do
      host.mount(host.write('fake-apt-get', <<~SCRIPT), '/usr/bin/apt-get')
        #!/bin/sh -e
        [ "$1" = upgrade ] || exit 0
        cd #{host.directory}
        #{File.dirname(Daemon::PROGRAM)}/planctl orchestrator overview cluster_1 --socket #{@daemon.control} |
          awk '/^db/ && $3 != "Primary/Synced" { printf "%s %s ", $1, $3 } END { print "" }' >> upgrades
        ! { [ -e broken ] && tail -n 1 upgrades | grep -q db2; }
      SCRIPT
    end

    def upgrades
      File.readlines(host.path('upgrades')).map(&:split)
    end

    it 'restart the members once' do
      simple.each { |words| expect(bolt(*words)).to match([0, /galera::|cluster_1/, '']) }
      expect(members.work).to eq(FakeMembers::NAMES.product(['restart']))
    end

    it 'patch one member at a time, and reboot them' do
      expect(bolt(*patch)).to match([0, /Plan completed successfully/, ''])
      expect(upgrades).to eq(FakeMembers::NAMES.product(['maintenance']))
      expect(members.work.last(3)).to eq(FakeMembers::NAMES.product(['reboot']))
      expect(members.overview['health']).to eq('healthy')
    end

    it 'stop at a member whose upgrade fails' do
      host.write('broken', '')
      expect(bolt(*patch).first).to eq(1)
      expect(members.planned).to eq([nil, 'maintenance', nil])
      expect(bolt(*patch)).to match([1, /Nothing was patched: the health of cluster_1 is 'maintenance'/, ''])
      expect(upgrades.map(&:first)).to eq([db1, db2])
      expect(bolt(*repair).first).to eq(0)
      expect(members.overview['health']).to eq('healthy')
    end
  end
end
