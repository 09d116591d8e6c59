# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'
require 'yaml'

# db1 and db2 prove that db3, which is away, has nothing newer.
RSpec.describe "an heir's veto while a member is away" do
  root = File.expand_path('../../..', __dir__)
  planctl = File.join(ENV.fetch('PLAN_PROGRAMS', File.join(root, 'build/release/bin')), 'planctl')
  absence = YAML.safe_load(File.read("#{root}/spec/plans/absence.test.yaml"), aliases: true)
  outage = absence['tests'].values.first.first(3)
  wait = "{ 'for' => 'all', 'risk' => 'none', 'next' => 'wait' }"
  all_held = "members().all |$_, $node| { $node.dig('report', 'held') }"

  define_method(:play) do |function, steps|
    skip 'planctl is not built (tools/build-release)' unless File.executable?(planctl)
    Dir.mktmpdir do |modules|
      FileUtils.mkdir_p("#{modules}/site/plans")
      File.symlink(root, "#{modules}/galera")
      File.write("#{modules}/site/plans/heir.plan", "plan site::heir inherits galera::cluster {\n  #{function}\n}\n")
      tests = absence.merge('plan' => 'site::heir', 'files' => ['plans/heir.plan'],
                            'tests' => { 'a' => outage + steps })
      File.write("#{modules}/site/heir.test.yaml", YAML.dump(tests))
      output, status = Open3.capture2e(planctl, 'test', "#{modules}/site/heir.test.yaml", '--modulepath', modules)
      expect(status).to be_success, output.gsub(/^ +\d+\.\d+ .*\n/, '')
    end
  end

  ["function obstacle() { if members().any |$_, $node| { $node.report.seqno < 0 } { #{wait} } }",
   "function missing() { if $was_born and !(#{all_held}) { #{wait} } }",
   "function starters() { if !$was_born or #{all_held} { members() } else { {} } }"].each do |function|
    it "waits for it, and starts when it is back, with #{function[/\w+\(\)/]}" do
      play(function, [{ 'after' => '30s', 'run' => %w[db1 db2], 'expect' => '$grants == 0' },
                      { 'run' => %w[db3 db1 db2 db3 db1 db2], 'expect' => "has_grant('db1')" }])
    end
  end

  ['', "function missing() { ['db1', 'db2', 'db3'] - members().keys }"].each do |function|
    it "starts without it if the heir has #{function.empty? ? 'no veto' : 'an unrelated function of that name'}" do
      play(function, [{ 'after' => '30s', 'run' => %w[db1 db2], 'expect' => "has_grant('db1')" }])
    end
  end
end
