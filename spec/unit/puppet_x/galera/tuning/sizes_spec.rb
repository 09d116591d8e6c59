# frozen_string_literal: true

require 'open3'
require 'spec_helper'
require 'puppet_x/galera/tuning/capacity'
require 'puppet_x/galera/tuning/sizes'

RSpec.describe PuppetX::Galera::Tuning::Sizes do
  galera = PuppetX::Galera
  let(:root) { Dir.mktmpdir }

  after { FileUtils.remove_entry(root) }

  def write(name, text)
    FileUtils.mkdir_p(File.dirname("#{root}/#{name}"))
    File.write("#{root}/#{name}", "#{text}\n")
  end

  # How the machine differs from a large one, in GiB; pool, redo log and gcache
  {
    {} => %w[32256M 2048M 1024M],
    { memory: 1 } => [],
    { memory: 2 } => %w[512M 256M 512M],
    { available: 3 } => %w[1536M 768M 1024M],
    { room: 20 } => %w[32256M 384M 384M],
    { room: -1 } => %w[32256M],
    { cgroup: { 'memory.max' => 2 << 30 } } => %w[512M 256M 512M],
    { cgroup: { 'memory.max' => 'max' } } => %w[32256M 2048M 1024M],
    { cgroup: { 'memory/memory.limit_in_bytes' => 2 << 30 } } => %w[512M 256M 512M],
    { 'db.service' => "MemoryMax=infinity\nSlice=a.slice\n",
      'a.slice' => "MemoryHigh=2147483648\nSlice=\n" } => %w[512M 256M 512M]
  }.each do |differences, sizes|
    it "fits #{differences}" do
      machine = { memory: 64, available: 64, room: 1000, cgroup: {} }.merge(differences)
      write('proc/meminfo', "MemTotal: #{machine[:memory] << 20} kB\nMemAvailable: #{machine[:available] << 20} kB")
      machine[:cgroup].each { |name, text| write("sys/fs/cgroup/#{name}", text) }
      allow(galera::Disk).to receive(:room).with(root).and_return(machine[:room] << 30)
      allow(galera::Command).to receive(:run) { |*, unit| galera::Command::Result.new(out: machine[unit].to_s) }
      found = described_class.for(galera::Tuning::Capacity.new('db', "#{root}/not/yet", root: root))
      expect(found).to eq(%w[innodb_buffer_pool_size innodb_log_file_size gcache.size].zip(sizes).to_h.compact)
    end
  end
end
