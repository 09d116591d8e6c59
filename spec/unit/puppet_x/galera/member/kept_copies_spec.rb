# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/member/kept_copies'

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

  it 'has room with 150 GB free of 2 TB' do
    allow(PuppetX::Galera::Command).to receive(:run).with('stat', any_args).and_return(result('1000000 2000000 150000'))
    expect([copies.make]).to eq(copies.paths)
  end

  it 'makes no fourth copy' do
    %w[1 2 3].each { |time| Dir.mkdir("#{directory}/my [data].diverged-#{time}") }
    expect { copies.make }.to raise_error(described_class::NotKept, /3 copies already, the oldest in .*-1/)
  end

  it 'keeps one copy from automatic repairs, which neither meets the limit nor counts for it' do
    old = %w[1 2 3 4-repair].map { |time| "#{directory}/my [data].diverged-#{time}".tap { |path| Dir.mkdir(path) } }
    made = described_class.new(PuppetX::Galera::Datadir.new("#{directory}/my [data]"), rebuild: 'repair.0.1').make
    expect([made, copies.paths.sort]).to match([end_with('-repair'), [*old.first(3), made].sort])
    Dir.rmdir(old.first)
    expect([copies.make, *old[1, 2]]).to match_array(copies.paths)
  end

  it 'includes the files that lie outside, and lists a copy in another directory until that is removed' do
    data = "#{directory}/my [data]"
    FileUtils.mkdir(%w[fast logs kept].map { |name| "#{directory}/#{name}" })
    %w[fast/a.ibd logs/ib_logfile0].each { |name| File.write("#{directory}/#{name}", 'rows') }
    File.symlink("#{directory}/fast", "#{data}/linked")
    File.write("#{data}/shop/b.isl", "#{directory}/fast/a.ibd")
    path = described_class.new(PuppetX::Galera::Datadir.new(data), server: double(configured: '../logs'),
                                                                   directory: "#{directory}/kept").make
    expect(Dir.glob('**/*', base: path)).to match_array(%w[ib_logfile0 linked linked/a.ibd shop shop/b.ibd
                                                           shop/orders.ibd])
    expect { FileUtils.rm_r(path) }.to change(copies, :paths).from([%r{/kept/}]).to([])
  end

  context 'when only the reserve of the file system is free' do
    let(:free_blocks) { 100 }

    it 'makes no copy' do
      expect { copies.make }.to raise_error(described_class::NotKept, /has room for 0.0 kB/)
      expect(copies.paths).to eq([])
    end
  end
end
