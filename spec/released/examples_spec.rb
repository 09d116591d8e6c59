# frozen_string_literal: true

require 'open3'
require 'shellwords'
require 'yaml'
require_relative '../../tools/lib/releases'
require_relative '../support/site_catalog'
require_relative 'examples'

# What the docs and examples of the last release show, with the current code. The commands that need a cluster are in
# spec/tools/documented_commands_spec.rb.
RSpec.describe "the examples of release #{Releases.last}" do
  examples = Released::Examples.new(Releases.source(Releases.last))

  before(:all) do
    @folder = Dir.mktmpdir('released-examples')
    examples.write(@folder)
    File.symlink(Releases::PROJECT, File.join(@folder, 'modules/galera'))
  end

  after(:all) { FileUtils.remove_entry(@folder) }

  # Returns the standard output, the standard error and the status.
  def planctl(command)
    programs = ENV.fetch('PLAN_PROGRAMS', File.join(Releases::PROJECT, 'build/release/bin'))
    Open3.capture3({ 'TZ' => 'UTC' }, "#{programs}/planctl", *Shellwords.split(command).drop(1), chdir: @folder)
  end

  it 'are of each kind' do
    expect([examples.sessions, examples.commands, examples.plans, examples.manifests]).to all(satisfy(&:any?))
  end

  examples.sessions.each do |command, shown|
    it "gives the result that is shown for: #{command}" do
      output, errors, status = planctl(command)
      expect(status.exitstatus).to eq(shown.match?(/^FAILED|dead letter|"error":/) ? 3 : 0), output + errors
      expect(output.force_encoding('UTF-8')).to eq(shown) if command.start_with?('planctl run ')
    end
  end

  (examples.commands + examples.plans.map { |path| "planctl check #{path} --modulepath modules" }).each do |command|
    it "succeeds with: #{command}" do
      output, errors, status = planctl(command)
      expect(status).to be_success, output + errors
    end
  end

  context 'with its manifests' do
    include_context "with a site's catalog"

    def modulepath
      [SITE_MODULES, File.join(@folder, 'modules'), File.join(Releases::PROJECT, 'lab/modules')]
    end

    def use_production_hiera
      folder = File.join(@folder, 'examples/production')
      File.write("#{folder}/data/secrets.yaml", { 'secrets::backup_key' => 'a secret, long enough' }.to_yaml)
      site = "#{folder}/data/common.yaml"
      File.write(site, File.read(site).gsub(/\[(puppet|proxy1)\./, '[member.')) # the node that is compiled
      Puppet[:hiera_config] = "#{folder}/hiera.yaml"
    end

    # One manifest for each node definition, in which that one is the default.
    def for_each_node(manifest)
      Array.new([manifest.scan(/^node /).size, 1].max) do |chosen|
        manifest.gsub(/^node .*$/).with_index { |_, index| index == chosen ? 'node default {' : "node other#{index} {" }
      end
    end

    # With what the text around an excerpt takes for granted.
    def completed(manifest)
      undefined = manifest.scan(/profile::\w+/).uniq - manifest.scan(/^class (profile::\w+)/).flatten
      profiles = undefined.map { |name| "class #{name} {}\n" }
      lacks_member = manifest.include?('galera::synced') && !manifest.include?('galera::member')
      member = lacks_member ? "class { 'galera::member': cluster => 'cluster_1' }\n" : ''
      without_hiera = manifest.gsub(%r{lookup\('[\w:]+'\)|\bfile\('/root/[\w.]+'\)}, "'a secret of sufficient length'")
      [*profiles, member, with_greeter(without_hiera).gsub("'…'", "'#{'0' * 64}'")].join
    end

    # That module is the reader's own, and tools/try-plans provides the fact.
    def with_greeter(manifest)
      return manifest unless manifest.include?('greeter::')

      defines = "define greeter::group {}\ndefine greeter::node($group, $file) {}\n"
      defines + manifest.gsub(/\$\{facts\['try_plans.*?\}/, '')
    end

    examples.manifests.each do |block|
      it "compiles #{block.place}" do
        use_production_hiera if block.text.include?('galera::site(')
        for_each_node(completed(block.text)).each { |one| expect { agent_catalog(one) }.not_to raise_error }
      end
    end
  end
end
