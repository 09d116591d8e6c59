# frozen_string_literal: true

require_relative 'differences'

RSpec.describe Sites::Differences do
  let(:entry) { { 'findings' => ['vanished: a::* in File[*] content'], 'reason' => 'Unused.' } }
  let(:summary) { 'vanished: a::key in File[/etc/a] content' }

  def list(changes = {})
    described_class.new([entry.merge(changes).compact])
  end

  it 'excuses a listed finding, and no other' do
    expect(list.excuse?(summary, [])).to be(true)
    expect(list.excuse?(summary.sub('vanished', 'changed'), [])).to be(false)
    expect(list.excuse?("#{summary}.key", [])).to be(false)
  end

  it 'excuses it only on the nodes that the entry names' do
    expect([%w[far], []].map { |traits| list('nodes' => 'far').excuse?(summary, traits) }).to eq([true, false])
  end

  [{ 'reason' => nil }, { 'reason' => ' ' }, { 'findings' => [] }].each do |change|
    it "refuses an entry with #{change}" do
      expect { list(change) }.to raise_error(described_class::Invalid, /lacks its #{change.keys.first}/)
    end
  end

  it 'refuses a misspelt key, which would widen the entry' do
    expect { list('node' => 'far') }.to raise_error(described_class::Invalid, /unknown key node/)
  end
end
