# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'
require 'yaml'
require_relative '../../tools/lib/releases'

# db3 has the plan of docs/inheriting.md, and its server stops while db1 and db2 run.
RSpec.describe "may_start() in the heir of a member's plan" do
  root = File.expand_path('../..', __dir__)
  planctl = File.join(ENV.fetch('PLAN_PROGRAMS', File.join(root, 'build/release/bin')), 'planctl')
  heir = File.read("#{root}/docs/inheriting.md")[/^plan site::follower .*?^\}/m]
  gate = YAML.safe_load(File.read("#{root}/spec/plans/gate.test.yaml"), aliases: true)
  formation, failure = gate['tests'].values.first

  define_method(:play) do |galera, enabled|
    joins = '("${resources_to_sync}" =~ /Galera_member/)'
    steps = [formation, { 'resources' => { 'db3' => failure.dig('resources', 'db1') } },
             { 'run' => 'db3', 'expect' => { 'site::follower[db3]' => enabled ? joins : "!#{joins}" } }]
    db3 = { 'plan' => 'site::follower', 'set' => gate.dig('members', 'db3', 'set').merge('enabled' => enabled) }
    Dir.mktmpdir do |modules|
      FileUtils.mkdir_p("#{modules}/site/plans")
      File.symlink(galera, "#{modules}/galera")
      File.write("#{modules}/site/plans/follower.plan", heir)
      File.write("#{modules}/site/plans/cluster.plan",
                 'plan site::cluster inherits galera::cluster { type Follower = Site::Follower }')
      tests = gate.merge('plan' => 'site::cluster', 'files' => ['plans/cluster.plan'],
                         'members' => gate['members'].merge('db3' => db3), 'tests' => { 'a' => steps })
      File.write("#{modules}/site/heir.test.yaml", YAML.dump(tests))
      Open3.capture2e(planctl, 'test', "#{modules}/site/heir.test.yaml", '--modulepath', modules)
    end
  end

  { 'the last release' => -> { Releases.source(Releases.last) }, 'this release' => -> { root } }.each do |name, source|
    { 'lets it join' => true, 'keeps its server stopped' => false }.each do |effect, enabled|
      it "#{effect} by returning #{enabled}, with the plans of #{name}" do
        output, status = play(source.call, enabled)
        expect(status).to be_success, output.gsub(/^ +\d+\.\d+ .*\n/, '')
      end
    end
  end
end
