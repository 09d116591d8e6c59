# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'
require_relative '../../support/unit_programs'

# With fakes of MariaDB's programs, and a server that does not pause. tools/test-transfer has the real ones.
RSpec.describe 'files/mariadb-backup-for-sst' do
  let(:folder) { Dir.mktmpdir('with space') }
  let(:stage) { 'Started BACKUP STAGE BLOCK_DDL' }

  before do
    FileUtils.mkdir_p(%w[bin sst .sst data/shop data/old data/logs].map { |name| "#{folder}/#{name}" })
    FileUtils.touch("#{folder}/.sst/backup-my.cnf")
    touch('11:00', 'shop/db.opt', 'old/t.frm', 'shop', 'old')
    File.write("#{folder}/bin/mbstream", "#!/bin/sh\necho $2\n", perm: 0o755)
    File.write("#{folder}/bin/my_print_defaults", "#!/bin/sh\n", perm: 0o755)
    File.write("#{folder}/bin/mariadb", <<~'SH', perm: 0o755)
      #!/bin/sh
      exec sed -un -e "s/.*GLOBAL_STATUS.*/0 0 0 0 0\nend/p" -e t -e "s/.*'end';$/end/p"
    SH
    { 'mariadb-backup-for-sst' => 'sst/mariadb-backup', 'run-backup' => 'run-backup' }.each do |name, place|
      FileUtils.install(File.expand_path("../../../files/#{name}", __dir__), "#{folder}/#{place}", mode: 0o755)
    end
    FileUtils.ln_s(UnitPrograms::BUILT, folder)
    File.write("#{folder}/bin/mariadb-backup", <<~SH, perm: 0o755)
      #!/bin/sh
      echo '[00] 2026-01-01 10:00:00 Acquiring BACKUP LOCKS...' >&2
      echo '[00] 2026-01-01 12:00:00 #{stage}' >&2
      echo data
      exit $CODE
    SH
  end

  after { FileUtils.remove_entry(folder) }

  def touch(time, *names)
    FileUtils.touch(names.map { |name| "#{folder}/data/#{name}" }, mtime: Time.utc(2026, 1, 1, *time.split(':')))
  end

  def call(step, *arguments, code: 0)
    environment = { 'PATH' => "#{folder}/bin:#{ENV.fetch('PATH')}", 'CODE' => code.to_s, 'TZ' => 'EST5',
                    'GALERA_MARIADBD' => "#{folder}/bin/mariadbd" }
    out, log, status = Open3.capture3(environment, "#{folder}/sst/mariadb-backup",
                                      step, "--target-dir=#{folder}/.sst", "--datadir=#{folder}/data/", *arguments)
    [status.exitstatus, out.split, log]
  end

  it 'passes on the stream, the log and a failure if only logs have changed in the last phase' do
    expect(call('--prepare').first).to eq(0)
    expect(call('--backup')).to match([0, %w[data], /LOCKS.*BLOCK_DDL/m])
    expect(call('--backup', code: 3).first).to eq(1)
  end

  { '--prepare' => '.sst', '--move-back' => 'data' }.each do |step, place|
    it "takes the position away if #{step} fails" do
      FileUtils.touch(position = "#{folder}/#{place}/xtrabackup_galera_info")
      expect([0, 2].map { |code| [call(step, code: code).first, File.exist?(position)] }).to eq([[0, true], [1, false]])
    end
  end

  it 'moves nothing after a failed --prepare, so that the first error is reported' do
    FileUtils.touch(position = "#{folder}/data/xtrabackup_galera_info")
    call('--prepare', code: 2)
    expect([call('--move-back'), File.exist?(position)]).to eq([[1, [], ''], false])
    expect(Dir.children("#{folder}/data")).not_to include('galera-transfer-error')
  end

  context 'with a release that does not log the stage BLOCK_DDL' do
    let(:stage) { 'BACKUP STAGE FLUSH' }

    it('accepts earlier DDL') { expect(call('--backup').first).to eq(0) }
  end

  it 'finds a key whose path is relative to the data directory' do
    File.write("#{folder}/.sst/backup-my.cnf", "file_key_management_filename=a\nfile_key_management_filekey=FILE:/b\n")
    call('--prepare')
    expect(File.read("#{folder}/.sst/backup-my.cnf").scan(/=(.*)/)).to eq([['../a'], ['FILE:/b']])
  end

  it 'asks for a pause if mariadb-backup has failed after DDL, until a copy has succeeded' do
    marked = [['12:00', 3], ['11:00', 3], ['11:00', 0]].map do |time, code|
      touch(time, 'shop')
      call('--backup', code: code)
      File.exist?("#{folder}/data/galera-pause-next-copy")
    end
    expect(marked).to eq([true, true, false])
  end

  { 'Lock wait timeout exceeded' => [0, %w[data], /\Arun-backup: waiting for the server to catch up/],
    'Lost connection' => [1, %w[galera-schema-changed], /Lost connection/] }.each do |error, result|
    it "#{result.first.zero? ? 'starts again' : 'fails'} if the first query of mariadb-backup ends with '#{error}'" do
      program = File.read("#{folder}/bin/mariadb-backup").sub("\n", <<~SH)

        if mkdir '#{folder}/tried' 2>/dev/null; then
          echo '[00] FATAL ERROR: 2026-01-01 09:00:00 failed to execute query SELECT plugin_name, a: #{error}' >&2
          exit 1
        fi
      SH
      File.write("#{folder}/bin/mariadb-backup", program)
      expect(call('--backup')).to match(result)
    end
  end

  context "with a donor's binary log" do
    before do
      File.write("#{folder}/.sst/xtrabackup_binlog_info", "donor.000008\t4\t0-1-99\n")
      FileUtils.touch(["#{folder}/.sst/donor.000007", "#{folder}/data/xtrabackup_galera_info"])
      fake_server('Please restart without --tc-heuristic-recover')
    end

    def fake_server(last_words)
      File.write("#{folder}/bin/mariadbd", <<~SH, perm: 0o755)
        #!/bin/sh
        echo "$*" >>'#{folder}/runs'
        case $* in *--wsrep-recover) echo 'WSREP: Recovered position: a-b:50,0-1-42' && exit ;; esac
        echo '2026-01-01 12:00:00 0 #{last_words}'
        exit 1
      SH
    end

    # The exit codes
    def join(*arguments)
      [call('--prepare', *arguments, '--mysqld-args', '--plugin-load=a b'), call('--move-back', *arguments)]
        .map(&:first)
    end

    def runs
      File.exist?("#{folder}/runs") ? File.readlines("#{folder}/runs") : []
    end

    { 'own' => 'own.state', 'logs/own.log' => 'logs/own.log' }.each do |log_bin, state|
      it "drops it, rolls back, and begins the log #{log_bin} at InnoDB's GTID" do
        expect(join("--log-bin=#{log_bin}")).to eq([0, 0])
        expect(runs).to match([/--plugin-load=a b .*=ROLLBACK$/, /--wsrep-recover$/])
        expect(Dir.children("#{folder}/.sst")).to eq(%w[backup-my.cnf])
        expect(File.read("#{folder}/data/#{state}")).to eq("0-1-42\n")
      end
    end

    it 'only rolls back on a joiner without one' do
      expect([join, runs]).to match([[0, 0], [/=ROLLBACK$/]])
    end

    it 'takes the position away, and reports the error, if the rollback fails' do
      fake_server('[ERROR] InnoDB: Cannot open ibdata1')
      expect(join).to eq([0, 1])
      expect(File.exist?("#{folder}/data/xtrabackup_galera_info")).to be false
      expect(File.read("#{folder}/data/galera-transfer-error")).to include('Cannot open ibdata1')
    end

    { 'a server that rolls back by itself' => ['bin/mariadbd', '# Rolled back orphan prepared wsrep transaction'],
      'a donor with 10.5' => ['.sst/xtrabackup_info', 'server_version = 10.5.23-MariaDB'] }.each do |what, (file, text)|
      it "leaves it alone with #{what}" do
        File.write("#{folder}/#{file}", "#{text}\n", mode: 'a')
        expect([join('--log-bin=own'), runs]).to eq([[0, 0], []])
        expect(Dir.children("#{folder}/.sst")).to include('donor.000007', 'xtrabackup_binlog_info')
      end
    end
  end

  it 'ignores a time in the future' do
    FileUtils.touch("#{folder}/data/shop", mtime: Time.now + 3600)
    expect(call('--backup').first).to eq(0)
  end

  %w[shop shop/db.opt old].each do |name|
    it "fails on donor and joiner if #{name} has changed in it" do
      touch('12:00', name)
      expect(call('--backup')).to match([1, %w[data galera-schema-changed], /may have changed/])
      expect(call('--prepare')).to match([1, [], /may have changed/])
      expect(Dir.children("#{folder}/.sst")).to eq([])
      expect(File.read("#{folder}/galera-schema-changed")).to include('may have changed')
      expect(Dir.children("#{folder}/data")).to include('galera-pause-next-copy')
    end
  end
end
