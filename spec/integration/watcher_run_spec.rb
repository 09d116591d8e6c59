# frozen_string_literal: true

require_relative '../support/plan_helper'
require_relative '../support/situation'

# Real agents with the native library: a regular run, and then the command that it has left for galera-watch.
RSpec.describe 'an agent run that galera-watch starts' do
  include_context 'with Puppet'
  include PlanHelper

  around do |example|
    Dir.mktmpdir('watcher-run') do |directory|
      @work = directory
      example.run
    end
  end

  before do
    skip 'plan_engine.so is not built for this Ruby' unless NativeLibrary.path

    Node.write_plugins(path('lib'), native: true)
    source = path('lib/puppet_x/plan/watcher/watch_card.rb')
    File.write(source, File.read(source).sub(PuppetX::Plan::WatchCard::DIRECTORY, path('watch')))
    FileUtils.mkdir_p([path('node'), path('watch')])
    %w[vardir statedir codedir].each { |name| Puppet[name.to_sym] = path(name) }
  end

  after { node.close }

  let(:node) { Node.new(path('node'), path('lib')) }

  def regular_run(release, *options)
    node.cache(compile_data(Situations.manifest(node, 'secret_after_site', <<~PUPPET)))
      file { '~/site': content => '#{release}' }
      exec { '/bin/false': }
      demo::host { 'm': takes_over => [['Service', 'db']], parameters => { 'secret' => Sensitive('#{release}') } }
      event { 'installed': to => Demo::Host['m'] }
    PUPPET
    node.start(['agent', '--onetime', '--no-daemonize', *options]).wait
  end

  def watcher_run
    command = JSON.parse(File.read(Dir.glob(path('watch/*.json')).first)).dig('agent', 'command')
    node.start([*command.drop_while { |word| word != 'agent' }, '--detailed-exitcodes', '--logdest=console'])
  end

  def site_files
    files = Dir.glob(node.path('{site,hook,publicdir/*,vardir/state/*.{yaml,txt},vardir/client_data/**/*.json}'))
    files.to_h { |file| [file, File.read(file)] }
  end

  it "applies the plan's resources as last approved, and touches nothing of the site's" do
    regular_run('approved')
    regular_run('unapproved', '--noop')
    File.write(node.path('site'), 'by hand')
    FileUtils.rm_r([node.path('out'), node.path('vardir/state/galera')])
    File.write(node.path('confdir/puppet.conf'), <<~CONF)
      prerun_command = /usr/bin/touch #{node.path('hook')}
      postrun_command = /usr/bin/touch #{node.path('hook')}
      environment = other
      strict_environment_mode = true
    CONF
    before = site_files
    run = watcher_run
    expect(run.wait).to eq(2), run.output
    expect(File.read(node.path('out'))).to eq('approved')
    expect(site_files).to eq(before)
    report = File.read(Dir.glob(path('watch/*.d/lastrunreport')).first)
    expect(report).to include("Demo::Host[m]/File[#{node.path('out')}]")
    expect(report + run.output).not_to include('approved')
    expect(watcher_run.wait).to eq(0)
  end
end
