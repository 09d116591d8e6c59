# frozen_string_literal: true

# Run by tools/sweep-ddl.
require 'optparse'
require_relative '../repaired_cluster'
require_relative 'application'
require_relative 'kinds'

module Sweep
  # One kind of DDL under writes. +mode+: where it fails. +crash+: the member that fails afterwards, and how much later.
  class Case
    MODES = ['nowhere', 'on the writer', 'on another'].freeze
    # The watchers' samples are overdue by then.
    QUIET_SECONDS = 20
    # Longer than a failover with Galera's own timers
    MAX_GAP = 25

    def self.draw(seed)
      random = Random.new(seed)
      crashing = KINDS.keys.sample((KINDS.size + 2) / 3, random: random)
      KINDS.keys.map.with_index do |kind, at|
        crash = [%i[writer other].sample(random: random), random.rand(0..12)] if crashing.include?(kind)
        new(kind, MODES[(at + seed) % MODES.size], crash)
      end
    end

    attr_reader :kind

    def initialize(kind, mode, crash)
      @kind = kind
      @mode = mode
      @crash = crash
    end

    def to_s
      "#{kind}, fails #{@mode}#{", the #{@crash.first} crashes after #{@crash.last} s" if @crash}"
    end

    # {what is counted => number}
    def play(cluster, patience)
      @cluster = cluster
      cluster.begin_case(SCHEMA)
      application = Application.new(cluster)
      writer = cluster.writer
      other = (cluster.all - [writer]).last
      acknowledged = migrate(writer, { 'on the writer' => writer, 'on another' => other }[@mode])
      application.has_column = acknowledged && KINDS[kind].include?(' ADD c ')
      crash(@crash.first == :writer ? writer : other) if @crash
      is_settled = settle(patience)
      application.stop
      judge(application).merge('stuck' => is_settled ? 0 : 1)
    end

    private

    # Whether the client has got no error
    def migrate(writer, victim)
      run = -> { @cluster.sql("USE shop; #{KINDS[kind]}", on: writer) }
      victim ? @cluster.failing_on(victim, &run) : run.call
      true
    rescue RuntimeError
      victim == writer ? false : raise
    end

    def crash(member)
      sleep @crash.last
      @cluster.crash(member, MAX_GAP + 10)
    end

    def settle(patience)
      since = Time.now
      @cluster.await('end of the repairs', 400) do
        since = Time.now unless @cluster.idle?
        sleep 2
        Time.now > since + patience || (Time.now > since + 5 && (reported? || equal?))
      end
      true
    rescue RepairedCluster::Stuck => e
      puts e.message, @cluster.timeline.last(30)
      false
    end

    def reported?
      @cluster.codes.include?('comparison_failed')
    end

    def judge(application)
      ending = { true => 'equal', false => reported? ? 'differ, reported' : 'differ, unnoticed' }[equal?]
      { ending => 1, 'lost' => application.missing_on(@cluster.all).any? ? 1 : 0,
        'unserved' => application.longest_gap > MAX_GAP ? 1 : 0, 'votes lost' => @cluster.votes,
        'full transfers' => @cluster.transfers, 'jobs' => @cluster.jobs, 'recoveries' => @cluster.recoveries }
    end

    # By MariaDB's own dump, without the rows that clients are writing
    def equal?
      @cluster.all.map do |one|
        dump, = Open3.capture2e('mariadb-dump', '--no-defaults', '--skip-ssl', "--socket=#{one.socket}", '--compact',
                                '--no-data', '--single-transaction', '--force', 'shop')
        tables = dump.scan(/^CREATE TABLE `(\w+)`/).flatten - %w[ledger t]
        queries = ['SELECT * FROM t WHERE id BETWEEN 1001 AND 2000', *tables.map { |table| "SELECT * FROM #{table}" }]
        [dump.gsub(/ AUTO_INCREMENT=\d+/, ''), one.sql(queries.join('; '), 'shop').lines.sort]
      end.uniq.one?
    rescue RuntimeError
      false # a member is away
    end
  end

  FAULTS = ['lost', 'unserved', 'differ, unnoticed', 'stuck'].freeze

  def self.main(arguments)
    options = { seed: 1, with: 'current' }
    OptionParser.new { |parser| parser.on('--seed N', Integer).on('--with WHAT') }.parse!(arguments, into: options)
    cases = Case.draw(options[:seed]).select { |one| arguments.empty? || arguments.include?(one.kind) }
    cluster = RepairedCluster.new(options[:with])
    results = cases.map do |one|
      began = Time.now
      one.play(cluster, options[:with] == 'alone' ? 6 : Case::QUIET_SECONDS).tap do |counts|
        puts "#{one}: #{counts.filter_map { |what, count| "#{what} #{count}" if count.positive? }.join('; ')} " \
             "(#{(Time.now - began).round} s)"
      end
    end
    report(results)
  ensure
    cluster&.save_logs("build/sweep-ddl/#{`mariadbd --version`[/\d+\.\d+/]}-#{File.basename(options[:with])}")
    cluster&.remove
  end

  def self.report(results)
    totals = results.reduce { |all, one| all.merge(one) { |_, ours, theirs| ours + theirs } }
    puts "#{`mariadbd --version`[/\d+\.\d+\.\d+/]}: #{totals.sort.map { |pair| pair.join(' ') }.join('; ')}"
    failed = results.count { |counts| counts.slice(*FAULTS).values.sum.positive? }
    puts "#{results.size - failed} passed, #{failed} failed"
    failed.zero? ? 0 : 1
  end
end

$stdout.sync = true
exit Sweep.main(ARGV)
