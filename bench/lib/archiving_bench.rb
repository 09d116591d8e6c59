# frozen_string_literal: true

require 'etc'
require_relative '../../spec/rig/rig'
require_relative 'archiving_bench/archiver'
require_relative 'median'

# Commits a second of three members on loopback: without binary logs, with them, and with archivers, too.
class ArchivingBench
  include Median

  CLIENTS = 8
  # Longer than a round of the archiver
  SECONDS = 30
  WRITE = "BEGIN NOT ATOMIC DECLARE e DATETIME(3) DEFAULT SYSDATE(3) + INTERVAL #{SECONDS} SECOND; " \
          "WHILE SYSDATE(3) < e DO INSERT INTO bench.t (text) VALUES (REPEAT(MD5(RAND()), 4)); END WHILE; END//\n"
  Result = Struct.new(:rate, :servers, :archivers)

  def initialize(rounds)
    @rounds = rounds
    @results = Hash.new { |all, name| all[name] = [] }
  end

  def call
    @rounds.times do
      with_cluster(logs: false) { measure('without binary logs') }
      with_cluster(logs: true) do
        measure('with binary logs')
        @archivers = @members.map { |member| Archiver.new(member) }.each(&:wait_for_archive)
        measure('archived') { @archivers.each(&:wait_for_archive) }
      end
    end
    print_table
  end

  private

  def with_cluster(logs:)
    @archivers = []
    @members = Rig.members(3, provider: ['gcache.size=64M'])
    @members.each { |one| one.settings = [Archiver::BACKUP::Logs::Settings.new([], '', [], one.name).content] } if logs
    Rig.form(*@members)
    @members.first.sql('CREATE DATABASE bench; CREATE TABLE bench.t (id SERIAL, text CHAR(128))')
    yield
  ensure
    [*@archivers, *@members].each(&:remove)
  end

  def measure(name)
    writer = @members.first
    writer.sql('TRUNCATE bench.t')
    before = cpu_seconds
    Array.new(CLIENTS) { Thread.new { writer.sql("DELIMITER //\n#{WRITE}") } }.each(&:join)
    commits = writer.sql('SELECT COUNT(*) FROM bench.t').to_f
    yield if block_given?
    used = cpu_seconds.zip(before).map { |now, earlier| (now - earlier) * 1e6 / commits / @members.size }
    @results[name] << Result.new(commits / SECONDS, *used)
  end

  # Of the servers, and of the archivers with the programs that they have run
  def cpu_seconds
    [@members, @archivers].map do |all|
      all.sum { |one| File.read("/proc/#{one.pid}/stat").split[13, 4].sum(&:to_f) } / Etc.sysconf(Etc::SC_CLK_TCK)
    end
  end

  def print_table
    base = median(@results.values.first.map(&:rate))
    puts '| | commits a second | range | ratio | µs of CPU a commit and member: server | archiver |', "#{'| --- ' * 6}|"
    @results.each do |name, all|
      rate, servers, archivers = all.map(&:to_a).transpose.map { |values| median(values) }
      puts "| #{name} | #{rate.round} | #{all.map { |one| one.rate.round }.minmax.join(' to ')} | " \
           "#{(rate / base).round(2)} | #{servers.round} | #{archivers.round} |"
    end
  end
end
