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

  it 'has none in a damaged file' do
    ['', '[{', '{}'].each do |text|
      File.write(file, text)
      expect(components.of('U')).to eq([])
    end
  end
end
