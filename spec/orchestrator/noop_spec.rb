# frozen_string_literal: true

require 'puppet/face'
require_relative '../support/acts'
require_relative '../support/fake_members'
require_relative '../support/native_library'
require_relative '../support/operator_host'
require 'puppet/face/galera'

# Every action, in each form that would change something. The orchestrator, its plans and this node's files are real.
# The members, systemd and the backup repository are fakes, and the last two can only be read.
RSpec.describe '--noop' do
  include_context 'with acts'

  galera = PuppetX::Galera
  db3 = FakeMembers::NAMES.last
  cluster = 'cluster_1'
  dry_run = /^dry run: nothing was changed/
  line = galera::Emergency::Line.dump('member' => 'db2', 'seqno' => 9)

  # The action, its arguments and options, and what it prints. A last symbol names a method that sets the scene.
  cases = {
    galera: [
      [:backup, [cluster], { timeout: '0' }, /\Aone of db1.* makes a backup\n#{dry_run}/],
      [:backups, [], { verify: 'newest' }, /Without --noop, backup 2026\w+ is restored/],
      [:backups, [], { adopt: true, yes: true }, /With --yes/],
      [:bootstrap, [cluster, db3], { yes: true }, /--yes \(without --noop\)\z/, :stop_cluster],
      [:bootstrap, [cluster, db3], { accept_data_loss: true }, dry_run, :stop_cluster],
      [:check_upgrade, ['11.4'], {}, /can be upgraded/],
      [:compare, [cluster], { timeout: '0' }, /compare their rows\n#{dry_run}/],
      [:completion, [], {}, /^complete /],
      [:copy_store, [], { keep: '2' }, /all but the newest 2 copies there\n#{dry_run}/],
      [:demote, [cluster], { yes: true }, /uploads its last position.*\nWARNING: no replica .*\n#{dry_run}/],
      [:doctor, [cluster], {}, /check themselves\n#{dry_run}/],
      [:emergency_join, [line], {}, dry_run],
      [:emergency_start, [], { prepare: true }, dry_run],
      [:emergency_start, [line], { yes: true }, dry_run],
      [:exclude, [cluster, db3], { yes: true }, dry_run],
      [:explain_start, [], {}, /would join the cluster/, :fake_unit],
      [:forget_replica, [cluster, 'db4'], { yes: true }, dry_run, :report_replica],
      [:history, [cluster], { commands: true }, /no entries/],
      [:maintenance, [cluster, db3, 'on'], { reason: 'disks', yes: true }, dry_run],
      [:maintenance, [cluster, db3, 'off'], { yes: true }, dry_run],
      [:members, [], {}, /#{db3}/],
      [:open_copy, [], {}, /private server on .*diverged-1\n#{dry_run}/, :keep_copy],
      [:open_copy, [], { close: true }, dry_run],
      [:rebuild, [cluster, db3], { discard: true, yes: true }, /only it has are lost\n#{dry_run}/],
      [:rebuild, [cluster, db3], { cancel: true, yes: true }, dry_run],
      [:pause, [cluster], { for: '1h', yes: true }, dry_run],
      [:promote, [], { force: true, yes: true }, dry_run, :fake_replica],
      *%w[pause resume seed check].map { |verb| [:replica, [verb], { yes: true }, dry_run, :fake_replica] },
      [:restart, [cluster], { yes: true }, /^to do it: leave out --noop\z/],
      [:restart, [cluster], { cancel: true, yes: true }, dry_run],
      [:restore, [cluster], { yes: true, timeout: '0' }, /\Arestores backup B1.*#{dry_run}/m, :answer_preview],
      [:restore, [cluster], { cancel: true, yes: true }, dry_run],
      [:restore_copy, [], {}, /\Arestores backup 2026.*^room: .*#{dry_run}/m, :fake_machine],
      [:restore_copy, [], { remove: true }, /deletes .*copy\n#{dry_run}/, :leave_copy],
      [:restore_table, %w[shop orders], { yes: true }, /^to do it: leave out --noop\z/, :fake_table],
      [:resume, [cluster], { yes: true }, dry_run],
      [:start, [cluster], {}, /^to do it: leave out --noop\z/, :stop_cluster],
      [:statements, [], {}, /The archive ends/],
      [:status, [], {}, /^cluster_1: healthy/],
      [:stop, [cluster], { yes: true }, dry_run],
      [:switchover, [cluster], { yes: true }, dry_run, :elect_writer]
    ],
    plan_process: [
      [:check, ['galera::arbitrator'], {}, /no errors/, :provide_modules],
      [:list, [], {}, /Galera::Host/],
      [:show, ['Galera::Host[m]'], {}, /the_member_map/]
    ]
  }

  before(:all) do
    @daemon = ReusableDaemon.new
    @host = OperatorHost.new(@daemon)
  end

  after(:all) do
    @daemon.stop
    @host.remove
  end

  let(:members) { @members = FakeMembers.new(@daemon) }
  let(:url) { "https://localhost:#{@daemon.port}" }
  let(:inputs) { [] }

  after { @members&.stop }

  define_method(:fake_member) do
    require NativeLibrary.path
    allow(galera::MemberState).to receive(:new).and_return(state.tap(&:release))
    allow(galera::Server).to receive(:new).and_return(server)
    allow(galera::Unit).to receive(:new).and_return(instance_double(galera::Unit, look: look('inactive')))
    allow(galera::InstalledVersion).to receive(:ask).and_return('10.11.6')
    allow(server.command).to receive(:program).and_return('mariadbd')
    stub_const("#{galera}::StoreCopies::DIRECTORY", "#{directory}/store")
    stub_const("#{galera}::Backup::PrivateCopy::RECORD", "#{directory}/record")
    write('state/emergency-plan.json', '{}')
    write('statedir/galera/member.json', JSON.generate(stored_state))
  end

  def elect_writer
    members.elect('writer', 'candidate', 'candidate')
  end

  def stored_state
    variables = { host: 'db1', the_member_map: {} }.transform_values { |value| { value: value } }
    process = { plan: 'galera::host', variables: variables, regions: {}, actions: {}, queues: {} }
    { process: { certname: 'localhost', resource: 'Galera::Host[m]' }, plan: 'galera::host',
      conversation: { cluster: 'cluster_1', received: 1 }, engine: { processes: [process] } }
  end

  define_method(:fake_repository) do
    backup = galera::Backup
    config = backup::Config.new('name' => 'nightly', 'cluster' => cluster)
    manifest = backup::Manifest.new({ 'id' => '20260101T000000Z', 'state_uuid' => 'U', 'seqno' => 4,
                                      'time' => '2026-01-01T00:00:00Z', 'data_size' => 1 })
    inventory = instance_double(backup::Inventory, all: [], usable: [], unfinished: [])
    repository = instance_double(backup::Repository, config: config, location: '/backups', backups: [manifest],
                                                     inventory: inventory, cluster: cluster, list: {}, read_all: {},
                                                     folders: {})
    allow(galera::Disk).to receive(:room).and_return(1000)
    allow_any_instance_of(backup::Sizing).to receive(:setting)
    allow(backup::Config).to receive(:only).and_return(config)
    allow(backup::Repository).to receive(:new).and_return(repository)
  end

  # The job `preview` only reads the repository.
  def connect
    members
    { hostcert: @host.path('host.pem'), hostprivkey: @host.path('host.key'), localcacert: @daemon.ca,
      certificate_revocation: false, ssldir: @host.path('ssl') }.each { |name, value| Puppet[name] = value }
    api = PuppetX::Plan::Operator.new(url)
    allow(PuppetX::Plan::Operator).to receive(:at).and_return(api)
    allow(api).to receive(:order).and_wrap_original do |order, title, input, value, dry_run: false|
      inputs << input unless dry_run || (input == 'job_requests' && value['task'] == 'preview')
      order.call(title, input, value, dry_run: dry_run)
    end
  end

  def report_replica
    @daemon.report_replica('db4', state: 'following')
    expect_any_instance_of(PuppetX::Plan::Operator).not_to receive(:forget_replica)
  end

  def stop_cluster
    members.request('stop_requests', true)
    members.await_health('stopped')
  end

  define_method(:answer_preview) do
    allow_any_instance_of(galera::ClusterJob).to receive(:result).and_return('target' => { 'backup' => 'B1' })
  end

  define_method(:fake_machine) do
    allow(galera::Disk).to receive(:room).and_return(1)
    allow_any_instance_of(galera::Backup::Sizing).to receive(:setting)
  end

  def fake_unit
    answer = PuppetX::Galera::Command::Result.new(status: 0, out: "The server would join the cluster\n", err: '')
    allow(Process).to receive(:uid).and_return(0)
    allow_any_instance_of(PuppetX::Galera::ServerCommand).to receive(:ask_unit).with('explain').and_return(answer)
  end

  def keep_copy
    %w[data data.diverged-1].each { |folder| write("#{folder}/ibdata1", 'rows') }
    allow(server).to receive(:datadir).and_return("#{directory}/data")
  end

  def leave_copy
    write('copy/ibdata1', 'rows')
    write('record', "#{directory}/copy")
  end

  # spec/backup/table_check.rb has the real preview.
  define_method(:fake_table) do
    restore = galera::Backup::SingleTable::Restore
    preview = { 'done' => false, 'said' => [], 'to_do_it' => 'add --yes' }
    allow_any_instance_of(galera::Backup::PrivateCopy).to receive(:with_socket).and_yield('copy.sock')
    allow(restore).to receive(:new).and_return(instance_double(restore, preview: preview))
  end

  # spec/backup/replica_check.rb has the real preview.
  define_method(:fake_replica) do
    replica = galera::Replica
    host = instance_double(replica::Host, '[]': nil, due: nil, promoted?: false, drill?: false,
                                          config: double(service: 'none'), records: double(place: '/srv/backups'))
    allow(replica::Host).to receive(:load).and_return(host)
    allow(replica::Promotion).to receive(:new).and_return(instance_double(replica::Promotion, preview: []))
  end

  def provide_modules
    environment = Puppet::Node::Environment.create(:spec, [FIXTURE_MODULES])
    allow(Puppet).to receive(:lookup).and_call_original
    allow(Puppet).to receive(:lookup).with(:current_environment).and_return(environment)
    allow_any_instance_of(PuppetX::Plan::Checker).to receive(:verdict).and_return(:good)
  end

  def write(name, text)
    FileUtils.mkdir_p(File.dirname("#{directory}/#{name}"))
    File.write("#{directory}/#{name}", text)
  end

  def files
    Dir["#{directory}{,.copy}/**/*"].grep_v(/\.lock\z/).to_h { |path| [path, File.file?(path) && File.read(path)] }
  end

  cases.each do |name, forms|
    face = Puppet::Face[name, :current]

    it "has a case for each action of 'puppet #{name}'" do
      expect(forms.map(&:first).uniq).to match_array(face.actions - [:help])
    end

    forms.each do |action, arguments, options, text, scene|
      it "changes nothing in 'puppet #{name} #{action}' with #{options.keys}" do
        Puppet[:certname] = 'localhost'
        fake_member
        fake_repository
        connect if face.get_action(action).option?(:orchestrator)
        send(scene) if scene
        Puppet.settings.handlearg('--noop', true)
        expect(galera::Command).not_to receive(:run)
        before = files
        result = face.public_send(action, *arguments, options)
        expect([inputs, files]).to eq([[], before])
        expect(face.get_action(action).when_rendering(:console).call(result)).to match(text)
      end
    end
  end

  it 'is supported by each Bolt task' do
    (cases[:galera].map(&:first) - [:completion]).each do |task|
      expect(JSON.parse(File.read("#{MODULE_ROOT}/tasks/#{task}.json"))).to include('supports_noop' => true)
    end
    members
    input = { _task: 'galera::copy_store', _noop: true, directory: "#{directory}/store", orchestrator: url }
    code, out, = @host.run("#{MODULE_ROOT}/tasks/run.sh", stdin_data: JSON.generate(input))
    expect([code, JSON.parse(out), files]).to match([0, include('done' => false), {}])
  end

  it 'refuses an action that does not declare its support' do
    face = Puppet::Interface.new(:new_commands, '0.0.1') do
      extend PuppetX::Plan::NoopActions
      action(:wipe) { when_invoked { |_options| 'wiped' } }
    end
    expect { face.wipe(noop: true) }.to raise_error(ArgumentError, /'wipe' does not support --noop/)
    expect(face.wipe).to eq('wiped')
  end

  it 'counts on the command line, and not in puppet.conf' do
    members
    config = @host.write('noop.conf', "#{File.read(@host.path('etc/puppet.conf'))}noop = true\n")
    stop = ['puppet', 'galera', 'stop', cluster, '--yes', '--orchestrator', url, '--config', config]
    expect(@host.run(*stop, '--noop')).to match([0, dry_run, ''])
    expect(members.planned).to all(be_nil)
    expect(@host.run(*stop)).to match([0, /^finished/, /'noop = true' in puppet.conf does not apply/])
  end
end
