# frozen_string_literal: true

# Run by tools/test-backup in a network of its own, with real rclone, sshd and SeaweedFS on loopback.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'socket'
require 'timeout'
require 'puppet_x/galera/backup/config'
require 'puppet_x/galera/backup/repository'

RSpec.describe 'repositories' do
  backup = PuppetX::Galera::Backup
  home = Dir.mktmpdir
  secret = 'the secret of the access key'
  checks_hosts = `rclone help backend sftp`.include?('--sftp-known-hosts-file')

  define_method(:serve) do |port, *command, **options|
    log = File.join(home, "#{port}.log")
    waiter = Process.detach(spawn(*command, %i[out err] => log, **options))
    Timeout.timeout(120) do
      TCPSocket.new('127.0.0.1', port).close
    rescue Errno::ECONNREFUSED
      raise "#{command.first} has ended: #{File.read(log)}" unless waiter.alive?

      sleep(0.1)
      retry
    end
    waiter
  end

  def stop(waiter)
    Process.kill('KILL', waiter.pid)
    waiter.join
  end

  before { stub_const("#{backup}::Rclone::FIRST_RETRY_SECONDS", 1) }
  after(:context) { FileUtils.rm_rf(home) }

  let(:cluster) { "c#{rand(10**9)}" }
  let(:storage) { repository.storage }
  let(:local) { Dir.mktmpdir(nil, home) }

  define_method(:repository) do |more = {}|
    values = { 'name' => 'n', 'cluster' => cluster, 'member' => 'db1', 'key' => %(a "key" with $ and ü: \\ ) }
    backup::Repository.new(backup::Config.new(values.merge(settings, more)))
  end

  shared_examples 'a repository' do
    it 'writes, lists, reads and deletes files' do
      expect([storage.list('logs'), repository.read('logs/a')]).to eq([{}, nil])
      expect { repository.backups }.to raise_error(backup::Missing, /there is no repository at/)
      FileUtils.mkdir_p("#{local}/in/db1")
      File.binwrite("#{local}/in/db1/a [1]", "\xFF\0".b)
      File.write("#{local}/in/b", 'old')
      storage.upload("#{local}/in", 'logs')
      storage.write('logs/b', 'new')
      storage.write('top', '')
      expect(storage.list('').transform_values(&:size)).to eq('logs/db1/a [1]' => 2, 'logs/b' => 3, 'top' => 0)
      expect(storage.list('logs')['logs/b'].time).to be_within(60).of(Time.now)
      expect(storage.read_all(['logs/db1/a [1]', 'logs/b', 'logs/c']).transform_values(&:b))
        .to eq('logs/db1/a [1]' => "\xFF\0".b, 'logs/b' => 'new')

      expect(storage.names('logs')).to include('b', 'db1/')
      expect([storage.folders('logs'), storage.folders('none')].map(&:keys)).to eq([['db1'], []])
      storage.delete(%w[logs/b logs/c])
      2.times { storage.delete_folder('logs/db1') }
      expect(storage.list('').keys).to eq(['top'])
    end

    it 'streams a file of several parts both ways' do
      File.binwrite("#{local}/data", Random.bytes(20_000_000))
      up = backup::Stream.new(from: [backup::Stream::Stage.new('cat', ['cat', "#{local}/data"])],
                              to: [storage.writer('backups/x/data', 20_000_000)])
      expect(up.run { nil }).to be_nil
      storage.sync('backups/x/data')
      down = backup::Stream.new(from: [storage.reader('backups/x/data')],
                                to: [backup::Stream::Stage.new('cmp', ['cmp', '-', "#{local}/data"])])
      expect([down.run { nil }, down.sha256, storage.list('backups')['backups/x/data'].size])
        .to eq([nil, up.sha256, 20_000_000])
      expect(Puppet).not_to receive(:warning)
      storage.delete_abandoned(Time.now)
    end

    it 'reads and deletes many files, of which some are missing' do
      20.times { |number| File.write("#{local}/#{number}", 'text') }
      storage.upload(local, 'logs/day')
      paths = Array.new(22) { |number| "logs/day/#{number}" } + ['logs/other/1']
      expect(storage.read_all(paths).keys).to eq(paths.first(20))
      storage.delete(paths.drop(1))
      expect(storage.list('').keys).to eq(paths.first(1))
    end

    it 'tells a wrong key from a missing repository' do
      storage.write('repository.json', JSON.generate('id' => 'i', 'cluster' => cluster))
      expect(repository.backups).to eq([])
      expect { repository('key' => 'another').backups }.to raise_error(backup::WrongKey, /the key does not open/)
    end
  end

  context 'in a folder' do
    let(:settings) { { 'repository' => "#{home}/mes données/" } }

    it_behaves_like 'a repository'

    it 'has no plain text, and removes only old leftovers of uploads' do
      storage.write('incoming/1/a', 'a row of a user')
      expect(File.binread("#{home}/mes données/#{cluster}/incoming/1/a.bin")).not_to include('a row')
      expect { storage.delete_abandoned(Time.now - 60) }.not_to(change { storage.list('').keys })
      storage.delete_abandoned(Time.now + 60)
      expect(storage.list('')).to eq({})
    end

    it 'gives up on a mount that hangs, for which fake programs stand' do
      storage.write('a', 'text')
      %w[stat mv realpath].each { |name| File.write("#{local}/#{name}", "#!/bin/sh\nexec sleep 600\n", perm: 0o755) }
      allow(PuppetX::Galera::Command).to receive(:folders).and_return([local, *ENV.fetch('PATH').split(':')])
      stub_const("#{backup}::Rclone::TIMEOUT", 1)
      [[:notice, home], [:check_place, local], [:write, 'b', 'text']].each do |call|
        expect { storage.public_send(*call) }.to raise_error(backup::Error, /made no progress/)
      end
    end

    it 'neither ends a slow call that advances nor counts it as stuck, for which a fake program stands' do
      File.write("#{local}/sync", "#!/bin/sh\ntimeout 8 yes >/dev/null; true\n", perm: 0o755)
      allow(PuppetX::Galera::Command).to receive(:folders).and_return([local, *ENV.fetch('PATH').split(':')])
      %w[TRANSFER_TIMEOUT STUCK_SECONDS].each { |name| stub_const("#{backup}::Storage::#{name}", 4) }
      call = Thread.new(storage) { |one| one.sync('a') }
      expect(storage).not_to be_stuck until call.join(0.2)
    end

    it 'lists what rclone lists' do
      [0, 1, 65_535, 65_536, 65_537, 200_000].each { |size| File.write("#{local}/ ü #{size}", 'x' * size) }
      storage.upload(local, 'a/b')
      File.write("#{storage.location.path}/a/foreign", '')
      File.symlink('foreign', "#{storage.location.path}/a/link.bin")
      plain = backup::Storage.new(repository.config, storage.location)
      ['', 'a', 'missing'].each { |folder| expect(storage.list(folder)).to eq(plain.list(folder)) }
    end

    it 'names a damaged file, and reads the others' do
      %w[a b c].each { |name| storage.write(name, 'text') }
      File.truncate("#{home}/mes données/#{cluster}/a.bin", 50)
      File.truncate("#{home}/mes données/#{cluster}/b.bin", 0)
      expect { storage.read_all(%w[a c]) }.to raise_error(backup::Damaged, /\Aa in the repository .* is damaged/)
      expect(storage.read_all(%w[a b c]) { |damaged| expect(damaged).to eq(%w[a b]) }).to eq('c' => 'text')
    end
  end

  context 'on an SFTP server' do
    before(:context) do
      { 'ed25519' => 'ed25519', 'ecdsa' => 'ecdsa', 'user' => 'ed25519', 'other' => 'ed25519' }.each do |name, type|
        system('ssh-keygen', '-q', '-N', '', '-t', type, '-f', "#{home}/#{name}", exception: true)
      end
      FileUtils.mkdir_p('/run/sshd')
      File.write("#{home}/sshd_config", <<~CONFIG)
        ListenAddress 127.0.0.1:2222
        HostKey #{home}/ed25519
        HostKey #{home}/ecdsa
        AuthorizedKeysFile #{home}/user.pub
        StrictModes no
        PasswordAuthentication no
        Subsystem sftp internal-sftp
        ForceCommand internal-sftp -d #{home}
      CONFIG
      @sshd = serve(2222, '/usr/sbin/sshd', '-D', '-e', '-f', "#{home}/sshd_config")
    end

    after(:context) { stop(@sshd) }

    let(:settings) do
      { 'repository' => 'sftp://root@127.0.0.1:2222/~/sftp', 'sftp_private_key' => File.read("#{home}/user"),
        'sftp_host_keys' => %w[ed25519 ecdsa].map { |name| File.read("#{home}/#{name}.pub").strip } }
    end

    if checks_hosts
      it_behaves_like 'a repository'

      it 'refuses another host, and explains a refused login and a server that is away' do
        { { 'sftp_host_keys' => [File.read("#{home}/other.pub").strip] } => /key mismatch; list all of the server's/,
          { 'sftp_private_key' => File.read("#{home}/other") } => /unable to authenticate.*; check the user/,
          { 'repository' => 'sftp://root@127.0.0.1:2223/a' } => /connection refused; check that this member can reach/ }
          .each { |more, message| expect { repository(more).backups }.to raise_error(backup::Error, message) }
      end

      it 'continues a stream after the server has hung for longer than other calls wait' do
        stub_const("#{backup}::Rclone::DEFAULTS", 'timeout' => '3s')
        script = "head -c 40M /dev/zero; session=$(pgrep -P #{@sshd.pid}); kill -STOP $session; " \
                 '(sleep 8; kill -CONT $session) & head -c 40M /dev/zero'
        stream = backup::Stream.new(from: [backup::Stream::Stage.new('sh', ['sh', '-ec', script])],
                                    to: [storage.writer('data', 80 << 20)])
        expect([stream.run { nil }, storage.list('')['data']&.size]).to eq([nil, 80 << 20])
      end

      it 'logs in with a password' do
        server = serve(2224, 'rclone', '--config=/dev/null', 'serve', 'sftp', local, '--addr=127.0.0.1:2224',
                       "--key=#{home}/ed25519", '--authorized-keys=', '--user=u', '--pass=p w')
        repository('repository' => 'sftp://u@127.0.0.1:2224/a', 'sftp_private_key' => nil, 'sftp_password' => 'p w')
          .write('file', 'text')
        expect(Dir.children("#{local}/a/#{cluster}")).to include('file.bin')
      ensure
        stop(server) if server
      end
    else
      it 'refuses an rclone that would accept any host' do
        expect { repository.backups }.to raise_error(backup::Error, /cannot check the host key.*1\.54 or newer/)
      end
    end
  end

  context 'in S3' do
    before(:context) do
      identity = { name: 'backup', credentials: [{ accessKey: 'id', secretKey: secret }], actions: ['Admin'] }
      File.write("#{home}/s3.json", JSON.generate(identities: [identity]))
      FileUtils.mkdir("#{home}/weed")
      @weed = serve(8333, 'weed', 'server', "-dir=#{home}/weed", '-ip=127.0.0.1', '-s3', "-s3.config=#{home}/s3.json",
                    '-master.volumeSizeLimitMB=100', '-volume.max=20', '-master.telemetry=false', chdir: home)
      credentials = { 'RCLONE_S3_ACCESS_KEY_ID' => 'id', 'RCLONE_S3_SECRET_ACCESS_KEY' => secret,
                      'AWS_CA_BUNDLE' => nil }
      system(credentials, 'rclone', '-q', '--config=/dev/null', '--s3-provider=Other',
             '--s3-endpoint=http://127.0.0.1:8333', 'mkdir', ':s3:backups', exception: true)
    end

    after(:context) { stop(@weed) }

    let(:settings) do
      { 'repository' => 's3://backups/galera', 's3_endpoint' => 'http://127.0.0.1:8333', 's3_access_key_id' => 'id',
        's3_secret_access_key' => secret }
    end

    it_behaves_like 'a repository'

    it 'explains wrong credentials and a server that is away' do
      { { 's3_secret_access_key' => 'wrong' } => /cannot read the repository s3:.*; check s3_access_key_id/,
        { 's3_endpoint' => 'http://127.0.0.1:8334' } => /connection refused; check that this member can reach/ }
        .each { |more, message| expect { repository(more).backups }.to raise_error(backup::Error, message) }
    end
  end
end
