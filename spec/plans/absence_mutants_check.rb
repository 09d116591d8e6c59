# frozen_string_literal: true

require 'open3'
require 'tmpdir'

# Each mutant drops one condition of the rule.
RSpec.describe 'The tests of a start without an absent member' do
  root = File.expand_path('../..', __dir__)
  mutants = {
    'start_rule' => {
      '$group.size * 2 > members().size' => 'true',
      '$inside.size == $report.companions.size' => 'true',
      "$report.view_record == 'galera'" => 'true',
      '$node.report.companions.sort == $report.companions.sort' => 'true',
      '$node.galera_witness and' => 'true and',
      'and !$node.unproven and $node.report.view' => 'and $node.report.view',
      'and $node.report.view_record' => '',
      '$recorded and ($recorded' => '!$recorded or ($recorded',
      '($recorded - $present.keys).empty' => 'true',
      'position_of($node.report) == $newest)' => 'true)',
      'reported_conflicts(reported()).empty' => 'true',
      '!$node.report or has_ordinary' => 'true or has_ordinary',
      'if !$absent.empty and can_do_without($absent)' => 'if true',
      "$wait_for_all_members\n      or" => '',
      '$name in $seen_members.primary or' => '',
      'or $name in $seen_members.minority' => '',
      'or !seen_primary().empty or' => 'or',
      '!$node.report.cannot_start' => '$node'
    },
    'start_texts' => { 'position_of($own) >= 0 and' => '$own and' },
    'evidence' => { '$line != $void_lines[$name]' => 'false' },
    'grants' => { 'with_missed_start(skipped())' => '$nodes' }
  }

  define_method(:failures_with) do |part, text, instead|
    Dir.mktmpdir do |copy|
      system('cp', '-r', '--parents', 'plans', 'types', 'spec/plans', 'metadata.json', copy, chdir: root,
                                                                                             exception: true)
      plan = "#{copy}/plans/cluster/#{part}.plan"
      File.write(plan, File.read(plan).sub(text, instead))
      output, = Open3.capture2e("#{root}/build/release/bin/planctl", 'test', 'spec/plans/absence.test.yaml',
                                chdir: copy)
      output.lines.grep(/^FAILED/)
    end
  end

  it 'pass without a change' do
    expect(failures_with('outage', '', '')).to eq([])
  end

  mutants.each do |part, changes|
    changes.each { |text, instead| it("fail without #{text}") { expect(failures_with(part, text, instead)).to be_any } }
  end
end
