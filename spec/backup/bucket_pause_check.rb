# frozen_string_literal: true

# Run by tools/test-backup, with a real Galera server, mariadb-backup, rclone and MinIO. The examples with the tag
# `long` take five minutes each.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require_relative '../../bench/lib/backup_bench/data'
require_relative '../support/bucket_context'
require_relative '../rig/rig'
require 'puppet_x/galera/backup/run'

RSpec.describe 'a backup whose upload is slow or pauses' do
  include_context 'with a bucket'

  RSpec.configuration.backtrace_exclusion_patterns << %r{\A/opt/rspec/}
  backup = PuppetX::Galera::Backup

  before(:context) do
    @galera = Rig.server('innodb_log_file_size = 96M', 'innodb_flush_log_at_trx_commit = 2')
    @galera.sql("#{BackupBench::Data.sql(700_000_000)} CREATE TABLE hot (id INT PRIMARY KEY, v BLOB); " \
                'INSERT INTO hot SELECT seq, 0 FROM seq_1_to_500; FLUSH LOCAL TABLES t0, t1, t2, t3 FOR EXPORT')
  end

  after(:context) { @galera.stop }
  before { settings.update('repository' => folder) }
  after { FileUtils.rm_rf([folder, '/var/lib/galera-member']) }

  let(:folder) { Dir.mktmpdir }
  let(:in_bucket) { { 'repository' => "s3://#{bucket}/databases", 's3_endpoint' => "http://#{MinioServer::ADDRESS}" } }
  let(:steps) { [] }

  # Runs the block beside the backup, as soon as rclone has got data.
  define_method(:back_up) do |more = {}, &meanwhile|
    thread = meanwhile && Thread.new do
      sleep(0.05) until uploader && File.read("/proc/#{uploader}/io")[/\d+/].to_i > 10_000_000
      meanwhile.call
    end
    backup::Run.new(config(more), steps.method(:push)).call.tap { thread&.join }
  ensure
    thread&.kill&.join
  end

  def child(pattern)
    IO.popen(['pgrep', '-f', pattern], &:read)[/\d+/]&.to_i
  end

  def uploader
    child('^rclone .* rcat ')
  end

  def now
    PuppetX::Galera::Command.monotonic
  end

  def paused(pid)
    Process.kill('STOP', pid)
    yield
  ensure
    Process.kill('CONT', pid) if File.exist?("/proc/#{pid}")
  end

  def write_redo(bytes, seconds)
    lsn = ->(sql) { @galera.sql("#{sql} SHOW GLOBAL STATUS LIKE 'Innodb_lsn_current'").split.last.to_i }
    began = now
    first = lsn.call('')
    while (share = (lsn.call('UPDATE bulk.hot SET v = REPEAT(MD5(RAND()), 60);') - first).fdiv(bytes)) < 1
      sleep([began + (share * seconds) - now, 0].max)
    end
    sleep([began + seconds - now, 0].max)
  end

  # The copy must neither lose the redo log nor run ahead to its end.
  def write_through_pause(seconds)
    2.times do
      expect(child('^mariadb-backup ')).not_to be_nil
      write_redo(70_000_000, seconds / 2)
      RSpec.configuration.reporter.message("70 MB of redo log later: #{steps.last}")
    end
  end

  def without_room
    path = FileUtils.mkdir_p(config.work_directory).first
    system('mount', '-t', 'tmpfs', '-o', 'size=4m', 'tmpfs', path, exception: true)
    yield
  ensure
    system('umount', path, exception: true)
  end

  { 40 => {}, 300 => { long: true } }.each do |seconds, tags|
    it "is verified after rclone has hung for #{seconds} s", **tags do
      expect(back_up { paused(uploader) { write_through_pause(seconds) } }).to include('verified' => String)
    end
  end

  it 'is verified after the S3 server has hung', :long do
    expect(back_up(in_bucket) { paused(@minio.pid) { write_through_pause(300) } }).to include('verified' => String)
  end

  it 'is verified after the S3 server has answered only 503', :long do
    made = back_up(in_bucket.merge('s3_endpoint' => fake.url)) do
      fake.rule { [503, 'ServiceUnavailable'] }
      write_through_pause(300)
      fake.rule { nil }
    end
    expect(made).to include('verified' => String)
  end

  it 'releases its lock during a pause' do
    @galera.sql('CREATE TABLE bulk.locked ENGINE=MyISAM SELECT * FROM bulk.t0')
    made = back_up('verify' => false, 'upload_rate' => '20M') do
      script = child("^bash #{Rig::LIBEXEC}/run-backup ")
      sleep(0.01) until File.read("/proc/#{script}/fd/2").include?('locked.MY')
      paused(uploader) { Timeout.timeout(50) { sleep(0.1) while child('^mariadb-backup ') } }
    end
    expect([repository.backups.map(&:id), steps]).to match([[made['id']], include(/buffered/)])
  ensure
    @galera.sql('DROP TABLE bulk.locked')
  end

  it 'fails during the pause if it has no room, and names the size of the redo log' do
    without_room do
      expect { back_up { paused(uploader) { write_redo(400_000_000, 60) } } }
        .to raise_error(backup::Error, /overwritten its redo log.*no room.*innodb_log_file_size to \d+G/)
    end
    expect(repository.inventory.unfinished).to be_empty
  end

  it 'fails early if mariadb-backup itself has fallen behind' do
    expect do
      back_up('upload_rate' => '2M') { paused(child('^mariadb-backup ')) { write_redo(110_000_000, 5) } }
    end.to raise_error(backup::Error, /\Athe server has overwritten its redo log.*; set innodb_log_file_size to \d+G/)
  end

  it 'gives up when the pause does not end' do
    stub_const("#{backup}::CopyMonitor::STALL_SECONDS", 8)
    expect { back_up { paused(uploader) { sleep } } }.to raise_error(backup::Error, /has taken no data for 8 s/)
  end

  it 'keeps to upload_rate in a folder and in a bucket, and needs no room for that' do
    [{}, in_bucket].each do |place|
      began = now
      made = without_room { back_up(place.merge('upload_rate' => '4M', 'verify' => false)) }
      expect(made['size'] / (now - began)).to be < 4.2 * (1 << 20)
    end
    expect(steps).to include(/\Acopied .* left/)
  end
end
