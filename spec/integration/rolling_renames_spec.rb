# frozen_string_literal: true

require_relative '../support/site_catalog'
require_relative '../support/certificates'

# A node has the state of Galera::Rolling_service[cache] in the group `cache`, and its manifest changes.
RSpec.describe 'a galera::rolling_service that is removed without leaving its group' do
  include_context "with a site's catalog"

  let(:old) { 'Galera::Rolling_service[cache]' }

  before do
    Puppet[:certname] = 'member.example.com'
    Puppet[:ssldir] = path('ssl')
    Certificates.write(path('ssl'), Puppet[:certname])
    site_facts['plan_processes'] = [old]
    state = { process: { certname: Puppet[:certname], resource: old }, plan: 'galera::rolling::service',
              conversation: { cluster: 'cache', received: 1 },
              engine: { processes: [{ variables: { service: { value: 'cache' } } }] } }
    FileUtils.mkdir_p(File.dirname(file = PuppetX::Plan::Run.state_file(old)))
    File.write(file, JSON.generate(state))
  end

  def processes(manifest)
    found = agent_catalog(manifest).resources.select { |resource| resource.type == :plan_process }
    found.map { |process| process.identity.reference[/\[(.*)\]/, 1] }
  end

  it 'is not continued by another service in another group' do
    expect(processes("galera::rolling_service { 'queue': group => 'queue' }")).to eq(['queue'])
  end

  it 'is continued under another title' do
    expect(processes("galera::rolling_service { 'new': group => 'cache', service => 'cache' }")).to eq(['cache'])
  end

  it 'gives its place in the group to the service that replaces it' do
    expect(processes("galera::rolling_service { 'queue': group => 'cache' }")).to eq(['cache'])
  end

  it 'is not continued by two services at once' do
    expect(processes("galera::rolling_service { ['a', 'b']: group => 'cache' }")).to eq(%w[a b])
  end
end
