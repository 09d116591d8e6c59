# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/config'
require 'puppet_x/galera/backup/folder'
require_relative '../../../../support/privileges'

RSpec.describe PuppetX::Galera::Backup::Folder do
  backup = PuppetX::Galera::Backup

  let(:directory) { Dir.mktmpdir }
  let(:day) { FileUtils.mkdir_p("#{directory}/c1/data/day").first }
  let(:storage) { described_class.new(backup::Config.new({}), backup::Location.new(directory, 'c1')) }

  after { FileUtils.rm_r(directory) }

  def version(age)
    allow(Time).to receive(:now).and_return(File.ctime(day) + age)
    storage.folders('data').fetch('day')
  end

  it 'has a version for a folder that has settled, on a known file system' do
    stub_const("#{described_class}::DATED", [IO.popen(['find', day, '-printf', '%F'], &:read)])
    before = version(60)
    expect([version(61), version(1)]).to eq([before, nil])
    changed = File.ctime(day)
    Dir.mktmpdir(nil, day) { nil } while File.ctime(day) == changed
    expect(version(60)).not_to eq(before)
    stub_const("#{described_class}::DATED", [])
    expect(version(60)).to be_nil
  end

  ['données', 'my backups'].each do |name|
    it "notices that '#{name}' is not mounted", skip: Privileges.lack(:root) do # libmount obeys only root's variable
      File.write("#{directory}/fstab", "nas:/backup #{directory}/#{name.sub(' ') { '\040' }} nfs noauto 0 0\n")
      stub_const('PuppetX::Galera::Command::ENVIRONMENT', { 'LC_ALL' => 'C', 'LIBMOUNT_FSTAB' => "#{directory}/fstab" })
      folder = described_class.new(backup::Config.new({}), backup::Location.new("#{directory}/#{name}", 'c1'))
      expect { folder.check_place(day) }.to raise_error(backup::Missing, /#{name} is in .* not mounted/)
    end
  end
end
