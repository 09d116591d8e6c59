# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../support/large_group'

# Each function that goes through all nodes must stay within the engine's limit of steps.
RSpec.describe 'a rolling group at its limit of 1,000 services' do
  subject(:group) { LargeGroup.new(1001, File.expand_path('../..', __dir__)) }

  let(:nodes) { group.nodes.take(1000) }

  after { group.stop }

  def codes
    group.overview.values_at('problems', 'notices').flatten.map { |entry| entry['code'] }.tally
  end

  it 'refuses one more, gives turns and takes commands while all wait, and has a status when all have failed' do
    group.join
    expect(group.nodes.last.answer).to eq('group_full')
    group.order('restart_requests', { task: 'restart' })
    group.ask(nodes)
    expect(codes).to eq('group_full' => 1, 'turn_taken' => 1, 'turn_wanted' => 999)
    group.take_turns(nodes.take(3))
    group.order('pause_requests', {})
    expect(nodes.last.answer).to eq('paused')
    group.each_run(nodes) { |node| node.check(away: 'restarted', pending: true) }
    expect(codes).to eq('group_full' => 1, 'restart_failed' => 1000, 'turns_paused' => 1)
    group.order('resume_requests', true)
    group.ask(nodes.last(1))
    expect(nodes.last.answer).to eq('others_away')
  end
end
