# frozen_string_literal: true

require 'open3'
require 'tmpdir'

# Each mutant breaks one rule. It must fail the search that is named beside it, or else a test of group.test.yaml.
RSpec.describe 'The tests of restarts in turns' do
  root = File.expand_path('../..', __dir__)
  mutants = {
    'turns' => {
      'more than at_once get a turn' => ['$key).size < $at_once', '$key).size <= $at_once', 'reaches all three'],
      'a turn does not count as away' => ['$node.has_turn or !$node.report', '!$node.report', 'reaches all three'],
      'a failed restart ends the turn' => [' or $node.report.away } }', ' } }', 'fails or is skipped'],
      'a node that has not reported is not away' => ['!$node.report or $node.report.away',
                                                     "$node.dig('report', 'away')"],
      'a node that has left stays' => ['else { $nodes - "${value}" }', 'else { $nodes }'],
      'a node that has left keeps its place' => ['$line  = $line - "${value}"', '', 'leaves while'],
      'a report that does not ask keeps the place' => ['{ $line - $key } elsif', '{ $line } elsif'],
      'a late turn is passed on' => ['elsif $was.has_turn', 'elsif false'],
      'the newest request goes first' => ['($line + $key).unique', '([$key] + $line).unique'],
      'a run waits for a node that is stuck' => ['(stuck() - $key).size >= $at_once', 'false'],
      'only one refusal is sent' => ["$line = $line - $key\n    $ -> ready", '$line = $line - $key'],
      'the window is ignored' => ['!window_is_open() and', 'false and'],
      'a correction waits for the window' => [" and !$nodes[$key].dig('report', 'away')", ''],
      'an excluded node still counts' => ['{ !$node.excluded_by }', '{ $node }'],
      'an excluded node keeps its place' => ['$line  = $line - $named.keys', ''],
      'a lost store gives turns' => ['last_loss() > $resumed_loss', 'false'],
      'reports outlive a loss of the store' => ['$node + { report => undef }', '$node']
    },
    'service' => {
      'an answer to an earlier run counts' => ['where $answer.run == $done.run ', ''],
      'a refusal counts as a turn' => ['if $answer.refusal {', 'if false {', 'fails or is skipped'],
      'a failed restart is not reported' => ['if $now.restarted or ', 'if ', 'fails or is skipped'],
      'a stopped service is not reported' => ["elsif !$now.running { 'down' }", ''],
      'a failed check is not reported' => ["elsif $now.unhealthy { 'unhealthy' }", ''],
      'a stopped service asks' => ['{ $now.running and', '{'],
      'an unhealthy service asks' => ['!$now.unhealthy and ', ''],
      'a run asks again after its restart' => [" and $now.step != 'restart'", ''],
      'a skipped service restarts' => ['($done.failed + $done.skipped)', '$done.failed', 'service is down'],
      'a failed service restarts' => ['($done.failed + $done.skipped)', '$done.skipped'],
      'a service in noop restarts' => ['$now.noop or ', ''],
      'a node does not leave' => ['release(self)', '']
    },
    'group' => {
      'a waiting node is not named' => ["if !$node.dig('report', 'pending') or $key in away()", 'if true',
                                        'fails or is skipped']
    }
  }

  # planctl exits with 3 for a failed test or search, and with 1 for a plan that does not compile.
  define_method(:exit_code_with) do |part, text, instead, world = nil|
    Dir.mktmpdir do |copy|
      system('cp', '-r', '--parents', 'plans', 'types', 'spec/plans', 'metadata.json', copy,
             chdir: root, exception: true)
      plan = "#{copy}/plans/rolling/#{part}.plan"
      raise "#{part}.plan does not have #{text}" unless File.read(plan).include?(text)

      File.write(plan, File.read(plan).sub(text) { instead })
      words = world ? ['verify', 'searches.test.yaml', '--only', world] : %w[test group.test.yaml]
      output, status = Open3.capture2e("#{root}/build/release/bin/planctl", *words, chdir: "#{copy}/spec/plans/rolling")
      status.exitstatus == 3 && !output.match?(/^FAILED/) ? output : status.exitstatus
    end
  end

  it 'pass without a change' do
    expect(exit_code_with('turns', '', '')).to eq(0)
  end

  mutants.each do |part, changes|
    changes.each { |fault, change| it("fail if #{fault}") { expect(exit_code_with(part, *change)).to eq(3) } }
  end
end
