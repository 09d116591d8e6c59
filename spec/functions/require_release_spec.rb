# frozen_string_literal: true

require_relative '../support/plan_helper'

RSpec.describe 'galera::require_release' do
  include_context 'with a plan run'

  def modulepath
    [path('modules')]
  end

  # The module as it is checked out, with nothing built in it.
  before do
    parts = Dir.glob('{*,files/*,lib/{facter,puppet},lib/puppet_x/{plan,galera/[^n]*}}', base: PlanHelper::MODULE_ROOT)
    parts -= %w[files files/bin lib]
    parts.each { |part| link(File.join(PlanHelper::MODULE_ROOT, part), part) }
    allow(CompilerLibrary.checker).to receive(:check)
  end

  def link(target, part)
    FileUtils.mkdir_p(File.dirname(path("modules/galera/#{part}")))
    File.symlink(target, path("modules/galera/#{part}"))
  end

  # A type that is first loaded on a server has no providers, which later examples need.
  def on_a_server
    Dir.children("#{PlanHelper::MODULE_ROOT}/lib/puppet/type").each { |file| Puppet::Type.type(file[/\w+/]) }
    Puppet.settings.preferred_run_mode = :server
  end

  {
    'a member' => "galera::host { 'm': cluster => 'c' }",
    'an arbitrator' => "galera::arbitrator { 'a': cluster => 'c' }",
    "the orchestrator's host" => 'include galera::orchestrator',
    'a cluster' => "galera::cluster { 'c': }",
    'a plan of your own' => "$bundle = galera::plan_bundle('galera::host')"
  }.each do |what, manifest|
    it "refuses the source for #{what}, and says what to write into the Puppetfile" do
      on_a_server
      expect { compile(manifest) }
        .to raise_error(Puppet::Error, %r{modules/galera is a source .* mod 'galera', git: 'URL', ref: 'release'})
    end
  end

  it 'refuses it for `puppet apply`, too' do
    Puppet[:name] = Puppet::Application.find('apply').new.name
    expect { compile('include galera::orchestrator') }.to raise_error(Puppet::Error, /galera is a source checkout/)
  end

  it 'has nothing against it in tests of manifests' do
    expect { compile('include galera::orchestrator') }.not_to raise_error
  end

  it 'has nothing against a release, nor against a source with its native parts in place' do
    on_a_server
    File.delete(path('modules/galera/native'))
    expect { compile('include galera::orchestrator') }.not_to raise_error
    link(File.join(PlanHelper::MODULE_ROOT, 'native'), 'native')
    FileUtils.mkdir_p(path('modules/galera/files/bin'))
    expect { compile('include galera::orchestrator') }.not_to raise_error
  end
end
