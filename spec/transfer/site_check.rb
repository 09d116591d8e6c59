# frozen_string_literal: true

# Run by tools/test-transfer. table_check.rb has what a site's clients do meanwhile.
require_relative '../support/sql_job'
require_relative '../support/transfer_cluster'
require 'puppet_x/galera/doctor/member_checks'

RSpec.describe "a full state transfer on a site's own machines" do
  attr_reader :cluster

  before(:all) do
    File.write('/srv/keys.txt', "1;#{'ab' * 32}\n")
    @cluster = TransferCluster.new('plugin_load_add = file_key_management;simple_password_check',
                                   'file_key_management_filename = /srv/keys.txt', 'innodb_encrypt_tables = ON',
                                   'innodb_encrypt_log = ON', 'thread_handling = pool-of-threads')
  end

  before do
    File.truncate(cluster.donor.path('server.log'), 0)
    sql('CREATE OR REPLACE DATABASE shop; CREATE TABLE shop.t (id SERIAL PRIMARY KEY); INSERT INTO shop.t VALUES ()')
  end

  after do
    cluster[2].stop
    cluster[2].wipe
    FileUtils.rm_f(TransferCluster::SITE)
    cluster.await { cluster.donor.synced? }
    sql('SET GLOBAL max_connections = 151')
    MODULE_UNDER_TEST.admit_joiners(cluster.donor)
  end

  def sql(statements, on: 1)
    cluster[on].sql(statements)
  end

  def errors
    [1, 2].flat_map { |one| cluster[one].logs.lines.grep(/\berror|fail|denied|rm: |line \d/i).first(8) }.join
  end

  def expect_join
    expect(cluster.join(2)).to be(true), -> { errors }
  end

  def expect_same(query = 'SELECT * FROM shop.t')
    expect(sql(query, on: 2)).to eq(sql(query))
  end

  def findings
    found = PuppetX::Galera::Doctor::MemberChecks.new(cluster.donor.server, 'peers' => []).call
    (found['findings'] + found['unchecked']).select { |one| one['check'].start_with?('transfer') }
                                            .map { |one| one['text'] }
  end

  { 'a filter' => "[mariabackup]\ntables-exclude = shop.t",
    'a login' => "[mariabackup]\nuser = nightly\npassword = other",
    'the login and host of clients' => "[client]\nuser = monitor\npassword = other\nhost = 127.0.0.9\nprotocol = tcp",
    'the options of XtraBackup' =>
      "[xtrabackup]\ncompress = quicklz\nencrypt = AES256\nunknown = 1\ninno-backup-opts = --databases=mysql" }
    .each do |what, text|
    it "ignores #{what} in an option file" do
      File.write(TransferCluster::SITE, "#{text}\n")
      expect_join
      expect_same
      expect(cluster[2].logs).to include('openssl-listen')
    end
  end

  it "keeps the site's files, and removes a schema that the cluster has dropped", :quick do
    File.write(TransferCluster::SITE, "[sst]\ncpat = .*[.]ibd$\n[mariabackup]\ntables-exclude = shop.t\npassword = x\n")
    own = %w[keys.txt tables.enc server_audit.log.1 audit/today .snapshot/hourly.0/ibdata1]
    files = [*own, 'gone/t.frm'].map { |name| cluster[2].data(name) }
    files.each { |file| FileUtils.mkdir_p(File.dirname(file)) && File.write(file, 'x') }
    expect_join
    expect(files.reject { |file| File.exist?(file) }).to eq([files.last])
    expect_same
  end

  it 'replaces a table with DATA DIRECTORY' do
    expect_join
    sql("CREATE TABLE shop.cold (id SERIAL PRIMARY KEY) DATA DIRECTORY = '/srv/cold'")
    expect_same('SELECT * FROM shop.cold')
    cluster[2].stop
    sql('INSERT INTO shop.cold VALUES ()')
    expect_join
    sql('ALTER TABLE shop.cold FORCE')
    expect_same('SELECT * FROM shop.cold')
  end

  it "uses the joiner's own folders for InnoDB and Aria, and keeps other files there" do
    names = %w[innodb_data_home_dir innodb_log_group_home_dir innodb_undo_directory aria_log_dir_path]
    cluster.joiner_settings = names.map { |name| "#{name} = /srv/cold" }
    expect_join
    File.write(cluster[2].path('cold/notes'), 'x')
    expect_join
    expect_same
    expect(Dir.children(cluster[2].path('cold'))).to include('ibdata1', 'ib_logfile0', 'notes')
  ensure
    cluster.joiner_settings = nil
  end

  it 'leaves out a folder of root, and copies more files than the soft limit allows' do
    Dir.mkdir('/var/lib/mysql/_private', 0o700)
    sql('CREATE TABLE shop.many (id INT PRIMARY KEY) PARTITION BY HASH (id) PARTITIONS 400')
    launcher = "#{Rig::LIBEXEC}/sst/wsrep_sst_mariabackup"
    File.write(launcher, %(#!/bin/sh\nulimit -Sn 300\nexec /usr/bin/wsrep_sst_mariabackup "$@"\n), perm: 0o755)
    expect_join
  ensure
    FileUtils.rm_rf([launcher, '/var/lib/mysql/_private'])
  end

  it 'works where passwords expire' do
    sql('SET sql_log_bin = 0; ' \
        "UPDATE mysql.global_priv SET Priv = JSON_SET(Priv, '$.password_last_changed', 1) " \
        "WHERE User LIKE 'galera_sst%'; ALTER USER root@localhost PASSWORD EXPIRE NEVER; " \
        'SET GLOBAL default_password_lifetime = 1; FLUSH PRIVILEGES')
    expect_join
  ensure
    sql('SET GLOBAL default_password_lifetime = 0')
  end

  describe 'that cannot succeed' do
    it "is found by the doctor, and has the donor's error, without a free connection" do
      expect(findings).to eq([])
      sql('SET GLOBAL max_connections = 10')
      pool = Array.new(9) { IO.popen([*cluster.donor.client, '--unbuffered'], 'r+') }
      pool.each { |client| client.puts('SELECT 1;') || client.gets }
      expect(findings).to match([/of its 10 connections/])
      expect(cluster.join(2)).to be false
      expect(cluster.failure(2)).to include('side' => 'donor', 'donor' => cluster.donor.name, 'cause' => 'connections')
    ensure
      pool&.each(&:close)
    end

    it 'fails on DDL if the account may not pause the donor', :recent do
      sql('REVOKE SUPER ON *.* FROM galera_sst_0_1@localhost')
      expect(findings).to match([/lacks SUPER/])
      job = SqlJob.new(cluster.donor.client, 'ALTER TABLE t ADD c# TINYINT', 0.2)
      expect(cluster.join(2)).to be false
      expect(cluster.failure(2)).to include('side' => 'donor', 'cause' => 'account')
      PuppetX::Galera::SstAccount.new(Rig::Release::SST_ACCOUNT).update(cluster.donor.server)
      expect(findings).to eq([])
    ensure
      job&.close
    end

    it "has the joiner's error" do
      FileUtils.mkdir_p(cluster[2].data('_of_root/folder'))
      sql('CREATE DATABASE _of_root')
      expect(cluster.join(2)).to be false
      expect(cluster.failure(2)).to include('side' => 'joiner', 'error' => /_of_root/), -> { errors }
    ensure
      sql('DROP DATABASE _of_root')
    end

    it 'is found by the doctor for a locked account, a closed tmpdir and a script that avoids the wrappers', :recent do
      sql('ALTER USER galera_sst_0_1@localhost ACCOUNT LOCK')
      File.write(TransferCluster::SITE, "[mariabackup]\ntmpdir = /root\n")
      script = File.read('/usr/bin/wsrep_sst_mariabackup')
      File.write('/usr/bin/wsrep_sst_mariabackup', script.gsub(/\bfind /, '/usr/bin/find '))
      expect(findings).to contain_exactly(/cannot log in.*4151/, %r{/root}, /wrapper of find/)
    ensure
      File.write('/usr/bin/wsrep_sst_mariabackup', script)
    end

    it 'is found by the doctor for too many files, who then does not advise mariabackup' do
      sql('SET GLOBAL wsrep_sst_method = rsync')
      expect(findings).to match([/uses rsync/])
      cluster.donor.server.command.run_beside('prlimit', "--pid=#{cluster.donor.pid}", '--nofile=1000')
      FileUtils.touch(files = Array.new(1000) { |n| "/var/lib/mysql/shop/#{n}.ibd" })
      expect(findings).to match([/uses rsync.*mariabackup would fail.*may open 1000/])
      sql('SET GLOBAL wsrep_sst_method = mariabackup')
      expect(findings).to match([/may open 1000/])
    ensure
      FileUtils.rm_f([*files])
      sql('SET GLOBAL wsrep_sst_method = mariabackup')
    end
  end
end
