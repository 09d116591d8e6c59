# frozen_string_literal: true

require 'open3'
require 'tmpdir'

# Each mutant breaks one rule. It must fail the search that is named beside it, or else one of the tests.
RSpec.describe 'The tests of restarts in turns' do
  root = File.expand_path('../..', __dir__)
  mutants = {
    'turns' => {
      'more than at_once get a turn' => ['if $room > 0 or', 'if $room >= 0 or', 'pauses between'],
      'a turn does not count as away' => ["$away      = $away - $key + $key\n    $line ", '$line ', 'resumes'],
      'a failed restart ends the turn' => ['if $report.away { $away - $key + $key }', 'if false { $away }',
                                           'before or after'],
      'a node that has not reported is not away' => ["$away      = $away - $key + $key\n      $unst", '$unst'],
      'a node that has left stays' => ['$nodes = $nodes - $key', '', 'leaves while'],
      'a node that has left stays in the line' => ["\"${value}\"\n    $line = $line - $key", '"${value}"',
                                                   'leaves while'],
      'a report that does not ask stays in the line' => ['$place) } else { $line - $key }', '$place) } else { $line }'],
      'a run that has given up stays in the line' => [' and $report.waits != false', ''],
      'a node loses its place with its run' => ['$was.place.lest || { $last_place + 1 }', '$last_place + 1'],
      'the newest request goes first' => ['return($line - $key + $key)', 'return([$key] + ($line - $key))'],
      'a turn needs no acceptance' => ['accepted => false', 'accepted => true', 'have ended'],
      'an offer never expires' => ['when $offer != undef after 10s', 'when false', 'have ended'],
      'an offer outlives its reason' => ['$offer.key == next_turn() and ', '$offer.key in $line and '],
      'a run waits for a node that is stuck' => ['$stuck) >= $at_once', '$stuck) >= 9'],
      'a node waits for itself' => ['{ $stuck.broken } else { 1 }', '{ $stuck.broken } else { 0 }'],
      'corrections wait for each other' => ['{ $stuck.broken } else', '{ 1 } else'],
      'a correction ignores all that are stuck' => ['{ $stuck.broken } else', '{ $stuck.all } else'],
      'a failed command counts as a broken service' => [' and !$report.failed }', ' }'],
      'only one refusal is sent' => ["{ !$gone[$key] }\n    $ -> ready", '{ !$gone[$key] }'],
      'the window is ignored' => ['!window_is_open() and', 'false and'],
      'a correction waits for the window' => [' and !$is_correction', ''],
      'a failed command needs no window' => [" and $node.report.failed != 'before'", ''],
      'the next node does not wait for the pause' => [' - $resting', '', 'pauses between'],
      'the pause between nodes never ends' => ['$resting - 1', '$resting', 'pauses between'],
      'no pause follows a repair' => ["$was.dig('report', 'away') or ", ''],
      'a pause follows an unused turn' => ['$was.has_turn and !$report.asks', '$was.has_turn'],
      "an operator's pause is ignored" => ['elsif $paused', 'elsif false', 'pauses and resumes'],
      "an operator's restart waits for the window" => [' and !$node.order {', ' {'],
      "an operator's restart is repeated" => ["$is_done = $was.order == 'begun'", '$is_done = false'],
      "an earlier restart counts as the operator's" => ["$was.order == 'begun'", '$was.has_turn'],
      "a later run counts as the operator's restart" => [" and $report.run == $was.dig('report', 'run')", ''],
      "a failed check counts as the operator's restart" => [" and $report.away in [undef, 'restarted']", ''],
      "a failed command counts as the operator's restart" => [" and $report.failed != 'before'", ''],
      'a cancelled restart happens' => ['$node.report.ordered and !$node.order', 'false'],
      'a group has no limit' => ['$nodes.size < max_nodes()', 'true'],
      'a lost store gives turns' => ['last_loss() > $resumed_loss', 'false'],
      'reports outlive a loss of the store' => ['$away       = members().keys', '']
    },
    'commands' => {
      'an excluded node still counts' => ['$away  = $away - $named.keys', ''],
      'an excluded node stays in the line' => ['$line  = $line - $named.keys', ''],
      'a forgotten node stays' => ['$nodes = $nodes - $named.keys', ''],
      'an earlier end of a pause counts' => ["$paused.dig('timer') == $end.timer", 'true'],
      'the end of a pause ends the doubt' => ["      $paused = undef\n      'the",
                                              "      $paused = undef\n$resumed_loss = last_loss()\n'the"]
    },
    'service' => {
      'an answer to an earlier run counts' => ['where $answer.run == $done.run awaiting', 'awaiting'],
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
      'a failed command is not reported' => [' or $now.failed', '', 'before or after'],
      'a refused change restarts' => ['$now.refused =~ Array[String, 1]', 'false', 'refuses the change'],
      'a service restarts before the one that it follows' => ['elsif $now.behind =~ Array[String, 1]', 'elsif false'],
      'a run does not give up' => ['Timespan($wait - 2)', 'Timespan($wait + 2)'],
      "an operator's restart passes all obstacles" => ['!$asks and may_ask($now, $done)', '!$asks'],
      'a node does not leave' => ['release(self)', '']
    },
    'group' => {
      'a waiting node is not named' => ['if !needs_turn($node) or is_away($node)', 'if true', 'fails or is skipped']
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
      words = world ? ['verify', '.', '--only', world] : %w[test .]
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
