# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/server'
require 'socket'
require 'tmpdir'

RSpec.describe PuppetX::Galera::Server do
  subject(:server) { described_class.new }

  before do
    allow(server).to receive(:socket).and_return('/run/x')
    allow(File).to receive(:socket?).and_call_original
    allow(File).to receive(:socket?).with('/run/x').and_return(true)
  end

  def answer(out: '', err: '', status: 0)
    result = PuppetX::Galera::Command::Result.new(status: status, out: out, err: err, timed_out: false)
    allow(PuppetX::Galera::Command).to receive(:run).and_return(result)
    server.status
  end

  it 'reads the status of a member' do
    status = answer(out: <<~TEXT)
      wsrep_local_state_comment\tSynced
      wsrep_cluster_size\t3
      wsrep_cluster_state_uuid\te3c2ec68-e68e-11f1-bda3-a7f5841afcbc
      wsrep_last_committed\t41
      wsrep_cluster_status\tPrimary
      wsrep_provider_name\tGalera
      wsrep_provider_version\t4.23(rXXXX)
      wsrep_cluster_name\tcluster_1
      wsrep_provider_options\tbase_dir = /var/lib/mysql/; socket.checksum = 2; socket.recv_buf_size = auto;
      version\t10.11.19-MariaDB-0+deb12u1
      started_by\tn-1
      wsrep_incoming_addresses\t10.0.0.1:3306,,10.0.0.3:3306
    TEXT
    expect(status.to_h).to eq(sql: 'ok', cluster_status: 'Primary', local_state: 'Synced', cluster_size: 3,
                              state_uuid: 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc', seqno: 41, galera: true,
                              replication: 'plain', cluster_name: 'cluster_1', provider_version: '4.23(rXXXX)',
                              started_by: 'n-1', with_data: 2, reason: nil, version: '10.11.19',
                              weight: nil, cluster_weight: nil, read_only: false, runs_events: false,
                              sst_method: nil, tls_files: {}, vote_policy: nil)
    expect(status.synced?).to be true
  end

  it 'tells how the server talks to the others' do
    found = ['socket.checksum = 2; ', 'socket.checksum = 2; socket.ssl = YES; socket.ssl_ca = /x; ',
             'socket.dynamic = YES; socket.ssl = YES; ', 'socket.dynamic = true; socket.ssl = YES; '].map do |options|
      status = answer(out: "wsrep_cluster_status\tPrimary\nwsrep_provider_options\t#{options}\n")
      [status.replication, status.encrypts?]
    end
    expect(found).to eq([['plain', false], ['tls', true], ['both', true], ['both', true]])
    expect(answer(out: "wsrep_provider_options\t\n").replication).to be_nil
  end

  it 'is not Synced outside the primary component' do
    expect(answer(out: "wsrep_cluster_status\tnon-Primary\nwsrep_local_state_comment\tSynced\n").synced?).to be false
  end

  it 'sees a server without Galera, and takes null and unknown for unknown' do
    status = answer(out: <<~TEXT)
      wsrep_cluster_state_uuid\t00000000-0000-0000-0000-000000000000
      wsrep_last_committed\t18446744073709551615
      wsrep_provider_name\t
    TEXT
    expect([status.sql, status.galera, status.state_uuid, status.seqno]).to eq(['ok', false, nil, -1])
  end

  it 'tells apart who does not let root in, who does not answer now, and who is not there' do
    {
      "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)" => 'denied',
      'ERROR 4151 (HY000): Access denied, this account is locked' => 'denied',
      'ERROR 1040 (08004): Too many connections' => 'refused',
      "ERROR 2002 (HY000): Can't connect to local server through socket '/run/x' (11)" => 'refused',
      "ERROR 2002 (HY000): Can't connect to local server through socket '/run/x' (13)" => 'refused',
      "ERROR 2002 (HY000): Can't connect to local server through socket '/run/x' (111)" => 'none',
      "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/run/x' (2 \"No such file\")" => 'none'
    }.each { |error, expected| expect([error, answer(err: error, status: 1).sql]).to eq([error, expected]) }
  end

  context 'with a socket that a killed server left' do
    let(:path) { File.join(Dir.mktmpdir, 'x') }
    let(:clock) { [0.0] }

    before do
      allow(server).to receive(:socket).and_return(path)
      allow(PuppetX::Galera::Command).to receive(:monotonic) { clock[0] }
      UNIXServer.new(path).close
      answer(err: "ERROR 2002 (HY000): Can't connect to local server through socket '/run/x' (111)", status: 1)
    end

    after { FileUtils.rm_r(File.dirname(path)) }

    it 'asks again only after a while' do
      primary = "wsrep_cluster_status\tPrimary\n"
      expect(answer(out: primary).sql).to eq('none')
      clock[0] += described_class::LEFT_ALONE
      expect(answer(out: primary).sql).to eq('ok')
    end

    it 'asks at once when there is another one' do
      File.rename(path, "#{path}.old")
      UNIXServer.new(path)
      expect(answer(out: "wsrep_cluster_status\tPrimary\n").sql).to eq('ok')
    end
  end

  it 'tells why there is no answer' do
    status = answer(err: "ERROR 1045 (28000): Access denied for user 'root'@'localhost'", status: 1)
    expect(status.reason).to match(/root cannot log in to the database server \(ERROR 1045 .*\): \w+/)
    expect(answer(err: 'ERROR 1040 (08004): Too many connections', status: 1).reason).to match(/Too many connections/)
  end

  describe 'where it is' do
    subject(:server) { described_class.new(command: command) }

    let(:command) do
      instance_double(PuppetX::Galera::ServerCommand, program: 'mariadbd',
                                                      options: [], preset: nil, main_pid: 0)
    end

    before { allow(server).to receive(:socket).and_call_original }

    def refused(err, status)
      result = PuppetX::Galera::Command::Result.new(status: status, out: '', err: err, timed_out: false)
      allow(command).to receive(:options).and_return(result)
    end

    it 'goes by the last word of its files and its unit' do
      allow(command).to receive(:options).and_return(%w[--datadir=/a --socket=my.sock --datadir=/srv/mysql --datadir])
      expect([server.datadir, server.socket]).to eq(%w[/srv/mysql /srv/mysql/my.sock])
    end

    it 'knows the file in which it says what goes on, if there is one' do
      expect(server.error_log).to be_nil
      allow(command).to receive(:options).and_return(%w[--log-error=/var/log/mariadb/mariadb.log --datadir=/a])
      expect(described_class.new(command: command).error_log).to eq('/var/log/mariadb/mariadb.log')
    end

    it 'asks the server for the socket that it was built with, where nobody names one' do
      allow(command).to receive(:preset).with('socket').and_return('/var/lib/mysql/mysql.sock')
      expect(server.socket).to eq('/var/lib/mysql/mysql.sock')
    end

    it 'does not take the usual place for the right one when the option files cannot be read' do
      refused("error: Found option without preceding group in config file: /etc/my.cnf at line: 1\n", 2)
      expect { server.datadir }.to raise_error(described_class::Unreadable, %r{/etc/my\.cnf at line: 1})
      expect([server.status.sql, server.status.reason, server.admits?('x', 'y'), server.error_log])
        .to match(['refused', %r{/etc/my\.cnf at line: 1}, nil, nil])
    end

    it 'is the usual place where MariaDB is not installed' do
      refused('', 127)
      expect(server.datadir).to eq('/var/lib/mysql')
    end
  end

  it 'asks nobody where there is no socket' do
    allow(File).to receive(:socket?).and_return(false)
    expect(PuppetX::Galera::Command).not_to receive(:run)
    expect(server.status.sql).to eq('none')
  end

  describe 'with a client that shows what it was given' do
    let(:directory) { Dir.mktmpdir }

    around do |example|
      path = ENV.fetch('PATH')
      File.write(File.join(directory, 'mariadb'), <<~SH, perm: 0o755)
        #!/bin/sh
        echo "arguments $*; home $HOME; password $MYSQL_PWD; input $(cat)"
        case "$*" in *--user=stranger*) echo 'ERROR 1045 (28000): Access denied' >&2; exit 1 ;; esac
      SH
      ENV['PATH'] = "#{directory}:#{path}"
      example.run
      ENV['PATH'] = path
      FileUtils.remove_entry(directory)
    end

    it 'gives statements that nobody may see by a pipe' do
      arguments, input = server.execute("CREATE USER x;\n").split('; input ')
      expect(arguments).to match(%r{--user=root .*; home /root})
      expect(arguments).not_to include('CREATE')
      expect(input).to eq("CREATE USER x;\n")
    end

    it 'writes down in which run the cluster was started, where all members read it' do
      expect(server.note_start('n-1')).to match(/input CREATE OR REPLACE TABLE mysql.galera_start .*= 'n-1';$/)
      expect(described_class::QUERY).to match(/SELECT 'started_by', TABLE_COMMENT .* TABLE_NAME = 'galera_start'/)
    end

    it 'tries whether an account is let in, with nothing of it but the name among the arguments' do
      shown = nil
      allow(PuppetX::Galera::Command).to receive(:run).and_wrap_original do |run, *argv, **options|
        run.call(*argv, **options).tap { |result| shown = result.out }
      end
      expect(server.admits?('sst', 's3cret')).to be true
      expect(shown).to match(/\Aarguments --no-defaults .*--user=sst/).and include('password s3cret')
      expect(shown[/arguments.*; home/]).not_to include('s3cret')
      expect(server.admits?('stranger', 'x')).to be false
    end

    it 'takes no other failure for a refusal of the account' do
      File.write(File.join(directory, 'mariadb'),
                 "#!/bin/sh\necho 'ERROR 1040 (08004): Too many connections' >&2; exit 1\n")
      expect(server.admits?('sst', 's3cret')).to be_nil
    end

    it 'says what MariaDB said of a statement that failed' do
      text = "--------------\nCREATE USER x IDENTIFIED BY 's3cret'\n--------------\n\nERROR 1819 (HY000) at line 1: no"
      File.write(File.join(directory, 'mariadb'), "#!/bin/sh\necho \"#{text}\" >&2; exit 1\n")
      expect { server.execute('x') }.to raise_error(Puppet::Error, /: ERROR 1819 \(HY000\) at line 1(?!.*s3cret)/m)
    end
  end
end
