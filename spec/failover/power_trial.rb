# frozen_string_literal: true

require_relative 'cluster'

module Failover
  # Cuts the power of all members under writes, and counts the full transfers until all are Synced again.
  class PowerTrial
    include Rig::Waiting

    NO_UUID = '00000000-0000-0000-0000-000000000000'
    # +durable+: as with galera::durable_gcache. +apart+: the seconds between two members' cuts. +work+: a statement
    # that is repeated beside the inserts. +spares+: no member may need a full transfer.
    Cut = Struct.new(:durable, :apart, :work, :spares, :settings, keyword_init: true)
    LARGE = "REPLACE INTO shop.large SELECT seq, REPEAT('y', 1000) FROM shop.seq_1_to_%d"
    CUTS = {
      'defaults-staggered' => Cut.new(apart: 0.2, spares: true),
      'defaults-at-once' => Cut.new,
      'durable' => Cut.new(durable: true, spares: true),
      'durable-binlog' => Cut.new(durable: true, spares: true,
                                  settings: %w[log_bin=binlog sync_binlog=1 log_slave_updates]),
      'durable-large' => Cut.new(durable: true, spares: true, work: format(LARGE, 5000)),
      'durable-beyond-ring' => Cut.new(durable: true, work: format(LARGE, 70_000)),
      'durable-ddl' => Cut.new(durable: true, work: 'ALTER TABLE shop.large FORCE')
    }.freeze

    def initialize(patterns, options)
      @cuts = CUTS.select { |name, _| patterns.empty? || patterns.any? { |one| File.fnmatch?(one, name) } }
      abort "test-failover: the cases are #{CUTS.keys.join(', ')}" if @cuts.empty?
      @options = options
    end

    def call
      verdicts = @cuts.flat_map { |name, cut| play_case(name, cut) }
      puts "#{verdicts.count(true)} passed, #{verdicts.count(false)} failed"
      verdicts.all?
    end

    private

    def servers
      @cluster.servers
    end

    def play_case(name, cut)
      (@options[:control] ? [false, true] : [true]).flat_map do |protected|
        label = protected ? name : "#{name}, Galera alone"
        results = Cluster.form(watched: protected, durable: cut.durable && protected,
                               settings: [*cut.settings]) do |one|
          (@cluster = one).first.query('CREATE TABLE shop.large (id INT PRIMARY KEY, b BLOB)', format(LARGE, 5000))
          Array.new(@options[:rounds]) { play(label, cut, protected) }
        end
        puts "#{label}: #{results.sum(&:last)} full transfers in #{results.size} cuts"
        results.map(&:first)
      end
    end

    def play(label, cut, protected)
      @cluster.watch
      under_writes(cut.work) { cut_power(cut.apart) }
      before = full_transfers
      began = now
      lags = recover
      transfers = full_transfers - before
      details = "behind by #{lags}, #{transfers} full, Synced after #{(now - began).round(1)} s"
      problems = problems_after(protected && cut.spares && transfers.positive?)
      puts "#{problems.empty? ? 'passed' : "FAILED (#{problems.join(', ')})"} #{label}: #{details}"
      @cluster.keep_logs(label) if problems.any?
      @cluster.delete_rows
      [problems.empty?, transfers]
    end

    def problems_after(needless_transfer)
      lost_rows = @cluster.lost_rows # it waits until each member has applied everything
      sums = servers.map { |one| one.query('CHECKSUM TABLE shop.t, shop.large') }
      { 'rows are lost' => lost_rows.positive?, 'checksums differ' => sums.uniq.size > 1,
        'a full transfer' => needless_transfer }.select { |_, applies| applies }.keys
    end

    # What was written long before a cut is on the disks.
    def under_writes(work)
      servers.each { |one| Dir[one.data('**/*')].each { |file| File.open(file, &:fsync) } }
      clients = [100, 100, 100, 100, 3000, 20_000].map { |bytes| @cluster.client(pause: 0, bytes: bytes) }
      durations = Queue.new
      worker = work && Thread.new { repeat(work, durations) }
      @cluster.let_watchers_settle
      sleep rand * durations.pop if work
      yield
    ensure
      clients&.each(&:stop)
      worker&.join
    end

    def repeat(statement, durations)
      loop do
        began = now
        @cluster.first.query(statement)
        durations << (now - began)
        sleep 0.1
      end
    rescue Mysql2::Error::ConnectionError
      nil # the power is gone
    ensure
      durations.close
    end

    def cut_power(apart)
      (apart ? servers.shuffle.map { |one| [one] } : [servers]).each do |some|
        began = now
        Process.kill(:STOP, *some.map(&:pid), *some.filter_map(&:watcher))
        together(some, &:lose_power)
        sleep [began + apart - now, 0].max if apart
      end
      servers.each { |one| one.unwatch(:KILL) || one.stop(:KILL) }
    end

    # Returns how many commits each member lacked.
    def recover
      together(servers, &:remount)
      positions = servers.zip(together(servers, &:position)).to_h
      seqnos = positions.transform_values { |text| Integer(text[/-?\d+\z/]) }
      interrupted = servers.select { |one| File.read(one.data('grastate.dat')).include?(NO_UUID) }
      fake_grant(servers.max_by { |one| seqnos[one] }, interrupted, positions) if interrupted.any?
      servers.reject(&:alive?).each do |one|
        position = interrupted.include?(one) ? "#{NO_UUID}:-1" : positions[one]
        one.launch("--wsrep_start_position=#{position}")
      end
      @cluster.revive(180) or raise 'the cluster does not become whole'
      seqnos.values.map { |one| seqnos.values.max - one }
    end

    # Stands in for the plan after interrupted DDL: the member with the highest seqno starts the cluster. With Galera
    # alone, an operator also removes the views, as galera-unit does.
    def fake_grant(newest, interrupted, positions)
      puts "DDL was interrupted on #{interrupted.map(&:name).join(', ')}"
      stale = @cluster.watched? ? 'galera.cache' : '{galera.cache,gvwstate.dat}'
      interrupted.each { |one| FileUtils.rm_f(Dir[one.data(stale)]) }
      state = newest.data('grastate.dat')
      File.write(state, File.read(state).sub(NO_UUID, positions[newest][/[^:]+/]))
      newest.bootstrap("--wsrep_start_position=#{positions[newest]}")
    end

    def full_transfers
      servers.sum { |one| one.log.scan(/Running: .wsrep_sst_\w+ --role .donor.*/).grep_v(/--bypass/).size }
    end
  end
end
