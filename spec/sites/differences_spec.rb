# frozen_string_literal: true

require_relative 'differences'

RSpec.describe Sites::Differences do
  let(:entry) { { 'release' => '0.7.0', 'findings' => ['vanished: a::* in File[*] content'], 'reason' => 'Unused.' } }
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

  { ['0.6.0', '0.7.0'] => true, ['0.5.0', nil] => true, ['0.7.0', nil] => false, ['0.5.0', '0.6.0'] => false }
    .each do |(old, new), applies|
    it "#{applies ? 'applies' : 'ignores'} a difference of 0.7.0 between #{old} and #{new || 'the working tree'}" do
      expect(list.between(old, new).excuse?(summary, [])).to be(applies)
    end
  end

  [{ 'reason' => nil }, { 'reason' => ' ' }, { 'release' => nil }, { 'findings' => [] }].each do |change|
    it "refuses an entry with #{change}" do
      expect { list(change) }.to raise_error(described_class::Invalid, /lacks its #{change.keys.first}/)
    end
  end

  it 'refuses a misspelt key, which would widen the entry' do
    expect { list('node' => 'far') }.to raise_error(described_class::Invalid, /unknown key node/)
  end
end
