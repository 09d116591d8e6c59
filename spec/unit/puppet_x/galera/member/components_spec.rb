# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/member/components'

RSpec.describe PuppetX::Galera::Components do
  subject(:components) { described_class.new(file) }

  let(:directory) { Dir.mktmpdir }
  let(:file) { File.join(directory, 'components.json') }
  let(:record) { { 'state_uuid' => 'U', 'from' => 3, 'to' => 9, 'since' => 1, 'members' => %w[db1 db2] } }

  after { FileUtils.remove_entry(directory) }

  it 'has the valid records of one state UUID, until they are forgotten' do
    File.write(file, JSON.generate([record.merge('state_uuid' => 'old'), record.merge('to' => nil), 7,
                                    record.merge('view' => 4)]))
    expect(components.of('U')).to eq([record])
    components.forget
    expect(components.of('U')).to eq([])
  end

  it 'omits what lies beyond the position of the data' do
    File.write(file, JSON.generate([record, record.merge('from' => 10, 'to' => 10)]))
    expect(components.of('U', up_to: 7)).to eq([record.merge('to' => 7)])
  end

  def write(*changes)
    File.write(file, JSON.generate(changes.map { |one| record.merge(one.transform_keys(&:to_s)) }))
  end

  it 'S34: has the known departures of this history that the data reaches' do
    write({ left_at: 12, state_uuid: 'old' }, { left_at: 20 }, { from: 25, left_at: -1 }, { from: 30, left_at: 40 })
    expect([components.departures('U'), components.departures('U', up_to: 35)]).to eq([[20, 40], [20]])
  end

  it 'S34: takes the position of a stopped server only for a last record that is still open' do
    write({}, { from: 25 })
    expect([30, 24, nil].map { |seqno| components.departures('U', stopped_at: seqno) }).to eq([[30], [], []])
    write({ left_at: -1 })
    expect(components.departures('U', stopped_at: 30)).to eq([])
  end

  it 'has an unapplied view only in its last record' do
    unapplied = { unapplied_view: { id: 'view_id: 3 a 4', peers: [] } }
    found = [[], [unapplied], [unapplied, {}]].map { |records| write(*records).then { components.unapplied_view? } }
    expect(found).to eq([false, true, false])
  end

  it 'has none in a damaged file' do
    ['', '[{', '{}'].each do |text|
      File.write(file, text)
      expect(components.of('U')).to eq([])
    end
  end
end
