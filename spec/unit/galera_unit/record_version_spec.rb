# frozen_string_literal: true

require 'open3'
require 'tmpdir'
require_relative '../../support/system_table_files'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

# The real programs, before a bash script that prints what mariadb-upgrade would find.
RSpec.describe 'galera-unit record-version' do
  let(:directory) { Dir.mktmpdir }

  after { FileUtils.rm_rf(directory) }

  def start(version, script = 'debian-start')
    SystemTableFiles.write(directory, rewritten: version, kept: version)
    File.write("#{directory}/#{script}", "#!/bin/bash\ngrep -sH . *_upgrade_info\necho end\n", perm: 0o755)
    environment = FakeMariadbd.install(directory, "--datadir=#{directory}")
                              .merge('BASH_ENV' => UnitPrograms.path('before-debian-start'))
    Open3.capture2e(environment, "#{directory}/#{script}", chdir: directory).first
  end

  { 100_529 => 'mysql_upgrade_info:10.5.29', 110_803 => 'mariadb_upgrade_info:11.8.3' }.each do |version, record|
    it("writes #{record}") { expect(start(version)).to eq("#{record}-MariaDB\nend\n") }
  end

  it 'leaves the empty file of an interrupted upgrade' do
    FileUtils.touch("#{directory}/mysql_upgrade_info")
    expect(start(110_803)).to eq("end\n")
  end

  it 'does nothing before other scripts' do
    expect(start(101_114, 'other')).to eq("end\n")
  end

  it 'writes through no link, and lets the start continue' do
    File.symlink("#{directory}/elsewhere", "#{directory}/mysql_upgrade_info")
    expect(start(101_114)).to end_with("end\n")
    expect(File).not_to exist("#{directory}/elsewhere")
  end
end
