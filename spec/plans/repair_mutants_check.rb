# frozen_string_literal: true

require 'open3'
require 'tmpdir'

# Each mutant drops one condition of plans/cluster/repair_rule.plan.
RSpec.describe 'The search around a repair' do
  root = File.expand_path('../..', __dir__)
  # By the invariant that must then fail: the text, what replaces it, and a world that shows it
  mutants = {
    'loses_no_data()' => [
      ['covers($donor, $name, $one) or (', 'true or (', 'vanishes'],
      ['$name in $one.failed and is_with', 'true and is_with', 'vanishes'],
      ['and is_with_majority($donor, $one)', '', 'two members fail'],
      ['!$now.serving[$name].has_own_rows and ', '', 'do not replicate'],
      [' and !has_failed($donor, $now)', '', 'two members fail'],
      ['{ $one.after_ddl }', '{ $one }', 'index of its own'],
      ["if $member { ['all'] }", "if $member { ['marked', 'all'] }", 'older row'],
      ['if $open.any |$one| { $one.rewritable }', 'if false', 'the values differ'],
      ['($lacking + $all)[0]', '$all[0]', 'a computed column']
    ],
    'keeps_a_writer()' => [
      ["if $name == $source { return('sound') }", '', 'the values differ'],
      ['if $now.writer in $sound or $sound.empty', 'if true', 'fails to add'],
      ["if has_failed($name, $now) { return('failed') }", '', 'fails to add']
    ],
    'readers_agree()' => [[' or $own != differences_of($source, $now)', '', 'vanishes']],
    'is_healthy_only_if_equal()' => [
      ['$now.uneven and', 'false and', 'index of its own'],
      ['$now.serving.keys.map |$name| { differences_of($name, $now) }', '[differences_of("${now.writer}", $now)]',
       'index of its own']
    ],
    'asks_with_reason()' => [['$server.compared.circumstances == $now.circumstances', 'true', 'vanishes']]
  }

  define_method(:search) do |text = '', instead = '', *options|
    Dir.mktmpdir do |copy|
      system('cp', '-r', '--parents', 'plans', 'types', 'spec/plans/repairs', 'metadata.json', copy, chdir: root,
                                                                                                     exception: true)
      plan = "#{copy}/plans/cluster/repair_rule.plan"
      expect(File.read(plan)).to include(text)
      File.write(plan, File.read(plan).sub(text) { instead })
      Open3.capture2e("#{root}/build/release/bin/planctl", 'verify', *options, 'spec/plans/repairs', chdir: copy)
    end
  end

  it 'S37 S38 S39 S40: finds no fault in any order of failures, returns, exclusions, votes and moves of the writer' do
    output, status = search
    expect(status).to be_success, output
  end

  mutants.each do |invariant, changes|
    changes.each do |text, instead, world|
      it "finds that #{invariant} fails without #{text}" do
        expect(search(text, instead, '--only', world).first).to include("does not always hold: #{invariant}")
      end
    end
  end
end
