# frozen_string_literal: true

require_relative '../support/plan_helper'

# What an agent run leaves for galera-watch; native/tests/watch/card_test.cc reads what is written here.
RSpec.describe PuppetX::Plan::WatchCard do
  include_context 'with a plan run'

  let(:directory) { path('galera-watch') }
  let(:card) { File.join(directory, 'Demo%3A%3AHost%5Bm%5D.json') }
  let(:manifest) { "demo::host { 'm': wait => 0, takes_over => [['Service', 'mariadb']] }" }

  before do
    stub_const("#{described_class}::DIRECTORY", directory)
    allow(Puppet.run_mode).to receive(:agent?).and_return(true)
    Puppet[:runinterval] = '10m'
  end

  def read
    JSON.parse(File.read(card))
  end

  context 'with a watcher' do
    before { Dir.mkdir(directory) }

    it 'says whom to watch and tell, and how an agent run is started' do
      run = apply(manifest)
      expect(read).to include(
        'process' => { 'certname' => Puppet[:certname], 'resource' => 'Demo::Host[m]' },
        'cluster' => 'cluster_1', 'service' => 'mariadb.service',
        'orchestrator' => 'https://puppet.example.com:8146', 'tls' => run.session.config['tls']
      )
      expect(read['agent']).to include('run_lock' => Puppet[:agent_catalog_run_lockfile],
                                       'disabled_lock' => Puppet[:agent_disabled_lockfile], 'interval' => 600)
      expect(read['agent']['command'][1..3]).to eq(%w[agent --onetime --no-daemonize])
      expect(read['agent']['command']).to include('--runtimeout=0')
      expect(File.executable?(read['agent']['command'].first)).to be(true)
    end

    it 'names the cluster that the process is in, whatever the manifest says now' do
      FakeSession.prepare(status: { 'cluster' => 'cluster_2' })
      apply(manifest)
      expect(read['cluster']).to eq('cluster_2')
    end

    it 'has Ruby load Puppet quickly where that is slow' do
      puppet = path('puppet')
      File.write(puppet, "#!/usr/bin/ruby\n", perm: 0o755)
      stub_const('RbConfig::CONFIG', RbConfig::CONFIG.merge('bindir' => File.dirname(puppet)))
      quick = File.join(directory, 'quick_autoload.rb')
      File.write(quick, '')
      commands = { '3.1.2' => "#!/usr/bin/ruby\n", '3.2.3' => "#!/usr/bin/ruby\n", '3.2.2' => "#!/bin/sh\n" }
                 .map do |version, script|
        stub_const('RUBY_VERSION', version)
        File.write(puppet, script)
        apply(manifest)
        read['agent']['command'].take_while { |word| word != 'agent' }
      end
      tuned = ['/usr/bin/env', /RUBY_GC/, /RUBY_GC/, RbConfig.ruby, '--disable=did_you_mean', "-r#{quick}", puppet]
      expect(commands).to match([tuned, [puppet], [puppet]])
    end

    it 'is for root alone, and no change of the run' do
      run = apply(manifest)
      expect(File.stat(card).mode & 0o777).to eq(0o600)
      expect(run.exit_code).to eq(0)
    end

    it 'is written anew only when it would say something else' do
      apply(manifest)
      before = File.stat(card)
      apply(manifest)
      expect(File.stat(card).ino).to eq(before.ino)
      apply(manifest.sub("'mariadb'", "'mysql.service'"))
      expect(read['service']).to eq('mysql.service')
    end

    it 'takes along what the command line said of the agent, and not what it said of this run' do
      Puppet.settings.handlearg('--ssldir', path('other ssl'))
      Puppet.settings.handlearg('--noop', 'false')
      apply(manifest)
      expect(read['agent']['command'].grep(/ssldir|noop/)).to eq(["--ssldir=#{path('other ssl')}"])
    end

    it 'goes when the process leaves' do
      run = apply(manifest)
      File.write(run.session.config['state_file'], '{}')
      apply(manifest.sub('wait', 'ensure => absent, wait'))
      expect(Dir.children(directory)).to be_empty
    end

    it 'is not written by a run that only looks, nor without a service or an agent' do
      apply("Plan_process { noop => true } #{manifest}")
      apply("demo::host { 'm': wait => 0 }")
      allow(Puppet.run_mode).to receive(:agent?).and_return(false)
      apply(manifest)
      expect(Dir.children(directory)).to be_empty
    end

    it 'warns when it cannot be written, and the run goes on' do
      Dir.mkdir(card)
      run = apply(manifest)
      expect(run.messages(:warning)).to include(/cannot update the configuration of galera-watch: Is a directory/)
      expect(run.exit_code).to eq(0)
    end

    describe "the catalog for the watcher's runs" do
      let(:failure) { "exec { '/bin/false': } -> " }
      let(:changed) { manifest.sub('wait => 0', 'wait => 1') }
      let(:event) { "event { 'installed': to => Demo::Host['m'] }" }

      def stored
        JSON.parse(File.read(read['agent']['catalog']))['resources'].to_h { |one| [one['type'], one['parameters']] }
      end

      def last_run
        JSON.parse(File.read(read['agent']['last_run']))
      end

      def take_over
        File.write(PuppetX::Plan::Run.state_file('Demo::Host[m]').sub(/json\z/, 'taken'), '{}')
      end

      it 'has the process and the events that the run reached, for root alone' do
        apply("#{manifest} #{event} notify { 'site': } event { 'later': to => Demo::Host['m'], fire => on_notify }")
        expect(stored.keys).to contain_exactly('Demo::Host', 'Plan_process', 'Event')
        expect(stored['Event']).to include('message' => 'installed')
        expect(File.stat(read['agent']['catalog']).mode & 0o777).to eq(0o600)
        expect(last_run).to eq('noop' => false, 'failed' => nil)
      end

      it 'says on which interface a parameter is an address of the node' do
        apply(manifest.sub('wait', "cluster => '127.0.0.1', wait"))
        expect(stored['Plan_process'].dig('watcher_run', 'addresses', 'cluster'))
          .to match('interface' => 'lo', 'addresses' => include('127.0.0.1'))
      end

      it 'stays as it is when something before the host has failed' do
        apply(manifest)
        take_over
        apply(failure + changed)
        expect(stored['Plan_process']).to include('wait' => 0)
        expect(last_run).to include('failed' => nil)
      end

      it 'stays as it is after --noop, which is no obstacle' do
        apply(manifest)
        Puppet.settings.handlearg('--noop', true)
        apply(changed)
        expect(stored['Plan_process']).to include('wait' => 0)
        expect(last_run).to include('noop' => false)
      end

      it 'stays as it is with noop in puppet.conf, which is an obstacle' do
        apply(manifest)
        Puppet[:noop] = true
        apply(changed)
        expect(stored['Plan_process']).to include('wait' => 0)
        expect(last_run).to include('noop' => true)
      end

      it 'goes when the host is declared as noop' do
        apply(manifest)
        apply(manifest.sub('wait', 'noop => true, wait'))
        expect(File).not_to exist(read['agent']['catalog'])
        expect(last_run).to include('noop' => true)
      end

      it 'goes as soon as the process begins to leave' do
        File.write(apply(manifest).session.config['state_file'], '{}')
        FakeSession.prepare(status: { 'connection' => { 'state' => 'failed' } })
        apply(manifest.sub('wait', 'ensure => absent, wait'))
        expect(File).not_to exist(read['agent']['catalog'])
      end

      { 'the host' => ->(spec) { "#{spec.failure}#{spec.manifest} -> #{spec.event}" },
        'an event' => ->(spec) { "#{spec.manifest} #{spec.failure}#{spec.event}" } }.each do |what, catalog|
        it "is missing while a failure before #{what} keeps a new process waiting, and that is named" do
          FakeSession.prepare(wants: ['installed'])
          apply(catalog.call(self))
          expect(File).not_to exist(read['agent']['catalog'])
          expect(last_run).to include('failed' => 'Exec[/bin/false]')
        end
      end

      it 'names a resource of the plan that has failed' do
        FakeSession.prepare(script: [batch(1, resource('Exec', '/bin/false'))])
        apply(manifest)
        expect(last_run).to include('failed' => 'Exec[/bin/false]')
      end
    end
  end

  it 'is not written where there is no watcher' do
    run = apply(manifest)
    expect(File.exist?(directory)).to be(false)
    expect(run.messages(:warning)).to be_empty
  end
end
