# frozen_string_literal: true

# Run by tools/test-backup, with MinIO and with rclone's SFTP server.
require_relative '../support/loopback_replica'
require_relative '../support/minio_server'
require 'puppet_x/galera/backup/sites/guard'

RSpec.describe 'a replica with credentials that can only read' do
  before(:context) { @cluster = ArchivedCluster.new }
  after(:context) { @cluster.stop }
  after { replica&.remove }

  attr_reader :cluster, :replica

  def expect_to_follow(storage)
    cluster.sql('CREATE TABLE orders (id INT PRIMARY KEY)')
    cluster.back_up
    @replica = LoopbackReplica.new(storage: storage)
    %w[1 2].each do |id|
      cluster.sql("INSERT INTO orders VALUES (#{id})")
      cluster.archive
      expect(replica.follow).to eq([]), -> { replica.problems.inspect }
      expect(replica.sql('SELECT COUNT(*) FROM shop.orders')).to eq(id)
    end
  end

  def demote
    member = cluster.members['db1']
    last = { 'state_uuid' => member.state.state_uuid, 'seqno' => member.state.seqno, 'statements' => 0 }
    ArchivedCluster::BACKUP::Sites::Guard.new(member.config).fence.demote('d1', %w[db1]) { last }
  end

  def policy(bucket, *writable)
    grants = [[%w[s3:ListBucket s3:GetObject], [bucket, "#{bucket}/*"]],
              *writable.map { |path| [%w[s3:PutObject], ["#{bucket}/#{path}"]] }]
    statements = grants.map do |actions, names|
      { Effect: 'Allow', Action: actions, Resource: names.map { |name| "arn:aws:s3:::#{name}" } }
    end
    JSON.generate({ Version: '2012-10-17', Statement: statements })
  end

  it 'follows a bucket, and is promoted as soon as it may write to the folder `sites`' do
    minio = MinioServer.new
    bucket = minio.bucket
    s3 = { 'repository' => "s3://#{bucket}/all", 's3_endpoint' => "http://#{MinioServer::ADDRESS}",
           's3_access_key_id' => 'admin', 's3_secret_access_key' => MinioServer::SECRET }
    cluster.reset(s3['repository'], s3)
    expect_to_follow(s3.merge('s3_access_key_id' => minio.key(policy(bucket))))
    expect { replica.command('check') }.to raise_error(/AccessDenied/)
    demote
    expect { replica.command('promote', yes: true) }.to raise_error(/AccessDenied/)
    expect(replica.sql('SELECT @@read_only')).to eq('1')

    replica.declare(storage: s3.merge('s3_access_key_id' => minio.key(policy(bucket, 'all/c1/sites/*'))))
    replica.command('check')
    replica.command('promote', yes: true)
    expect([replica.follow, replica.sql('SELECT @@read_only')]).to eq([[], '0'])
  ensure
    minio&.stop
  end

  it 'follows by SFTP' do
    cluster.reset
    server = IO.popen(%w[rclone --config=/dev/null --cache-dir=/tmp/sftp serve sftp /srv --read-only --dir-cache-time=0
                         --addr=127.0.0.1:2224 --authorized-keys= --user=reader --pass=secret], err: %i[child out])
    server.each_line.find { |line| line.include?('listening') }
    expect_to_follow('repository' => 'sftp://reader@127.0.0.1:2224/backups', 'sftp_password' => 'secret',
                     'sftp_host_keys' => Dir['/tmp/sftp/*/*.pub'].map { |path| File.read(path).strip })
  ensure
    Process.kill('KILL', server.pid) if server
  end
end
