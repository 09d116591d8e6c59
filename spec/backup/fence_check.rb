# frozen_string_literal: true

# Run by tools/test-backup: the fence's program and its guard, with a real rclone. The database's unit is a fake.
require_relative '../support/archived_cluster'
require 'puppet_x/galera/backup/sites/demotion'
require 'puppet_x/galera/cli/replica_commands'

RSpec.describe 'the fence' do
  backup = ArchivedCluster::BACKUP
  sites = backup::Sites
  let(:marks) { sites::Marks.new('nightly') }
  let(:stops) { [] }
  let(:fake_unit) { double(look: double(invocation: 'start-1', active_state: 'active', pids: [1])) }

  define_method(:declare) do |**changes|
    values = { name: 'nightly', cluster: 'c1', member: 'db1', key: 'sixteen letters!', repository: '/srv/share',
               replicas: true, fenced: true, **changes }
    File.write("#{backup::Config.path('nightly')}.new", JSON.generate(values))
    File.rename("#{backup::Config.path('nightly')}.new", backup::Config.path('nightly'))
    backup::Config.load('nightly')
  end

  define_method(:takeover) { |uuid = 'u'| sites::Takeover.new(sites::Records.new(@replicas_view), uuid) }
  define_method(:guard) { |**changes| sites::Guard.new(declare(**changes)) }

  before do
    FileUtils.rm_rf(%w[/srv/share /var/lib/galera-archive /run/galera-member /var/lib/galera-member])
    FileUtils.mkdir_p([backup::Config::DIRECTORY, '/run/galera-watch'])
    @replicas_view = backup::Repository.new(declare(member: 'db4'))
    @replicas_view.write('repository.json', JSON.generate(format: 1, id: 'x', cluster: 'c1'))
    allow(PuppetX::Galera::Unit).to receive(:new).and_return(fake_unit)
    allow(fake_unit).to receive(:control).with('stop', '--no-block') do
      double(ok?: stops << File.read('/run/galera-watch/stop-at-once'))
    end
  end

  # Whether the server may start. The block gets the first line of the journal.
  def start
    command = [RbConfig.ruby, 'lib/puppet_x/galera/background/main.rb', 'fence', 'nightly']
    Open3.popen2e({ 'INVOCATION_ID' => 'start-1' }, *command) do |_, journal, process|
      Timeout.timeout(45) do
        yield journal.gets if block_given?
        process.value.success?
      end
    ensure
      Process.kill('KILL', process.pid) if process.alive?
    end
  end

  # Yields the process that serves the repository at /mnt.
  def with_mount
    server = spawn('rclone', '--config=/dev/null', 'mount', '/srv/share', '/mnt')
    Timeout.timeout(60) { sleep 0.1 until system('mountpoint', '-q', '/mnt') }
    yield server
  ensure
    Process.kill('KILL', server)
    system('umount', '--lazy', '--no-canonicalize', '/mnt')
  end

  define_method(:demote) do |archived: Time.now, **changes|
    backup::Logs::Spool.new('nightly').write('cursor', {})
    backup::Logs::Report.new('nightly').update('archived' => { 'time' => archived.to_i })
    sites::Demotion.new(declare(**changes), ArchivedCluster::QUIET).call('d1', %w[db1]) { break :may_stop }
  end

  %w[u restored].each do |uuid|
    it "stops a member with the state UUID '#{uuid}' without a handover, and keeps it down without `fenced`" do
      guard.watch { uuid }
      takeover.announce('a1')
      expect { guard.watch { uuid } }.to raise_error(/db4 was promoted/)
      declare(fenced: false)
      expect([stops, start]).to eq([%w[start-1], false])
    end
  end

  context 'without `fenced`' do
    before { guard(fenced: false).watch { 'u' } }

    it 'keeps a member down that returns after a promotion, also once it has lost the repository' do
      takeover.announce('a1')
      expect(start).to be(false)
      declare(fenced: false, repository: '/srv/away')
      expect(start { declare(fenced: false) }).to be(false)
    end

    it 'stops a running member, and reports the promotion only while it can read it' do
      takeover.announce('a1')
      running = guard(fenced: false)
      expect { running.watch { 'u' } }.to raise_error(/db4 was promoted/)
      expect([stops, running.fields]).to match([%w[start-1], include('site' => 'promoted', 'rival' => 'db4')])
      FileUtils.rm_rf('/srv/share')
      expect { running.watch { nil } }.to raise_error(backup::Error)
      expect(running.fields).to include('site' => 'promoted', 'rival' => nil)
    end

    it 'lets a member start the cluster while the repository is missing or hangs' do
      declare(fenced: false, repository: '/srv/away')
      expect(start).to be(true)
      with_mount do |server|
        declare(fenced: false, repository: '/mnt')
        Process.kill('STOP', server)
        expect([start, Dir.glob('/run/galera-member/{join-only,fence-unchecked}')]).to eq([true, []])
      end
    end
  end

  it 'reports a promotion from before its first check, and neither stops nor blocks the member' do
    takeover.announce('a1')
    rivals = [false, true, true].map { |fenced| guard(fenced: fenced).tap { |one| one.watch { 'u' } } }
    expect([stops, start]).to eq([[], true])
    expect(rivals.map(&:fields)).to all(include('site' => nil, 'rival' => 'db4'))
  end

  it 'does not stop a member that release 0.5.0 has let run' do
    marks.add('always')
    takeover.announce('a1')
    guard.watch { 'restored' }
    expect([stops, start]).to eq([[], true])
  end

  it 'opens again when a member withdraws the promotion of a server that is gone' do
    guard.watch { 'u' }
    takeover.announce('a1')
    undo = ->(**options) { PuppetX::Galera::Cli::ReplicaCommands.new({ undo: true, **options }).promote }
    expect { undo.call(yes: true) }.to raise_error(/db4 was promoted.*--force/)
    undo.call(force: true)
    expect { undo.call(force: true, yes: true) }.to change { start }.from(false).to(true)
  end

  it 'names the override while a mount hangs, and obeys it until it can read a promotion' do
    with_mount do |server|
      guard(repository: '/mnt').watch { 'u' }
      Process.kill('STOP', server)
      started = start { |line| system(line[/'(touch .*?)'/, 1], exception: true) }
      expect([started, start]).to eq([true, true])
    end
    declare
    takeover.announce('a1')
    expect(start).to be(false)
  end

  it 'gives a grant back if it cannot read the repository, and waits if it gets one although it has reported that' do
    state = PuppetX::Galera::MemberState
    guard.watch { 'u' }
    declare(repository: '/srv/away')
    FileUtils.mkdir_p('/var/lib/galera-member/token')
    File.write('/var/lib/galera-member/token/bootstrap', "boot\nc1.0.2\n")
    expect([start, File.exist?(state::FENCE_UNCHECKED)]).to eq([false, true])
    expect([start { declare }, File.exist?(state::FENCE_UNCHECKED)]).to eq([true, false])
  end

  it 'reads corrected settings while it waits' do
    guard.watch { 'u' }
    declare(key: 'sixteen others!!')
    expect(start { declare }).to be(true)
  end

  it 'withdraws a demotion later if the member was started by the override' do
    guard.fence.demote('d1', %w[db1]) { { 'state_uuid' => 'u', 'seqno' => 1, 'statements' => 0 } }
    declare(repository: '/srv/away')
    start { |line| marks.add('override') if line.match?(/both sites would take writes.*touch /) }
    guard(fenced: false).watch { 'u' }
    expect(marks.to_a).to eq(%w[armed])
    expect { takeover.final_seqno }.to raise_error(/may still take writes/)
  end

  it 'refuses a demotion that could not finish, or not be taken back', :aggregate_failures do
    expect(demote).to eq(:may_stop)
    expect { demote(archived: Time.now - 600) }.to raise_error(/has not archived its logs/)
    with_mount { expect { demote(repository: '/mnt') }.to raise_error(/fuse.rclone, whose cache can hide/) }
    system('mount', '-o', 'bind,ro', '/srv/share', '/media', exception: true)
    expect { demote(repository: '/media') }.to raise_error(/read-only/i)
    takeover.announce('a1')
    expect { demote }.to raise_error(/db4 was promoted already/)
  end
end
