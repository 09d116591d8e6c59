# frozen_string_literal: true

require 'puppet_x/galera/comparison/pace'

RSpec.describe PuppetX::Galera::Comparison::Pace do
  subject(:pace) { described_class.new }

  # The rows of the transactions after the first 50
  def settled(commit:, row:)
    Array.new(100) { pace.rows.tap { |rows| pace.committed(commit + (rows * row)) } }.drop(50)
  end

  [0.002, 0.06, 0.3].each do |commit|
    it "fills about 50 ms with rows where a commit takes #{commit} s" do
      expect(settled(commit: commit, row: 0.0002)).to all(be_between(125, 500))
    end
  end

  it 'takes very large rows one by one' do
    expect(settled(commit: 0.002, row: 2)).to all(eq(1))
  end

  it 'does not take a stall for the time of a commit' do
    4.times { pace.failed }
    pace.committed(30)
    expect(settled(commit: 0.002, row: 0.01)).to all(be <= 10)
  end

  it 'halves the rows after a conflict, down to one' do
    expect(Array.new(4) { pace.tap(&:failed).rows }).to eq([5, 2, 1, 1])
  end
end
