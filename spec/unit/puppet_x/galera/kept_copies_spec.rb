# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/kept_copies'

RSpec.describe PuppetX::Galera::KeptCopies do
  subject(:copies) { described_class.new(PuppetX::Galera::Datadir.new(File.join(directory, 'my [data]'))) }

  let(:directory) { File.realpath(Dir.mktmpdir) }
  let(:free_blocks) { 900 }

  before do
    FileUtils.mkdir_p(File.join(directory, 'my [data]/shop'))
    ['shop/orders.ibd', 'galera.cache'].each { |name| File.write(File.join(directory, 'my [data]', name), 'rows') }
    allow(PuppetX::Galera::Command).to receive(:run).and_call_original
    allow(PuppetX::Galera::Command).to receive(:run).with('stat', any_args)
                                                    .and_return(result("4096 1000 #{free_blocks}"))
  end

  after { FileUtils.remove_entry(directory) }

  def result(out, status = 0)
    PuppetX::Galera::Command::Result.new(status: status, out: out, err: '')
  end

  it "copies everything but Galera's cache to a private folder beside the data, and lists it" do
    path = copies.make
    expect(Dir.glob('**/*', base: path)).to eq(%w[shop shop/orders.ibd])
    expect([File.stat(path).mode & 0o777, copies.paths]).to eq([0o700, [path]])
  end

  it 'leaves nothing behind when the copy fails' do
    allow(PuppetX::Galera::Command).to receive(:run).with('cp', any_args).and_return(result('No space left', 1))
    expect { copies.make }.to raise_error(described_class::NotKept, 'No space left')
    expect(Dir.children(directory)).to eq(['my [data]'])
  end

  context 'when only the reserve of the file system is free' do
    let(:free_blocks) { 100 }

    it 'makes no copy' do
      expect { copies.make }.to raise_error(described_class::NotKept, /has room for 0.0 kB/)
      expect(copies.paths).to eq([])
    end
  end
end
