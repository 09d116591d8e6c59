# frozen_string_literal: true

require 'json'
require_relative '../../tools/lib/releases'
require_relative '../sites/compiler'

# A Puppet Server loads a resource type once, from the first environment that uses it. So the present manifests must do
# with the types of the last release, which a site still has in production while it tries this one in a branch.
RSpec.describe "the present code in a compiler that has compiled release #{Releases.last}" do
  member = "class { 'galera::member': cluster => 'c' }"
  declarations = {
    'arbitrator' => "galera::arbitrator { 'a': cluster => 'c' }",
    'backup' => "#{member} galera::backup { 'b': cluster => 'c', key => '#{'k' * 32}' }",
    'cluster' => "include galera::orchestrator galera::cluster { 'c': cluster_size => 3 }",
    'follower' => "include galera galera::follower { 'f': cluster => 'c' }",
    'haproxy' => "galera::haproxy { 'c': }",
    'host' => "include galera galera::host { 'h': cluster => 'c' }",
    'leader' => "include galera galera::leader { 'l': cluster => 'c' }",
    'member' => "#{member} include galera::reboot, galera::synced",
    'replica' => "class { 'galera::replica': cluster => 'c', repository => '/mnt/backup', key => '#{'k' * 32}' }",
    'rolling_group' => "include galera::orchestrator galera::rolling_group { 'g': }",
    'rolling_service' => "service { 's': } galera::rolling_service { 's': group => 'g', health_command => 'true' }"
  }
  # What the last release cannot declare
  additions = { 'commands' => "galera::rolling_service { 's': group => 'g', before_restart => 'true' }" }

  def errors(compiler, manifests, files = {})
    os = { 'family' => 'Debian', 'name' => 'Debian', 'release' => { 'major' => '12', 'full' => '12.0' } }
    facts = JSON.generate('os' => os, 'kernel' => 'Linux', 'networking' => { 'ip' => '192.0.2.1' })
    site = manifests.map { |name, text| "node '#{name}' { #{text} }\n" }.join
    # Puppet freezes a node's facts, so each gets a copy.
    nodes = manifests.keys.map { |name| { name: name, facts: JSON.parse(facts), extensions: {} } }
    compiler.start(files.merge('manifests/site.pp' => site), nodes)
    manifests.keys.zip(compiler.results.map { |result| result[:error] }).to_h.compact
  end

  # As a module of the environment, which hides the compiler's own
  def present_module
    paths = Dir.glob("{#{Sites::Compiler::PARTS.join(',')}}{,/**/*}", base: Releases::PROJECT)
    files = paths.grep_v(%r{/(bin|native)/}).select { |path| File.file?(File.join(Releases::PROJECT, path)) }
    files.to_h { |path| ["modules/galera/#{path}", File.binread(File.join(Releases::PROJECT, path))] }
         .merge('modules/galera/files/bin/galera-watch.sha256' => 'f' * 64)
  end

  it 'compiles each define' do
    compiler = Sites::Compiler.new(Releases.source(Releases.last))
    expect(errors(compiler, declarations)).to eq({})
    expect(errors(compiler, declarations.merge(additions), present_module)).to eq({})
  ensure
    compiler&.close
  end

  it 'has a declaration of each public define' do
    manifests = Dir.glob("#{Releases::PROJECT}/manifests/**/*.pp").map { |path| File.read(path, encoding: 'UTF-8') }
    defines = manifests.grep_v(/@api private/).filter_map { |text| text[/^define galera::(\S+)/, 1] }
    expect(defines - declarations.keys).to eq(['orchestrating_process']) # galera::cluster declares it
  end
end
