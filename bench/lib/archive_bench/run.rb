# frozen_string_literal: true

$LOAD_PATH.unshift(File.expand_path('../../../lib', __dir__))
require 'puppet'
%w[archive config repository].each { |file| require "puppet_x/galera/backup/#{file}" }
require_relative '../backup_bench/measurement'
require_relative '../median'
require_relative 'fake_s3'
require_relative 'generator'

module ArchiveBench
  BACKUP = PuppetX::Galera::Backup

  # Each command is a new process. It finds the cache as the archiver's survey has left it two minutes of logs earlier.
  class Run
    ROOT = '/srv/archives'
    COMMANDS = %w[listing preview statements survey round].freeze
    ROW = '%-36s %8s %8s %8s %8s'

    def initialize(days:, conflicts:, rounds:, segments:, only:)
      @days = days
      @conflicts = conflicts
      @rounds = rounds
      @segments = segments
      @only = only
      @s3 = FakeS3.new(ROOT)
    end

    def call
      puts "#{@conflicts} conflicts a second", format(ROW, '', 'seconds', 'CPU', 'MB', 'ratio')
      storages = @only - ['expiry']
      positions = @days.to_h { |days| [days, prepare(days)] } if storages.any?
      storages.product(COMMANDS) { |storage, command| compare(storage, command, positions) }
      expiry if @only.include?('expiry')
      puts "load: #{File.read('/proc/loadavg').split.first(3).join(' ')}"
    end

    private

    # Declares the repository as a folder and as a bucket.
    def generator(title, conflicts)
      FileUtils.mkdir_p(BACKUP::Config::DIRECTORY)
      { "folder-#{title}" => { 'repository' => "#{ROOT}/#{title}" }, "s3-#{title}" => @s3.settings(title) }
        .each do |name, place|
          values = { 'name' => name, 'cluster' => 'c1', 'member' => 'db1', 'key' => 'sixteen letters!',
                     'replica' => { 'skip_local_ddl' => false } }
          File.write(BACKUP::Config.path(name), JSON.generate(values.merge(place)))
        end
      Generator.new(BACKUP::Repository.new(BACKUP::Config.load("folder-#{title}")), conflicts)
    end

    def prepare(days)
      archive = generator(days, @conflicts)
      days.times { archive.add_day }
      sleep(BACKUP::Folder::SETTLED_SECONDS + 1)
      name = "folder-#{days}"
      %w[preview survey].each do |command|
        row("folder, #{days} days, #{command}, no cache", [measure(name, command, archive.position)])
      end
      FileUtils.mv(spool(name), "/srv/spool-#{days}")
      archive.add(5, 1)
      puts "megabytes: #{`du -sm #{ROOT}/#{days}/c1/binlogs/index /srv/spool-#{days}`.split.join(' ')}"
      archive.position
    end

    def compare(storage, command, positions)
      rounds = Array.new(@rounds) do
        positions.map do |days, position|
          name = "#{storage}-#{days}"
          FileUtils.rm_rf(spool(name))
          FileUtils.cp_r("/srv/spool-#{days}", spool(name))
          measure(name, command, position)
        end
      end.transpose
      positions.keys.zip(rounds) { |days, all| row("#{storage}, #{days} days, #{command}", all, rounds.first) }
    end

    def expiry
      generator('old', 0).add(@segments.fdiv(Generator::HOURLY * Generator::MEMBERS.size).ceil, Generator::HOURLY)
      count = Dir.glob("#{ROOT}/old/c1/binlogs/data/*/*").size
      before = @s3.requests
      row("s3, expiry of #{count} segments", [measure('s3-old', 'expiry', nil)])
      left = Dir.glob("#{ROOT}/old/c1/binlogs/**/*.bin").size
      raise "#{left} files have not expired" unless left.zero?

      requests = @s3.requests - before
      puts "#{requests} requests, which take #{(requests * FakeS3::DELAY).round} s one after the other"
    end

    def spool(name)
      File.join(BACKUP::Logs::Spool::DIRECTORY, name)
    end

    def measure(name, command, position)
      BackupBench::Measurement.new(RbConfig.ruby, File.join(__dir__, 'command.rb'), name, command, position.to_s)
    end

    def row(title, all, baseline = nil)
      seconds = Median.median(all.map(&:seconds))
      ratio = (seconds / Median.median(baseline.map(&:seconds))).round(2) if baseline
      puts format(ROW, title, seconds.round(2), Median.median(all.map(&:cpu_seconds)).round(2),
                  all.map(&:memory).max / 1_000_000, ratio)
    end
  end
end
