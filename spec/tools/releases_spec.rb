# frozen_string_literal: true

require 'json'
require_relative '../../tools/lib/releases'

RSpec.describe Releases do
  it 'takes the highest version for the last' do
    stub_const('Releases::COMMITS', { '0.10.0' => 'b', '0.9.0' => 'a' })
    expect(described_class.last).to eq('0.10.0')
  end

  it 'names the releases when it is asked for another version' do
    expect { described_class.commit('0.6') }.to raise_error(Releases::Error, /not a release; choose from 0\.1\.0, /)
  end

  it 'exports the source of the last release' do
    metadata = JSON.parse(File.read(File.join(described_class.source(described_class.last), 'metadata.json')))
    expect(metadata).to include('version' => described_class.last)
  end

  it 'says how to get a commit that the clone lacks, and leaves nothing behind' do
    Dir.mktmpdir do |clone|
      system('git', 'init', '--quiet', clone, exception: true)
      expect { described_class.source('0.6.0', project: clone) }
        .to raise_error(Releases::Error, /lacks commit dbb36783, the release 0\.6\.0.*git fetch --unshallow/m)
      expect(Dir.children(clone)).to eq(['.git'])
    end
  end
end
