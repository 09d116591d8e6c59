# frozen_string_literal: true

# Run by tools/test-backup, with a real Galera server, mariadb-backup, rclone and MinIO. Faults come from a fake.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require_relative '../support/bucket_context'
require_relative '../rig/rig'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/requested_run'
require 'puppet_x/galera/backup/target'
require 'puppet_x/galera/restore/staging'

RSpec.describe 'backups of a real server in a bucket' do
  include_context 'with a bucket'

  backup = PuppetX::Galera::Backup
  manual = File.read(File.expand_path('../../docs/backup-repositories.md', __dir__))

  before(:context) do
    @galera = Rig.server
    @galera.sql('CREATE DATABASE shop; USE shop; CREATE TABLE orders (id SERIAL PRIMARY KEY, note BLOB); ' \
                'INSERT INTO orders SELECT seq, UNHEX(SHA2(seq, 512)) FROM seq_1_to_40000')
  end

  after(:context) { @galera.stop }
  before { settings.update('keep' => 2, 'verify' => false) }
  after { FileUtils.rm_rf(%w[/var/lib/galera-member /var/lib/mysql.restore]) }

  let(:server) { PuppetX::Galera::Server.new }
  let(:progress) { proc {} }

  # Returns the backup's id.
  define_method(:back_up) do |more = {}|
    @galera.sql("INSERT INTO shop.orders (note) VALUES ('new')")
    backup::RequestedRun.new(config(more), progress, SecureRandom.hex).call.fetch('id')
  end

  define_method(:restored_checksum) do |from = repository|
    rows = nil
    backup::Preparation.new(from, backup::Target.resolve(from), progress).into('/var/lib/restored') do |session|
      rows = session.query('CHECKSUM TABLE shop.orders')
    end
    rows.join("\t")
  ensure
    FileUtils.rm_rf('/var/lib/restored')
  end

  # With the manual's policy, less some actions.
  define_method(:use_key) do |without: []|
    policy = JSON.parse(manual[/^```json\n(.*?)^```/m, 1].gsub(':::backups', ":::#{bucket}"))
    policy['Statement'].each { |statement| statement['Action'] -= without }
    settings['s3_access_key_id'] = @minio.key(JSON.generate(policy))
  end

  def checksum
    @galera.sql('CHECKSUM TABLE shop.orders')
  end

  def status
    JSON.parse(File.read('/var/lib/galera-member/status/backup-nightly.json'))
  end

  it 'makes twelve backups although none can be deleted, and restores over a connection that is cut three times' do
    use_key(without: ['s3:DeleteObject'])
    ids = Array.new(11) { back_up } << back_up('verify' => true)
    expect([repository.backups.map(&:id), status['repository']['count'], status['error']]).to eq([ids, 12, nil])
    expect(status['remark']).to include('text' => /files are not removed: .*AccessDenied/, 'next' => /delete => false/)

    cuts = [700_000] * 3
    fake.rule { |head| cuts.shift if head.match?(/\AGET \S*data.xb/) && !head.include?('bytes=0-31') }
    expect([restored_checksum, cuts]).to eq([checksum, []])

    use_key
    fake.rule { |head| [403, 'AccessDenied'] if head.match?(/\ADELETE \S*#{ids.first}/) }
    settings['schedule'] = 'yearly'
    backup::ScheduledRun.new(config, progress).call
    expect(repository.backups.map(&:id)).to eq([ids.first, *ids.last(2)])
    fake.rule { nil }
    backup::ScheduledRun.new(config, progress).call
    expect([repository.backups.map(&:id), status['remark']]).to eq([ids.last(2), nil])
  end

  it 'deletes nothing with delete => false' do
    settings.update('delete' => false, 'keep' => 1)
    ids = Array.new(2) { back_up }
    repository.delete(['repository.json'])
    repository.storage.delete_folder('backups')
    expect([repository.backups.map(&:id), status['remark'], fake.requests.grep(/\ADELETE/)]).to eq([ids, nil, []])
  end

  it 'restores without repository.json, which only its owner writes again' do
    back_up
    identity = repository.read('repository.json')
    @minio.admin('rm', "#{root}/repository.json.bin")
    expect(restored_checksum).to eq(checksum)
    expect { back_up('key' => 'another key, just as long') }.to raise_error(backup::WrongKey)
    @galera.sql('DELETE FROM mysql.galera_backup_repositories')
    expect { back_up }.to raise_error(backup::Foreign)
    expect(repository.read('repository.json')).to be_nil
    @galera.sql(repository.adoption_sql)
    back_up
    expect(repository.read('repository.json')).to eq(identity)
  end

  it 'goes on when old files are in cold storage' do
    cold = [back_up, 'repository.json']
    back_up
    fake.rule do |head|
      cold.delete('repository.json') if head.match?(/\APUT \S*repository.json/)
      [403, 'InvalidObjectState'] if head.match?(/\AGET [^ ?]*#{Regexp.union(cold)}/)
    end
    expect(restored_checksum).to eq(checksum)
    back_up
    expect([repository.inventory.all.map(&:problem), cold.size]).to match([[/in cold storage/, nil, nil], 1])
  end

  it 'lets the claim go while the storage hangs' do
    { 'Storage::STUCK_SECONDS' => 0.5, 'Claim::BEAT_SECONDS' => 0.1, 'Claim::STALE_SECONDS' => 3 }
      .each { |name, seconds| stub_const("#{backup}::#{name}", seconds) }
    other = backup::Claim.new(server, config('member' => 'db2'))
    holders = []
    fake.rule do |head|
      deadline = Time.now + 20
      sleep(0.2) while head.match?(/\APUT \S*manifest/) && holders.push(other.holder).last && Time.now < deadline
    end
    back_up
    expect(holders.uniq).to eq(['db1', nil])
  end

  it "fills another cluster with a key that can only read the first one's backups" do
    back_up
    use_key(without: %w[s3:PutObject s3:DeleteObject s3:AbortMultipartUpload])
    settings['cluster'] = 'test'
    source = backup::Repository.new(config, cluster: 'cluster_1')
    expect { source.write('a', 'text') }.to raise_error(/AccessDenied/)
    PuppetX::Galera::Restore::Staging.new(server, progress)
                                     .prepare(source, backup::Target.resolve(source), owner: repository)
    expect(File).to exist('/var/lib/mysql.restore/shop/orders.ibd')
  end

  context 'with versions' do
    let(:bucket) { @minio.bucket('--with-versioning') }

    it "restores after all files were overwritten or deleted with a member's key, and starts a new repository" do
      key = use_key
      id = back_up
      good = checksum
      time = Time.now.utc.iso8601(3)
      repository.list('').each_key { |path| repository('key' => 'another').write(path, 'overwritten') }
      repository.delete(["backups/#{id}/data.xb.zst"])
      [%W[rm --recursive --versions --force #{root}], %W[version suspend s3/#{bucket}],
       %W[ilm rule add --noncurrent-expire-days=1 s3/#{bucket}]].each do |command|
        expect(@minio.client(key, *command).first).to match(/Access Denied|Insufficient permissions/)
      end
      expect { repository.backups }.to raise_error(backup::WrongKey)

      past = { 'rclone_options' => { 's3-version-at' => time } }
      expect(restored_checksum(repository(past))).to eq(good)
      expect { back_up(past) }.to raise_error(backup::Error, /nothing is written.*remove s3-version-at/)
      @galera.sql(repository(past).adoption_sql)
      settings.update('repository' => "s3://#{bucket}/new", 's3_access_key_id' => 'admin', 'key' => 'a new key')
      expect([back_up]).to eq(repository.backups.map(&:id))
    end
  end
end
