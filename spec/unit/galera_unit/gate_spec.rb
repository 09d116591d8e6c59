# frozen_string_literal: true

require 'spec_helper'
require 'open3'
require 'puppet_x/galera/member/clearance'
require 'puppet_x/galera/member/local_tables'
require 'puppet_x/galera/member/verdict'
require 'puppet_x/galera/mariadb/server'
require 'puppet_x/galera/mariadb/unit'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

# Both halves of the gate on the same directories: the unit that refuses a start, and the agent that clears the data.
RSpec.describe 'the gate before a full state transfer' do
  galera = PuppetX::Galera
  known = { 'grastate.dat' => "uuid:    e3c2ec68-e68e-11f1-bda3-a7f5841afcbc\nseqno:   7\n" }
  zero = { 'grastate.dat' => "uuid:    00000000-0000-0000-0000-000000000000\nseqno:   -1\n" }
  served = { 'galera-ready' => '', 'galera-last-view' => 'view' }
  joining = { 'galera-joining.log' => '' }
  intact = joining.merge(".galera-intact-#{Etc.uname[:nodename]}/." => nil)
  vote = lambda do |ayes, noes, winner|
    ['Votes over u:9:', "   0000000000000000:   #{ayes}", "   c0ffee0000000001:   #{noes}", "Winner: #{winner}"]
  end
  tie = [*vote.call('1/2', '1/2', '0' * 16), '[ERROR] WSREP: Inconsistency detected: Inconsistent by consensus on u:9']
  early = [*vote.call('2/4', '1/4', '0' * 16), tie.last]
  lost = [*vote.call('1/3', '2/3', 'c0ffee0000000001'), '[ERROR] Vote 0 (success) on u:9 is inconsistent with group.']

  let(:directory) { File.realpath(Dir.mktmpdir) }
  let(:datadir) { galera::Datadir.new("#{directory}/my data") }
  let(:copies) { galera::KeptCopies.new(datadir) }
  let(:log) { [] }
  let(:verdict) do
    galera::Gate::Verdict.new(datadir, instance_double(galera::Unit, journal: log),
                              instance_double(galera::Server, error_log: nil))
  end
  let(:clearance) do
    galera::Gate::Clearance.new(datadir, verdict: verdict, copies: copies, replace: false, keep: :always)
  end

  before do
    write('shop/orders.ibd' => 'rows')
    allow(galera::Disk).to receive(:room).and_return(10**9)
    allow(galera::Components).to receive(:new).and_return(instance_double(galera::Components, forget: true))
  end

  after { FileUtils.remove_entry(directory) }

  def write(files)
    files.each do |name, text|
      FileUtils.mkdir_p(File.dirname("#{datadir.path}/#{name}"))
      File.write("#{datadir.path}/#{name}", text) if text
    end
  end

  def remove(pattern)
    FileUtils.rm_r(Dir["#{datadir.path}/#{pattern}"])
  end

  def unit(*arguments, env: {})
    environment = FakeMariadbd.install(directory, "--datadir=#{datadir.path}").merge(env)
    @output, status = Open3.capture2e(environment, UnitPrograms.path, *arguments)
    status.success?
  end

  def start(env: {})
    unit('start', '--wsrep_start_position=U:7', env: env)
  end

  # A process that waits in the data directory stands for the server.
  def while_running(command)
    IO.popen('cat', 'w', chdir: datadir.path) { |server| unit(command, server.pid.to_s) }
  end

  # The files, the server's log; whether it starts by itself, the verdict, and how many copies an agent run makes
  {
    'a clean stop' => [served.merge(known), [], true, nil, 0],
    'a crash during DDL' => [served.merge(zero, 'gvwstate.dat' => "member: a 0\n#vwend\n"), [], true, nil, 0],
    'a removed grastate.dat' => [served, [], true, nil, 0],
    'an interrupted transfer' => [joining.merge(zero), [], true, nil, 0],
    'a snapshot' => [{ 'galera-snapshot' => '' }, [], true, nil, 0],
    'a lost vote' => [served.merge(zero), lost, false, 'outvoted', 1],
    'a tied vote' => [served.merge(zero), tie, false, 'tied', 1],
    'a vote that ended before all had voted' => [served.merge(zero), early, false, 'lost', 1],
    'a tie after a vote that it won' => [served.merge(zero), lost.first(4) + tie, false, 'tied', 1],
    'a vote whose log is gone' => [served.merge(zero), [], false, 'unclear', 1],
    'a recorded tie, without grastate.dat' => [served.merge('galera-rejected' => "tied\n"), [], false, 'tied', 1],
    'a position beyond that of the cluster' => [intact.merge(zero), ['[ERROR] Reversing history'], false, 'unclear', 1],
    'a donor that sent nothing' => [intact.merge(zero), ['[ERROR] Will never receive state'], false, nil, 0],
    'a failed start whose log is gone' => [intact.merge(zero), [], false, nil, 1],
    'an empty grastate.dat' => [served.merge('grastate.dat' => ''), [], false, nil, 1],
    'a truncated grastate.dat' => [{ 'grastate.dat' => 'uuid:    e3c2ec68-e68e' }, [], false, nil, 1],
    'an empty grastate.dat in a transfer' => [joining.merge('grastate.dat' => '', '.sst/.' => nil), [], true, nil, 0],
    'tables from elsewhere' => [{}, [], false, nil, 1]
  }.each do |situation, (files, lines, *expected)|
    it "S31: handles #{situation}" do
      write(files)
      log.concat(lines)
      found = [unit('explain'), verdict.find]
      2.times { clearance.grant }
      expect([*found, copies.paths.size]).to eq(expected)
      expect(unit('explain')).to be(true), @output
    end
  end

  it 'S31: still refuses after a vote when grastate.dat is removed' do
    write(served.merge(zero))
    while_running('stopping')
    remove('grastate.dat')
    expect([start, @output]).to match([false, /Run 'puppet agent -t'/])
  end

  it 'lets a start without a position be repeated' do
    write(served)
    start
    write(zero)
    expect(start).to be true
  end

  it 'returns the data from before a restore that release 0.6.0 has hidden' do
    write('.galera-kept.log/my data.before-restore-1/ibdata1' => 'old', **known)
    while_running('ready')
    expect(File.read("#{datadir.path}/.snapshot/my data.before-restore-1/ibdata1")).to eq('old')
  end

  context 'with tables that do not replicate' do
    let(:tables) { { 'shop/a.frm' => '', 'shop/a.MYD' => 'own', 'shop/b.frm' => '', 'shop/b#P#p0.MYD' => 'own' } }

    before { write(served.merge(known, tables, 'shop/empty.MYD' => '', 'mysql/db.MYD' => 'system')) }

    define_method(:join) do |transferred = nil|
      expect(start).to be(true), @output
      remove('{shop,.galera-intact-*}') && write(transferred) if transferred
      while_running('ready')
      galera::Gate::LocalTables.keep(datadir)
      expect(Dir.children(datadir.path).grep(/local-tables|intact/)).to eq([])
      copies.paths.map { |copy| Dir.glob('*/*', base: copy).to_h { |name| [name, File.read("#{copy}/#{name}")] } }
    end

    it 'S31: keeps them if a full transfer has replaced them' do
      expect(join('shop/a.MYD' => '')).to eq([tables])
    end

    it 'keeps nothing after an incremental transfer, or if the donor had the same' do
      expect([join, join(tables)]).to eq([[], []])
    end

    it 'refuses the start while it cannot save them, with the reason' do
      FileUtils.ln_s(galera::Command.which('cat'), directory)
      expect([start(env: { 'PATH' => directory }), @output]).to match([false, /cannot run tar: No such file/])
      expect([clearance.needed?, start]).to eq([false, true])
    end

    it 'warns if they are too large, and leaves a certain full transfer to an agent run' do
      limit = { 'GALERA_MOST_TABLE_BYTES' => '1' }
      expect([start(env: limit), @output]).to match([true, /warning: .*Convert them/])
      while_running('ready')
      remove('grastate.dat')
      expect(start(env: limit)).to be false
      clearance.grant
      expect([start(env: limit), copies.paths.size]).to eq([true, 1])
    end
  end
end
