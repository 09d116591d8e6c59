# frozen_string_literal: true

# Run by tools/test-backup, with real rclone and MinIO. Other providers' answers and all faults come from a fake.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require_relative '../support/bucket_context'
require 'puppet_x/galera/backup/declaration'

RSpec.describe 'a bucket' do
  include_context 'with a bucket'

  backup = PuppetX::Galera::Backup
  path = 'backups/x/data'
  data = '/tmp/data'

  before(:context) { File.binwrite(data, Random.bytes(10_000_000)) }

  let(:storage) { repository.storage }

  define_method(:stage) { |*command| backup::Stream::Stage.new(command.first, command) }
  define_method(:stream) { |from, to| backup::Stream.new(from: [from], to: [to]).run { nil } }
  define_method(:send_data) { |bytes = 0| stream(stage('cat', data), storage.writer(path, bytes)) }
  define_method(:fetch_data) { stream(storage.reader(path), stage('cmp', '-', data)) }

  def expect_to_work
    storage.write('backups/x/small', 'text')
    expect([send_data, fetch_data, storage.read_all(['backups/x/small']).values]).to eq([nil, nil, ['text']])
    storage.delete_folder('backups/x')
    expect(storage.list('backups')).to eq({})
  end

  def debians_rclone?
    IO.popen(%w[rclone version], &:read)[/v1\.(\d+)/, 1].to_i <= 60
  end

  def store_files(count)
    Dir.mktmpdir do |directory|
      count.times { |number| File.write("#{directory}/#{number}", 'text') }
      storage.upload(directory, 'logs')
    end
    storage.list('logs').keys
  end

  # From the first such request on.
  def unavailable(seconds, requests)
    ends = nil
    fake.rule { |head| [503, 'SlowDown'] if head.match?(requests) && Time.now < (ends ||= Time.now + seconds) }
  end

  context 'with Object Lock' do
    let(:bucket) { @minio.bucket('--with-lock') }

    it 'deletes by markers, and sends the checksums that AWS demands' do
      @minio.admin('retention', 'set', '--default', 'compliance', '30d', "s3/#{bucket}")
      fake.rule { |head| [400, 'InvalidRequest'] if head.start_with?('PUT') && !head.match?(/^Content-MD5/i) }
      expect_to_work
    end
  end

  context 'with versions' do
    let(:bucket) { @minio.bucket('--with-versioning') }

    it 'leaves the versions of what it deletes' do
      expect_to_work
      expect(@minio.admin('ls', '--versions', "#{root}/#{path}.bin").scan(/DEL|PUT/)).to eq(%w[DEL PUT])
    end

    [[501, 'NotImplemented'], [403, 'AccessDenied']].each do |answer|
      it "works if requests for a version get #{answer.first}" do
        fake.rule { |head| answer if head.include?('versionId=') }
        expect_to_work
      end
    end

    it 'does not take an upload for stored if its source or its last step has failed' do
      fake.rule { |head| [403, 'AccessDenied'] if head.match?(/\APOST .*uploadId/) }
      expect(send_data.name).to eq('rclone')
      fake.rule { |head| [403, 'AccessDenied'] if head.include?('versionId=') }
      expect(stream(stage('cat', data, '/missing'), storage.writer(path, 0)).name).to eq('cat')
    end
  end

  it 'names the options for KMS where rclone needs them, and works with them' do
    @minio.admin('encrypt', 'set', 'sse-kms', 'backup-key', "s3/#{bucket}")
    settings['rclone_options'] = { 's3-server-side-encryption' => 'aws:kms', 's3-sse-kms-key-id' => 'backup-key' }
    expect_to_work
    without = expect { repository('rclone_options' => {}).write('a', 'text') }
    debians_rclone? ? without.to(raise_error(/set s3-server-side-encryption/)) : without.not_to(raise_error)
  end

  it 'names the option for a service that changes a signed header, and works with it' do
    fake.rule { |head| head.sub!(/^Accept-Encoding: [^\r]*/i, '\0,gzip(gfe)') }
    expect { repository.tap { |one| one.write('a', 'text') }.read('a') }
      .to raise_error(/changes a signed header.*s3-v2-auth/)
    settings['rclone_options'] = { 's3-v2-auth' => true }
    expect_to_work
  end

  [{ 's3-max-upload-parts' => 1000 }, { 's3-chunk-size' => '20M' }].each do |options|
    it "sends larger parts with #{options}" do
      settings['rclone_options'] = options
      expect([send_data(10**10), fake.requests.grep(/partNumber/).size]).to eq([nil, 1])
    end
  end

  it "uses a proxy with a password, and another provider's host names and parts" do
    settings.update('s3_endpoint' => "http://#{MinioServer::DOMAIN}", 's3_proxy' => fake.url.sub('//', '//u:p%40@'),
                    'rclone_options' => { 's3-provider' => 'Scaleway' })
    expect([send_data(10**10), fake.requests.grep(/partNumber/).size]).to eq([nil, 1])
    expect_to_work
    expect(fake.requests).to all(include("Host: #{bucket}.#{MinioServer::DOMAIN}", "Basic #{['u:p@'].pack('m0')}"))
  end

  it "asks for no object outside of the cluster's folder" do
    storage.write('a', 'text')
    expect([repository.read('a'), fake.requests.grep(/\AHEAD \S*cluster_1 /)]).to eq(['text', []])
  end

  it 'uses a temporary key' do
    settings.update(%w[s3_access_key_id s3_secret_access_key s3_session_token].zip(@minio.session).to_h)
    expect_to_work
    fake.rule { [400, 'ExpiredToken'] }
    expect { repository.backups }.to raise_error(backup::Error, /renew s3_session_token/)
  end

  it 'limits the bandwidth' do
    settings['rclone_options'] = { 'bwlimit' => '1M:off' }
    expect { send_data }.to change { Time.now }.by_at_least(8)
  end

  it 'refuses options that would be ignored or do harm, and keeps the last good ones' do
    declaration = backup::Declaration.new('nightly', '/usr/local/bin/background')
    declare = ->(more) { declaration.write(settings.merge(more, 'schedule' => 'daily')) }
    good = { 'bwlimit' => '08:00,10M 20:00,off', 's3-no-head' => false, 'transfers' => 2 }
    declare.call('rclone_options' => good, 's3_proxy' => 'http://u:p%40@proxy.test:3128')
    { { 's3-providr' => 'Ceph' } => /has no option 's3-providr'/, { 'bwlimit' => 'slow' } => /refuses .*bwlimit/i,
      { 's3-version-at' => 'last night' } => /refuses .*version.at/i, { 'dry-run' => true } => /cannot set 'dry-run'/,
      { 'crypt-no-data-encryption' => true } => /cannot set/, { 'sftp-known-hosts-file' => '' } => /controls this/ }
      .each { |options, message| expect { declare.call('rclone_options' => options) }.to raise_error(message) }
    expect { declare.call('s3_proxy' => 'http://u:p#@proxy.test') }.to raise_error(/s3_proxy is not a URL/)
    expect(backup::Config.load('nightly').rclone_options).to eq(good)
  end

  it 'repeats a small upload during a brief fault, and gives up on a long one' do
    unavailable(4, /\APUT/)
    storage.write('a', 'text')
    expect(repository.read('a')).to eq('text')
    stub_const("#{backup}::Rclone::RETRY_SECONDS", 1)
    unavailable(600, /\APUT/)
    expect { storage.write('a', 'text') }.to raise_error(backup::Error, /cannot write.*SlowDown/)
  end

  it 'does not hang when the requests for many files fail' do
    paths = store_files(40)
    stub_const("#{backup}::Storage::TRANSFER_TIMEOUT", 20)
    fake.rule { [403, 'AccessDenied'] }
    expect { storage.read_all(paths) }.to raise_error(backup::Error, /permissions of that key/)
  end

  it 'resumes a download, also after a cut in the header' do
    send_data
    cuts = [10, 3_000_000, 65_552, 100]
    fake.rule { |head| cuts.shift if head.match?(/\AGET \S*data.bin/) && !head.include?('bytes=0-31') }
    expect([fetch_data, cuts]).to eq([nil, []])
    expect(fake.requests.last[/bytes=(\d+)/, 1].to_i).to be > 2_900_000
  end

  it 'gives up a download that makes no progress' do
    send_data
    stub_const("#{backup}::Rclone::FIRST_RETRY_SECONDS", 1)
    fake.rule { |head| 0 if head.match?(/\AGET \S*data.bin/) }
    expect(fetch_data.name).to eq('rclone')
  end

  it 'does not take a file for empty if it is missing or a request for it has failed' do
    expect(stream(storage.reader(path), stage('cat'))).to have_attributes(name: 'rclone', log: /is missing/)
    send_data
    fake.rule { |head| [403, 'AccessDenied'] if head.start_with?('HEAD') }
    expect(stream(storage.reader(path), stage('cat'))).to have_attributes(name: 'rclone', log: /Forbidden/)
  end

  it 'tells a damaged file from a broken connection' do
    %w[a b].each { |name| storage.write(name, 'text') }
    @minio.client('admin', 'pipe', "#{root}/b.bin", input: @minio.admin('cat', "#{root}/b.bin").b.chop)
    cuts = [10]
    fake.rule { |head| cuts.shift if head.match?(%r{\AGET \S*/a.bin}) }
    expect(storage.read_all(%w[a b]) { |damaged| expect(damaged).to eq(['b']) }).to eq('a' => 'text')
  end

  it 'deletes in batches, and continues after an interruption' do
    paths = store_files(100)
    stub_const("#{backup}::Storage::DELETE_BATCH", 20)
    fake.rule { |head| [403, 'AccessDenied'] if head.include?("#{paths[50]}.bin") }
    expect { storage.delete(paths) }.to raise_error(backup::Error, /cannot delete from/)
    expect(storage.list('logs').keys).to eq([paths[50], *paths.drop(60)])
    fake.rule { nil }
    expect { storage.delete(paths) }.to change { fake.requests.grep(%r{/logs/\d}).size }.by(41)
    expect(storage.list('logs')).to eq({})
  end
end
