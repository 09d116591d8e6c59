# frozen_string_literal: true

# Run by tools/test-backup: option files that name other places than a real server uses. systemctl is a fake.
require_relative '../support/archived_cluster'
require 'puppet_x/galera/member/start_watch'
require_relative '../support/unit_programs'

RSpec.describe 'a server whose option files have changed' do
  galera = PuppetX::Galera
  file = '/etc/mysql/mariadb.conf.d/99-moved.cnf'
  plain_server = %w[mariadbd --user=mysql --wsrep-on=OFF --wsrep-provider=none]

  def main_pid=(pid)
    File.write('/usr/local/bin/systemctl', "#!/bin/sh\n[ $1 != show ] || echo MainPID=#{pid}\n", perm: 0o755)
  end

  after { FileUtils.rm_f([file, '/usr/local/bin/systemctl']) }

  context 'with another socket' do
    let(:pid) { File.read('/run/mysqld/mysqld.pid').to_i }

    before do
      @running = Rig.server(*ArchivedCluster::SETTINGS)
      self.main_pid = pid
      File.write(file, "[mysqld]\nsocket = /run/mysqld/moved.sock\n")
    end

    after do
      @running.stop
      FileUtils.rm_f('/run/mysqld/moved.sock')
    end

    it 'answers at the one that it has, and after its restart at the new one' do
      server = galera::Server.new
      expect([server.status.synced?, server.execute('SELECT @@socket;')]).to eq([true, "/run/mysqld/mysqld.sock\n"])
      @running.stop
      expect(server.status.sql).to eq('none')
      restarted = spawn(*plain_server, err: File::NULL)
      Timeout.timeout(120) { sleep 0.1 until server.status.sql == 'ok' }
      expect(server.execute('SELECT @@socket;')).to eq("/run/mysqld/moved.sock\n")
    ensure
      Process.kill('TERM', restarted) && Process.wait(restarted) if restarted
    end

    it 'answers although a killed server has left a socket at the new path' do
      UNIXServer.new('/run/mysqld/moved.sock').close
      expect(galera::Server.new.status).to be_synced
    end

    it "answers the unit's scripts at its stop" do
      script = ". files/root-sql; patience=20; find_login #{pid}; sql 'SELECT 7'"
      said, = Open3.capture2e('sh', '-c', script, UnitPrograms.path('root-sql'))
      expect(said).to eq("7\n")
    end
  end

  it 'fails to start without a folder, which the first line of the reason names' do
    File.write(file, "[mysqld]\nlog_error = /var/log/db/error.log\ntmpdir = /tmp:/srv/db-tmp\n")
    server = galera::Server.new
    journal, status = Open3.capture2e('timeout', '120', *plain_server)
    fake_unit = double(name: 'mariadb.service', journal: journal.lines)
    reason = galera::StartWatch.new(unit: fake_unit, server: server).reason(galera::Unit::Look.new)
    expect(status.exitstatus).to eq(1)
    expect(reason.lines.first).to include('missing folders: /var/log/db, /srv/db-tmp')
  end
end
