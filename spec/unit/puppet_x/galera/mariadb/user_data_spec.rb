# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/user_data'

RSpec.describe PuppetX::Galera::UserData do
  let(:directory) { Dir.mktmpdir }
  after { FileUtils.remove_entry(directory) }

  def make(*names, content: '')
    names.each do |name|
      FileUtils.mkdir_p(File.join(directory, File.dirname(name)))
      File.binwrite(File.join(directory, name), content)
    end
  end

  def places(path = directory)
    described_class.new(path).places
  end

  before { make(*%w[mysql/user.frm mysql/db.opt mysql/global_priv.MAD sys/db.opt sys/x.frm sys/sys_config.MAD]) }

  it 'finds nothing in what the installer makes' do
    make('performance_schema/db.opt', 'test/db.opt', 'ibdata1', '#innodb_temp/x', '.sst/z', 'debian-10.11.flag')
    FileUtils.mkdir(File.join(directory, 'lost+found'))
    expect([places, places('/nonexistent')]).to eq([[], []])
  end

  {
    'a table in the schema `test`' => [['test/customers.frm', 'test/customers.ibd'], ['test']],
    'a schema with an encoded name' => [['@0024shop/a.ibd'], ['@0024shop']],
    'a schema with a view only' => [['shop/v.frm'], ['shop']],
    'a table of MySQL 8, which has no .frm' => [['shop/a.ibd'], ['shop']],
    'a table whose rows are elsewhere' => [['shop/a.frm', 'shop/a.isl'], ['shop']],
    'a table in the schema `mysql`' => [['mysql/customers.frm', 'mysql/customers.MAD'], ['mysql/customers']],
    'a table beside the mark of guard-events' => [['mysql/a.MAD', 'mysql/galera-events-db1'], ['mysql/a']],
    'a table in the schema `sys`' => [['sys/customers.frm', 'sys/customers.ibd'], ['sys/customers']],
    'what a check of the file system has saved' => [['lost+found/#1234'], ['lost+found']],
    'tables in a folder lost+found' => [['lost+found/a.ibd'], ['lost+found']],
    'a folder with dumps' => [['backup/shop.sql.gz'], ['backup']],
    'a dump beside the server\'s own files' => [['shop.sql', 'mysqld.log.1.gz'], ['shop.sql']],
    'an archive of a whole server in a folder' => [['old/mysql/user.frm'], ['old']]
  }.each do |what, (files, found)|
    it "finds and names #{what}" do
      make(*files)
      expect(places).to eq(found)
    end
  end

  it 'finds nothing in a folder of binary logs, and something in one of other numbered files' do
    make('binlog/mysql-bin.000001', content: "\xFEbin\x01".b)
    make('binlog/mysql-bin.index', 'binlog/mysql-bin.state', 'log/mariadb.log', 'log/error.err', 'redo/ib_logfile0')
    expect(places).to eq([])
    make('binlog/part.000001', content: 'rows')
    expect(places).to eq(['binlog'])
  end

  describe 'of a schema without files of its own' do
    # As Aria keeps it: the columns one after the other, without anything between.
    let(:row) { 'shopreportreportutf8mb4utf8mb4_general_cilatin1_swedish_ciroot@localhostbegin end' }

    before do
      make('shop/db.opt', 'test/db.opt', 'mysql/proc.frm', 'mysql/event.frm', 'mysql/event.MAD')
      make('mysql/proc.MAD', content: "\x01\x00sysformatformatutf8mb3utf8mb3_general_ci the latest shop of a test")
    end

    it 'finds nothing where it has no routines' do
      expect(places).to eq([])
    end

    it 'finds routines and events' do
      make('mysql/proc.MAD', content: "\xFF\x00#{row}".b)
      expect(places).to eq(['shop (routines or events)'])
      make('mysql/proc.MAD')
      make('mysql/event.MAD', content: "\x01testnightlySYSTEMutf8mb4utf8mb4_general_ci".b)
      expect(places).to eq(['test (routines or events)'])
    end

    it 'finds those of a schema whose name is encoded' do
      make('@0024shop/db.opt')
      make('mysql/proc.MAD', content: "$#{row}")
      expect(places).to eq(['@0024shop (routines or events)', 'shop (routines or events)'])
    end

    it 'takes it for data where that cannot be read' do
      make('mysql.ibd')
      expect(places).to eq(['shop (routines or events)', 'test (routines or events)'])
    end
  end

  it 'knows the tables that the installed release makes' do
    make('mysql/new_kind.frm', 'mysql/new_kind.MAD')
    expect(places).to eq(['mysql/new_kind'])
    make('scripts/mariadb_system_tables.sql', content: "CREATE TABLE IF NOT EXISTS new_kind (\n")
    stub_const("#{described_class}::SYSTEM_SCRIPTS", File.join(directory, 'scripts/*_tables.sql'))
    expect(places).to eq(['scripts'])
  end

  it 'follows a link to the data, and says where data is missing that should be there' do
    make('data/shop/a.ibd')
    link = File.join(directory, 'link')
    File.symlink(File.join(directory, 'data'), link)
    expect(places(link)).to eq(['shop'])
    FileUtils.rm_r(File.join(directory, 'data'))
    expect(places(link)).to match([/link is a link to .*data, which does not exist/])
    expect(places(File.join(link, 'mysql'))).to match([/link is a link to .*data, which does not exist/])
  end

  it 'takes a disk that is not mounted for data' do
    make('fstab', content: "# /x\nUUID=1 none swap\nUUID=2 #{directory}/my\\040data ext4 noauto 0 2\n")
    stub_const("#{described_class}::FSTAB", File.join(directory, 'fstab'))
    FileUtils.mkdir_p(inner = File.join(directory, 'my data/mysql'))
    expect(places(inner)).to match([/has a file system for .*my data, which is not mounted/])
    stub_const("#{described_class}::MOUNTS", File.join(directory, 'fstab'))
    expect(places(inner)).to eq([])
  end

  it 'takes for data what cannot be read' do
    allow(Dir).to receive(:children).and_call_original
    allow(Dir).to receive(:children).with('/root').and_raise(Errno::EACCES)
    expect(places('/root')).to match([/cannot be read: Permission denied/])
  end

  it 'names some of many' do
    make(*('a'..'h').map { |name| "#{name}/t.ibd" })
    expect(places).to eq(%w[a b c d e] + ['and 3 more'])
  end
end
