# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../../lib/puppet_x/plan/compiler/checker'
require_relative '../../tools/lib/releases'
require_relative '../support/reusable_daemon'
require_relative '../support/scripted_member'

# The heirs follow docs/inheriting.md. The daemon and the plans are real, and the members are scripted.
RSpec.describe 'An heir of galera::cluster' do
  root = File.expand_path('../..', __dir__)
  cluster = ReusableDaemon::CLUSTER

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:members) { %w[db1 db2 db3].map { |name| ScriptedMember.new(@daemon, name) } }
  let(:site) { "#{root}/spec/fixtures/site" }

  define_method(:order) { |input, value| @daemon.parse(@daemon.post("#{cluster}/inputs/#{input}", { value: value })) }
  define_method(:waits) { JSON.generate(@daemon.get("#{cluster}/overview")['waits']) }

  def bundle(plan, galera)
    PuppetX::Plan::Bundler.bundle(plan, 'galera' => galera, 'site' => site)
  end

  def register(plan)
    @daemon.serve(bundle(plan, galera))
    members.each { |member| member.join(drain_timeout: 60, module_release: '0.9.0') }.each(&:empty)
  end

  def form(plan)
    register(plan)
    members.first.arm
    members.each { |member| member.synced(seqno: 10) }
  end

  def lose_power
    members.each { |member| member.stopped(seqno: 19) }
    members.each(&:decisions) # they receive the round
    members.each { |member| member.held(seqno: 19) }
  end

  def decisions(name)
    members.map { |member| member.decisions[name] }
  end

  { 'the last release' => -> { Releases.source(Releases.last) }, 'this release' => -> { root } }.each do |name, source|
    context "with the plans of #{name}" do
      let(:galera) { source.call }

      it 'delays the first start by unborn_because()' do
        register('site::go_live')
        expect([decisions('grants'), waits]).to match([[nil, nil, nil], /the launch/])
        order('launches', true)
        expect(decisions('grants')).to eq([1, nil, nil])
      end

      it 'forbids a start by missing()' do
        register('site::frozen')
        expect([decisions('grants'), waits]).to match([[nil, nil, nil], /the thaw/])
      end

      it 'forbids only the recovery by obstacle()' do
        form('site::no_recovery')
        lose_power
        expect([decisions('grants'), waits]).to match([[1, nil, nil], /the inspection/])
      end

      it 'chooses the member for a recovery by starters()' do
        form('site::approved_start')
        lose_power
        expect([decisions('grants'), waits]).to match([[1, nil, nil], /your own plan to allow the start/])
        order('approvals', 'db2')
        expect(decisions('grants')).to eq([1, 1, nil])
      end

      it 'gives out roles by role_for()' do
        register('site::descending')
        expect(decisions('role')).to eq([0, 2, 1])
      end

      it 'gives out turns by note_wish_for_turn and give_turn, and a field of its own' do
        form('site::racks')
        order('moves', 'db3')
        members.each(&:want_turn)
        order('permits', true)
        expect(decisions('turn')).to eq([nil, nil, 1])
        members.last.return_turn
        order('permits', true)
        expect(decisions('turn')).to eq([nil, 2, 1])
      end
    end
  end

  context 'when the module is upgraded' do
    let(:galera) { Releases.source(Releases.last) }

    it 'keeps its variables, and still forbids a start' do
      form('site::approved_start')
      order('approvals', 'db3')
      @daemon.redeclare(bundle('site::approved_start', root))
      @daemon.await(/cluster_1: (switches|gets)/)
      lose_power
      expect(decisions('grants')).to eq([1, nil, 1])
    end
  end

  context 'when a catalog is compiled' do
    define_method(:verdict) do |plan, galera = root|
      PuppetX::Plan::Checker.new(File.dirname(Daemon::PROGRAM), {}).verdict(bundle(plan, galera))
    end

    before { allow(Puppet).to receive(:warning) }

    it 'causes no finding' do
      plans = %w[approved_start descending frozen go_live no_recovery racks]
      expect(plans.map { |plan| verdict("site::#{plan}") }).to all(eq(:good))
      expect(Puppet).not_to have_received(:warning)
    end

    context 'with an override of a name that is not offered' do
      let(:site) { Dir.mktmpdir.tap { |folder| Dir.mkdir("#{folder}/plans") } }

      after { FileUtils.remove_entry(site) }

      def write_heir(member)
        File.write("#{site}/plans/old.plan", "plan site::old inherits galera::cluster { #{member} }")
      end

      it 'is refused if the name is private' do
        write_heir('function waits(Galera::Host $_host) { false }')
        expect(verdict('site::old')).to match(/error\[P0221\]: `waits\(\)` overrides nothing.*planctl names/m)
      end

      it 'stays in effect in a cluster that has the plans of 0.8.0' do
        write_heir('function waits(Galera::Host $host) { $host.host != "db2" and !is_member($host) }')
        @daemon.serve(bundle('site::old', Releases.source('0.8.0')))
        members.each(&:join)
        expect(decisions('role')).to eq([0, nil, 1])
      end

      it 'causes a warning if the name was deleted' do
        write_heir("function or_has_gone() { '' }")
        expect(verdict('site::old')).to eq(:good)
        expect(Puppet).to have_received(:warning).with(/warning\[P0222\]: nothing calls `or_has_gone\(\)`/)
      end
    end
  end
end
