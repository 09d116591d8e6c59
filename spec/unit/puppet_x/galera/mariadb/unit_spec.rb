# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/unit'

RSpec.describe PuppetX::Galera::Unit do
  subject(:unit) { described_class.new('mariadb') }

  let(:asked) { [] }
  let(:shown) { [] }

  # Answers `systemctl show` with +shown+ in turn (the last one stays), everything else with success.
  before do
    allow(Kernel).to receive(:sleep)
    allow(PuppetX::Galera::Command).to receive(:run) do |*argv, **|
      asked << argv[1..]
      text = if argv[1] == 'show'
               shown.size > 1 ? shown.shift : shown.first
             else
               ''
             end
      PuppetX::Galera::Command::Result.new(status: 0, out: text, err: '', timed_out: false)
    end
  end

  def state(active, sub: 'x', pid: 0, job: nil)
    "MainPID=#{pid}\nNRestarts=2\nActiveState=#{active}\nSubState=#{sub}\nJob=#{job}\n" \
      "LoadState=loaded\nResult=success\n"
  end

  # A fake clock, on which each poll takes ten seconds. The unit is +before+ until +ends+, or until it is killed.
  def works(before, stalls:, ends: 5000, after: state('inactive'), bytes_per_second: 0)
    @time = 0.0
    shown.replace([before])
    allow(PuppetX::Galera::Command).to receive(:monotonic) { @time }
    allow(PuppetX::Galera::Activity).to receive(:now) { @time }
    sample = PuppetX::Galera::Activity::Sample
    allow(sample).to receive(:of) { sample.new(@time, [@time, stalls].min, @time * bytes_per_second, {}) }
    allow(Kernel).to receive(:sleep) do
      @time += 10
      shown.replace([after]) if @time >= ends
      shown.replace([state('failed')]) if commands.include?('kill')
    end
  end

  def commands
    asked.map(&:first) - ['show']
  end

  def looks_failed(*arguments, **options)
    shown.replace([state(*arguments, **options)])
    unit.look.failed?
  end

  it 'knows a failed start from one that is under way' do
    expect([looks_failed('failed'), looks_failed('activating', sub: 'auto-restart'), looks_failed('inactive')])
      .to eq([true, true, true])
    expect([looks_failed('inactive', job: 7), looks_failed('activating', sub: 'start', pid: Process.pid),
            looks_failed('active', pid: Process.pid)]).to eq([false, false, false])
  end

  it 'takes the main process that is gone for not running' do
    shown << state('active', pid: (2**22) + 1)
    expect(unit.look.running?).to be false
  end

  # What is left of MariaDB's units where a server does not stop in time (SendSIGKILL=no).
  describe 'with a server that systemd has given up' do
    let(:groups) { Dir.mktmpdir }
    let(:left) { "#{state('failed')}ControlGroup=/system.slice/mariadb.service\n" }

    before do
      stub_const("#{described_class}::CONTROL_GROUPS", [groups])
      FileUtils.mkdir_p(group = File.join(groups, 'system.slice/mariadb.service'))
      File.write(File.join(group, 'cgroup.procs'), "4711\n4712\n")
      allow(File).to receive(:binread).with('/proc/4711/cmdline').and_return("/usr/bin/socat\0-\0")
      allow(File).to receive(:binread).with('/proc/4712/cmdline').and_return("/usr/libexec/mariadbd\0")
      shown << left
    end

    after { FileUtils.remove_entry(groups) }

    it 'sees it, and takes no other process for it' do
      expect(unit.look).to have_attributes(running?: false, failed?: true, given_up: 4712)
      allow(File).to receive(:binread).with('/proc/4712/cmdline').and_raise(Errno::ENOENT)
      expect(unit.look.given_up).to be_nil
    end

    it 'kills it before a start, which systemd would refuse' do
      works(left, stalls: 0)
      unit.start
      expect(asked.reject { |argv| argv.first == 'show' }.map(&:first)).to eq(%w[kill reset-failed start])
    end

    it 'waits for it while it advances' do
      works(left, stalls: 5000)
      unit.start
      expect([commands, @time]).to eq([%w[reset-failed start], 5000])
    end

    it 'kills it when the service is to stop' do
      works(left, stalls: 0)
      unit.stop(patience: 900)
      expect(asked.reject { |argv| argv.first == 'show' }.map(&:first)).to eq(%w[stop kill])
    end
  end

  it 'does not take silence of systemd for a service that does not run' do
    shown << ''
    expect { unit.look }.to raise_error(Puppet::Error, /cannot check whether mariadb.service is running/)
  end

  describe 'of a running main process' do
    let(:look) { described_class::Look.new(main_pid: 4711) }

    def runs(*command_line)
      allow(File).to receive(:binread).with('/proc/4711/cmdline').and_return(command_line.join("\0").concat("\0"))
    end

    def called(*command_line)
      runs(*command_line)
      unit.makes_new_cluster?(look)
    end

    it 'knows the position with which it was started, the last word of several' do
      runs('/usr/sbin/mariadbd', '--wsrep_start_position=x:7', '--wsrep-start-position=y:-1')
      expect(unit.start_position(look)).to eq('y:-1')
      runs('/usr/sbin/mariadbd')
      expect(unit.start_position(look)).to be_nil
      runs('/bin/sh', '/usr/local/lib/galera/start-mariadbd', '--wsrep_start_position=x:7')
      expect(unit.start_position(look)).to be_nil
    end

    it 'knows by its arguments whether it makes a new cluster' do
      expect(called('/usr/sbin/mariadbd', '--wsrep-new-cluster', '--wsrep_start_position=x:-1')).to be true
      expect(called('/usr/sbin/mariadbd', '--wsrep_start_position=x:-1')).to be false
      expect(called('/usr/sbin/mysqld')).to be false
    end

    it 'does not rule it out before mariadbd was called' do
      expect(called('/bin/sh', '/usr/local/lib/galera/start-mariadbd')).to be true
    end

    it 'prepares while a script has yet to call mariadbd' do
      runs('/bin/sh', '/usr/local/lib/galera/start-mariadbd')
      expect(unit.prepares?(look)).to be true
      runs('/usr/sbin/mariadbd')
      expect(unit.prepares?(look)).to be false
    end

    it 'makes none when it is gone' do
      expect(unit.makes_new_cluster?(described_class::Look.new(main_pid: 2**30))).to be false
    end
  end

  it 'stops without blocking and waits for the process to go' do
    shown.push(state('active', pid: Process.pid), state('deactivating', pid: Process.pid), state('inactive'))
    unit.stop(patience: 60)
    expect(asked.reject { |argv| argv.first == 'show' }).to eq([%w[stop --no-block mariadb.service]])
  end

  it 'lets a shutdown take as long as it advances' do
    works(state('active', pid: Process.pid), stalls: 5000)
    unit.stop(patience: 900)
    expect([commands, @time]).to eq([%w[stop], 5000])
  end

  it 'kills a shutdown that has stalled, and says so' do
    works(state('active', pid: Process.pid), stalls: 2000)
    expect(Puppet).to receive(:warning).with(/no progress for 900 seconds/)
    unit.stop(patience: 900)
    expect([commands, @time]).to eq([%w[stop kill], 2910])
  end

  it "kills a shutdown that only writes the temporary tables of a monitor's queries" do
    works(state('active', pid: Process.pid), stalls: 0, bytes_per_second: 33_000)
    expect(Puppet).to receive(:warning).with(/no progress for 60 seconds/)
    unit.stop(patience: 60)
    expect(commands).to eq(%w[stop kill])
  end

  it 'lets a shutdown write ten pages a second' do
    works(state('active', pid: Process.pid), stalls: 0, bytes_per_second: 163_840)
    unit.stop(patience: 60)
    expect([commands, @time]).to eq([%w[stop], 5000])
  end

  it 'cancels work although it advances' do
    works(state('active', pid: Process.pid), stalls: 5000)
    unit.cancel(10)
    expect([commands, @time]).to eq([%w[stop kill], 20])
  end

  describe 'during the crash recovery before a start' do
    let(:starting) { state('activating', pid: Process.pid) }

    before do
      allow(File).to receive(:binread) { @time < 5000 ? "mariadbd\0--wsrep_recover\0" : "mariadbd\0" }
    end

    it 'waits for its end, and kills a server that starts after it' do
      works(starting, stalls: 9000, after: starting)
      unit.stop(patience: 60)
      expect([commands, @time]).to eq([%w[stop kill], 5010])
    end

    it 'kills it when it stalls' do
      works(starting, stalls: 1000)
      unit.stop(patience: 60)
      expect([commands, @time]).to eq([%w[stop kill], 1610])
    end
  end

  it 'kills what hangs while it starts, after the request to stop' do
    shown.push(state('activating', pid: Process.pid), state('failed'))
    unit.stop(patience: 60)
    expect(asked.reject { |argv| argv.first == 'show' })
      .to eq([%w[stop --no-block mariadb.service], %w[kill --signal=KILL mariadb.service]])
  end

  it 'says so when nothing stops it' do
    stub_const("#{described_class}::COMMAND_TIMEOUT", 0)
    shown << state('active', pid: Process.pid)
    expect { unit.stop(patience: 0) }.to raise_error(Puppet::Error, /did not stop, even after SIGKILL/)
  end

  it 'starts without blocking, after forgetting a failure' do
    shown << state('failed')
    unit.start
    expect(asked.reject { |argv| argv.first == 'show' })
      .to eq([%w[reset-failed mariadb.service], %w[start --no-block mariadb.service]])
  end
end
