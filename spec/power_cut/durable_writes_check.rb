# frozen_string_literal: true

# tools/with-mariadb debian12 ruby -r rspec/autorun spec/power_cut/durable_writes_check.rb
require 'puppet'
require_relative '../../lib/puppet_x/galera/mariadb/installed_version'
require_relative '../../lib/puppet_x/galera/mariadb/server'
require_relative '../../lib/puppet_x/galera/tuning/durable_writes'
require_relative 'member_on_copied_disk'

RSpec.describe PuppetX::Galera::Tuning::DurableWrites do
  release = PuppetX::Galera::InstalledVersion.ask('mariadbd')
  datadir = MemberOnCopiedDisk::DATADIR
  write_through = 'loose_innodb_data_file_write_through'

  # Without the module at first, since the examples apply the protection themselves
  let!(:server) { Rig.members(1, kind: MemberOnCopiedDisk, home: true, release: Rig::ALONE).first.tap(&:grant) }

  before { allow(Puppet).to receive(:warning) { |text| raise text } }
  after { server.remove }

  # For the next agent run
  def configure(setting)
    File.write(Rig::Member::OPTION_FILE, "#{setting}\n", mode: 'a')
  end

  # With this log, and without adaptive flushing, the pages of the import stay dirty until the example wants them.
  def start(*settings)
    server.settings = ['innodb_log_file_size = 256M', 'innodb_adaptive_flushing = 0', *settings]
    server.bootstrap
  end

  def shell(script)
    output, status = Open3.capture2e('sh', '-ec', script)
    raise "#{script}: #{output}" unless status.success?
  end

  def writes
    described_class.new(PuppetX::Galera::Server.new)
  end

  define_method(:apply) { |answers: true| writes.apply(release: release, answers: answers) }

  def synchronous(*names)
    names.select { |name| PuppetX::Galera::SyncAttribute.set?(File.expand_path(name, MemberOnCopiedDisk::DATADIR)) }
  end

  def create_table(schema = 'shop', clause = '')
    server.sql("CREATE DATABASE #{schema}; CREATE TABLE #{schema}.t (id INT PRIMARY KEY, v TEXT) #{clause}")
  end

  # After the import, InnoDB writes 200 pages and a checkpoint each second.
  def expect_import_to_survive(cuts:)
    server.sql('USE shop; INSERT INTO t SELECT seq, REPEAT(MD5(seq), 31) FROM seq_1_to_90000')
    server.sql('SET GLOBAL innodb_max_dirty_pages_pct_lwm = 0.001')
    expect(Array.new(cuts) { server.at_next_checkpoint { server.lost_pages('shop/t.ibd').size } }).to all(eq(0))
    server.stop('KILL')
    server.datadir = "#{MemberOnCopiedDisk::COPY}/data"
    server.bootstrap
    expect(server.sql('SELECT COUNT(*) FROM shop.t; CHECK TABLE shop.t')).to eq("90000\nshop.t\tcheck\tstatus\tOK")
  end

  it "loses no page of a new schema at a checkpoint, with a member's settings" do
    server.release = Rig::CURRENT.tap(&:install)
    start
    create_table
    expect_import_to_survive(cuts: 20)
  end

  # Through the page cache, most checkpoints of an unprotected server lose pages. 10.5 makes such writes before
  # it syncs, so it needs O_DIRECT to lose any.
  it 'protects the open files of a running server' do
    start("innodb_flush_method=#{release.start_with?('10.5.') ? 'O_DIRECT' : 'fsync'}")
    create_table
    expect { apply }.to change { writes.missing? }.from(true).to(false)
    expect_import_to_survive(cuts: 10)
  end

  it 'covers data files outside the data directory, and spares the logs' do
    outside = "#{MemberOnCopiedDisk::DISK}/outside"
    FileUtils.mkdir(outside)
    FileUtils.chown('mysql', 'mysql', outside)
    FileUtils.mv(Dir["#{datadir}/{ibdata1,undo*}"], outside)
    start("innodb_data_home_dir=#{outside}", "innodb_undo_directory=#{outside}", 'log_bin=bin')
    create_table('shop', "DATA DIRECTORY = '#{outside}'")
    apply
    server.sql('FLUSH BINARY LOGS')
    apply
    data = ["#{outside}/ibdata1", "#{outside}/shop/t.ibd", *Dir["#{outside}/undo*"], 'mysql/innodb_table_stats.ibd']
    expect(synchronous(*data, 'ib_logfile0', 'bin.000001', 'bin.000002')).to eq(data)
  end

  # The joiner's steps of wsrep_sst_mariabackup
  it 'lets a state transfer arrive without the attribute, and covers its files without another run' do
    start
    create_table
    apply
    shell("mariadb-backup --backup --user=root --socket=#{server.socket} --stream=mbstream " \
          '--target-dir=/tmp > /tmp/stream')
    server.stop('KILL')
    files = File.expand_path('files')
    shell("cd #{datadir}; rm -r ./*; mkdir .sst; cd .sst; bash #{files}/mbstream-for-sst -x < /tmp/stream")
    expect(synchronous('.sst/ibdata1', '.sst/shop')).to eq([]) if File.exist?('/usr/bin/chattr')
    %w[--prepare --move-back].each do |step|
      shell("bash #{files}/mariadb-backup-for-sst #{step} --force-non-empty-directories " \
            "--target-dir=#{datadir}/.sst --datadir=#{datadir}")
    end
    expect(synchronous('ibdata1', 'shop', 'shop/t.ibd')).to eq(%w[ibdata1 shop shop/t.ibd])
  end

  it 'covers what a restore has moved in' do
    start
    apply
    system('install', '-D', '--owner=mysql', '/dev/null', "#{MemberOnCopiedDisk::DISK}/shop/t.ibd", exception: true)
    FileUtils.chown('mysql', 'mysql', "#{MemberOnCopiedDisk::DISK}/shop")
    FileUtils.mv("#{MemberOnCopiedDisk::DISK}/shop", datadir)
    expect { apply }.to change { synchronous('shop', 'shop/t.ibd') }.from([]).to(%w[shop shop/t.ibd])
  end

  it 'reports a change of the data files, and none for a new table or log' do
    start
    expect(apply).to be true
    create_table
    expect([apply, synchronous('shop/db.opt')]).to eq([false, []])
  end

  it 'is undone by the setting' do
    start
    create_table
    apply
    configure("#{write_through} = OFF")
    expect { apply }.to change { synchronous('.', 'ibdata1', 'shop', 'shop/t.ibd').size }.from(4).to(0)
    expect(writes).not_to be_missing
  end

  it 'leaves a file system without the attribute to the doctor' do
    start
    configure("datadir = #{MemberOnCopiedDisk::PLACE}")
    apply
    expect(writes).to be_missing
  end

  if release.to_i < 11
    it 'protects a server before its start' do
      expect { apply(answers: false) }.to change { synchronous('.', 'ibdata1') }.from([]).to(%w[. ibdata1])
    end
  else
    it 'keeps the attribute until the server was started with write-through' do
      start
      apply
      server.sql('SET GLOBAL innodb_data_file_write_through = ON')
      apply
      server.stop('KILL')
      apply(answers: false)
      start("#{write_through}=ON")
      expect { apply }.to change { synchronous('.', 'ibdata1') }.from(%w[. ibdata1]).to([])
      expect(writes).not_to be_missing
    end
  end
end
