# frozen_string_literal: true

require_relative '../support/plan_helper'
require_relative '../support/certificates'
require 'facter'

# A node has the state of a released version as Galera::Host[cluster_member], and its manifest changes. The defines,
# the fact and the functions are the real ones; the class `galera` and the engine are the spec's own.
RSpec.describe 'a member whose resource is renamed' do
  include_context 'with a plan run'

  let(:certname) { 'member.example.com' }
  let(:old) { 'Galera::Host[cluster_member]' }
  let(:cards) { path('galera-watch') }
  let(:renamed) { "galera::host { 'member': cluster => 'cluster_1' }" }

  before do
    FileUtils.mkdir_p([path('modules/galera/manifests'), path('modules/galera/plans'), cards])
    FileUtils.ln_s(%w[lib types].map { |name| "#{PlanHelper::MODULE_ROOT}/#{name}" }, path('modules/galera'))
    %w[host leader follower arbitrator].each do |name|
      FileUtils.cp("#{PlanHelper::MODULE_ROOT}/manifests/#{name}.pp", path('modules/galera/manifests'))
      File.write(path("modules/galera/plans/#{name}.plan"), "plan galera::#{name} { }")
    end
    File.write(path('modules/galera/manifests/init.pp'),
               "class galera ($service_name = 'db', $config_file = '/my.cnf', $wsrep_provider = '/g.so') { }")
    File.write(path('modules/galera/manifests/watcher.pp'), 'class galera::watcher { }')
    Puppet[:certname] = certname
    Puppet[:ssldir] = path('ssl')
    Certificates.write(path('ssl'), certname)
    stub_const('PuppetX::Plan::WatchCard::DIRECTORY', cards)
    allow(Puppet.run_mode).to receive(:agent?).and_return(true)
    allow(CompilerLibrary.checker).to receive(:check)
    store(old)
  end

  def modulepath
    [path('modules')]
  end

  def more_facts
    Facter.clear
    load "#{PlanHelper::MODULE_ROOT}/lib/facter/plan_processes.rb"
    { 'plan_processes' => Facter.value(:plan_processes) }
  end

  # State, marker and card, as a run of this resource leaves them.
  def store(reference, release: 'e3c8b93', plan: 'galera::host', node: certname, conversation: {})
    text = File.read("#{PlanHelper::MODULE_ROOT}/native/tests/testdata/released/#{release}/healthy/db1.json")
    state = JSON.parse(text.gsub(old, reference).gsub('db1.lab.test', node)).merge('plan' => plan)
    state['conversation'].merge!(conversation)
    file = PuppetX::Plan::Run.state_file(reference)
    FileUtils.mkdir_p(File.dirname(file))
    File.write(file, JSON.generate(state))
    File.write(file.sub(/json\z/, 'taken'), '{}')
    File.write(File.join(cards, File.basename(file)), JSON.generate('service' => 'db.service'))
  end

  # The titles of the files in the state directory, and of the cards.
  def titles
    [File.join(Puppet[:statedir], 'galera'), cards].map do |directory|
      Dir.children(directory).map { |name| name[/%5B(.*)%5D/, 1] }.uniq.sort
    end
  end

  def resources
    FakeSession.opened.map { |session| session.config['process']['resource'] }
  end

  def admitted(session)
    JSON.parse(session.config['admission'].split('.')[1].tr('-_', '+/').unpack1('m')).values_at('cluster', 'resource')
  end

  %w[b896a25 e3c8b93 63d3abb].product(%w[host leader follower]).each do |release, define|
    it "continues the process of #{release} as galera::#{define}, with an admission for it" do
      store(old, release: release)
      FakeSession.prepare(wants: ['installed'])
      run = apply(<<~PUPPET)
        galera::#{define} { 'member': cluster => 'cluster_1' }
        -> event { 'installed': to => Galera::#{define.capitalize}['member'] }
      PUPPET
      expect(resources).to eq([old])
      expect(run.session.config['state_file']).to eq(PuppetX::Plan::Run.state_file(old))
      expect(admitted(run.session)).to eq(['cluster_1', old])
      expect(run.session.told(:event).length).to eq(1)
      expect(titles).to eq([%w[cluster_member]] * 2)
      expect(JSON.parse(File.read(Dir.glob("#{cards}/Galera*.json").first))['process']['resource']).to eq(old)
    end
  end

  it 'continues an arbitrator, and never a process of the other kind' do
    store('Galera::Arbitrator[old]', plan: 'galera::arbitrator')
    apply("galera::arbitrator { 'new': cluster => 'cluster_1' }")
    expect(resources).to eq(['Galera::Arbitrator[old]'])
  end

  it 'leaves as the process that joined' do
    run = apply(renamed.sub('cluster =>', 'ensure => absent, cluster =>'))
    expect([resources, run.session.told(:leaving).length]).to eq([[old], 1])
    expect(titles).to eq([[], []])
  end

  it 'does not leave if the old title is declared absent beside the new one' do
    run = apply("galera::host { 'cluster_member': ensure => absent, cluster => 'cluster_1' } #{renamed}")
    expect([resources, run.session.told(:leaving)]).to eq([[old], []])
  end

  it 'does not take the process of another resource in the catalog' do
    apply("galera::host { 'cluster_member': cluster => 'cluster_1' } galera::host { 'b': cluster => 'cluster_2' }")
    expect(resources).to contain_exactly(old, 'Galera::Host[b]')
  end

  it 'does not continue the state of another certname, as on a cloned machine' do
    store(old, node: 'original.example.com')
    apply(renamed)
    expect(resources).to eq(['Galera::Host[member]'])
    expect(titles.last).to eq(%w[member])
  end

  it 'keeps the name under which it joined, and says so' do
    run = apply(renamed.sub('cluster =>', "host => 'other', cluster =>"))
    expect(run.session.config['parameters']['host']).to eq(certname)
    expect(run.messages(:warning)).to include(/keeps host => 'member.example.com'.*'other'/)
  end

  it 'takes another name before it has started its database' do
    File.unlink(PuppetX::Plan::Run.state_file(old).sub(/json\z/, 'taken'))
    run = apply(renamed.sub('cluster =>', "host => 'other', cluster =>"))
    expect(run.session.config['parameters']['host']).to eq('other')
  end

  it 'sends the watcher to the renamed cluster, also if the process moves after the catalog is applied' do
    move = lambda do |session, _seconds|
      session.status_hash['cluster'] = 'shop'
      { 'kind' => 'settled' }
    end
    FakeSession.prepare(status: { 'cluster' => 'cluster_1' }, script: [move])
    apply(renamed.sub('cluster_1', 'shop'))
    expect(JSON.parse(File.read(Dir.glob("#{cards}/Galera*.json").first))['cluster']).to eq('shop')
  end

  context 'when an earlier release has begun a second process for the new title' do
    before { store('Galera::Host[member]', conversation: { 'received' => 1 }) }

    it 'continues the one that was the member, and removes state and card of the other' do
      apply(renamed)
      expect(resources).to eq([old])
      expect(titles).to eq([%w[cluster_member]] * 2)
    end

    it 'removes nothing in a noop run' do
      Puppet[:noop] = true
      apply(renamed)
      expect(titles).to eq([%w[cluster_member member]] * 2)
    end

    it 'continues the one that is in the declared cluster' do
      store(old, conversation: { 'cluster' => 'cluster_0' })
      apply(renamed)
      expect(resources).to eq(['Galera::Host[member]'])
      expect(titles.first).to eq(%w[cluster_member member])
    end
  end
end
