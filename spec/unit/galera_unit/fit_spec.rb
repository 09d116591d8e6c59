# frozen_string_literal: true

require 'etc'
require 'fileutils'
require 'open3'
require 'tmpdir'
require_relative '../../support/coordinator_logs'
require_relative '../../support/privileges'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

# The real program, with a data directory as Debian's package makes it, and stand-ins for what it calls.
RSpec.describe 'galera-unit fit' do
  around do |example|
    Dir.mktmpdir do |directory|
      @directory = directory
      FileUtils.mkdir_p([path('bin'), path('data/mysql'), path('data/sys')])
      FileUtils.touch([path('data/ibdata1'), path('data/mysql/global_priv.MAD')])
      @environment = FakeMariadbd.install(directory)
      program('mariadb-install-db',
              "mkdir #{path('data/mysql')}; touch #{path('data/made-anew')}; exit $(cat #{path('exit')})")
      File.write(path('exit'), "0\n")
      settings('--innodb-data-file-path=ibdata1:64M:autoextend')
      example.run
    end
  end

  def path(name)
    File.join(@directory, name)
  end

  def program(name, body)
    File.write(path("bin/#{name}"), "#!/bin/sh\n#{body}\n")
    File.chmod(0o755, path("bin/#{name}"))
  end

  def settings(*lines)
    FakeMariadbd.configure(@directory, "--datadir=#{path('data')}", *lines)
  end

  # Its exit code, and what the data directory has then.
  def fit(**more)
    _, @said, status = Open3.capture3(@environment.merge(more.transform_keys(&:to_s)), UnitPrograms.path, 'fit')
    [status.exitstatus, Dir.children(path('data')).sort]
  end

  it 'makes anew what the package made for other settings' do
    expect(fit).to eq([0, %w[made-anew mysql]])
  end

  it 'finds a data directory that has the prefix loose, as the agent does' do
    settings("--datadir=#{path('other')}", "--loose-datadir=#{path('data')}", '--innodb-page-size=8k')
    expect(fit).to eq([0, %w[made-anew mysql]])
  end

  # PermissionsStartOnly in older units of MariaDB has only mariadbd itself run as its account.
  it 'works as the account that has the data, where systemd runs it as root', skip: Privileges.lack(:root) do
    nobody = Etc.getpwnam('nobody')
    FileUtils.chmod(0o755, @directory)
    FileUtils.chown_R(nobody.uid, nobody.gid, path('data'))
    expect(fit).to eq([0, %w[made-anew mysql]])
    expect(File.stat(path('data/made-anew'))).to have_attributes(uid: nobody.uid, gid: nobody.gid)
  end

  it "completes the rename of Galera's last component that a power cut has undone" do
    settings
    File.write(path('data/gvwstate.dat.tmp'), "member: a 0\n")
    expect(fit.last).to include('gvwstate.dat.tmp')
    File.write(path('data/gvwstate.dat.tmp'), "member: a 0\n#vwend\n")
    expect(fit.last.grep(/gvwstate/)).to eq(['gvwstate.dat'])
  end

  # As its mariadb-prepare-db-dir decides.
  it "lets the unit of Enterprise Linux start a server on what a broken transfer of state left, and no other's" do
    settings
    unit = path('mariadb.service')
    found = [['grastate.dat'], ['grastate.dat'], []].zip(%w[prepare-db-dir other prepare-db-dir]).map do |files, called|
      FileUtils.rm_rf(path('data'))
      FileUtils.mkdir_p(path('data'))
      files.each { |name| File.write(path("data/#{name}"), "uuid:    00000000-0000-0000-0000-000000000000\n") }
      File.write(unit, "[Service]\nExecStartPre=/usr/libexec/mariadb-#{called} %n\n")
      fit(GALERA_UNIT_FILE: unit)
    end
    expect(found).to eq([[0, %w[grastate.dat mysql]], [0, %w[grastate.dat]], [0, []]])
  end

  describe "the transaction coordinator's log" do
    before { FileUtils.mkdir(path('data/shop')) }

    it_behaves_like 'a remover of unused coordinator logs' do
      let(:data) { path('data') }

      def clean_up(name)
        settings(*("--log-tc=#{name}" if name))
        expect(fit.first).to eq(0)
      end
    end
  end

  it 'removes a record of the last component that lists nobody, and with it the older copy' do
    settings
    left = ['', "\0" * 265, "my_uuid: 0\n#vwbeg\n#vwend\n", "my_uuid: a\n#vwbeg\nmember: a 0\n#vwend\n"].map do |text|
      File.write(path('data/gvwstate.dat'), text)
      FileUtils.touch(path('data/galera-last-view'))
      fit.last.grep(/\Ag/)
    end
    expect(left).to eq([[], [], [], %w[galera-last-view gvwstate.dat]])
  end

  it 'leaves it where there are no such settings' do
    settings('--innodb_buffer_pool_size=1G', '--lower_case_table_names=1')
    expect(fit).to eq([0, %w[ibdata1 mysql sys]])
  end

  %w[grastate.dat galera-snapshot galera-snapshot-begun].each do |trace|
    it "touches nothing that has been used: #{trace}" do
      FileUtils.touch(path("data/#{trace}"))
      expect(fit).to eq([0, ['ibdata1', trace, 'mysql', 'sys'].sort])
    end
  end

  context 'when a server has run on it' do
    before { FileUtils.touch(path('data/multi-master.info')) }

    def answer(text, code)
      program('bootstrap', "echo \"#{text}\" >&2; exit #{code}")
    end

    it 'leaves it where mariadbd accepts it, or refuses it for another reason' do
      [['', 0], ["unknown variable 'max_conections=300'", 1]].each do |said|
        answer(*said)
        expect(fit).to eq([0, %w[ibdata1 multi-master.info mysql sys]])
      end
    end

    it 'puts it aside, with its accounts, where mariadbd refuses it for these settings' do
      answer("InnoDB: The Auto-extending data file './ibdata1' is of a different size 768 pages than specified", 1)
      code, files = fit
      expect([code, files.drop(1)]).to eq([0, %w[made-anew mysql]])
      expect(Dir.children(path("data/#{files.first}/mysql"))).to eq(['global_priv.MAD'])
      expect(@said).to include("moved its contents to #{path("data/#{files.first}")}")
    end
  end

  context 'when it has no system tables' do
    before do
      settings
      FileUtils.rm_r(path('data'))
      FileUtils.mkdir_p([path('data/lost+found'), path('state/token')])
      FileUtils.touch(path('state/token/bootstrap'))
    end

    it 'initialises it for a bootstrap' do
      expect(fit(GALERA_STATE_DIR: path('state'))).to eq([0, %w[lost+found made-anew mysql]])
    end

    it 'leaves it empty for a state transfer' do
      expect(fit(GALERA_STATE_DIR: path('nowhere'))).to eq([0, %w[lost+found]])
    end

    it 'puts other files aside, and tries again after a failure' do
      FileUtils.touch(path('data/ibdata1'))
      File.write(path('exit'), "1\n")
      expect(fit(GALERA_STATE_DIR: path('state')).first).to eq(255)
      File.write(path('exit'), "0\n")
      code, files = fit(GALERA_STATE_DIR: path('state'))
      expect([code, files.drop(1)]).to eq([0, %w[lost+found made-anew mysql]])
      expect(Dir.children(path("data/#{files.first}"))).to eq(['ibdata1'])
    end

    it "does not give a cluster's state UUID to empty data" do
      File.write(path('data/grastate.dat'), "uuid:    6ccbd2e1-52e0-4556-997b-db403b6cfe72\n")
      expect(fit(GALERA_STATE_DIR: path('state'))).to eq([0, %w[grastate.dat lost+found]])
    end
  end

  it 'makes anew what a first start left that failed' do
    File.write(path('data/grastate.dat'), "uuid:    00000000-0000-0000-0000-000000000000\nseqno:   -1\n")
    expect(fit).to eq([0, %w[made-anew mysql]])
  end

  it 'touches nothing where there is a schema of somebody, even an empty one' do
    FileUtils.mkdir(path('data/test'))
    expect(fit).to eq([0, %w[ibdata1 mysql sys test]])
  end

  it 'starts no server where it failed, and begins anew when the settings are corrected' do
    File.write(path('exit'), "1\n")
    expect(fit.first).to eq(255)
    expect(@said).to include('failed')
    settings
    File.write(path('exit'), "0\n")
    expect(fit).to eq([0, %w[made-anew mysql]])
  end

  it 'starts no server where the configuration cannot be read' do
    program('mariadbd', 'exit 1')
    expect(fit).to eq([255, %w[ibdata1 mysql sys]])
  end
end
