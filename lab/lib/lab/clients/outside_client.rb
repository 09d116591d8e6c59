# frozen_string_literal: true

require 'json'
require 'rbconfig'
require 'tempfile'
require_relative 'session_cuts'

module Lab
  # Judges the status by what an application experiences. lab/server/outside_client.rb collects the events.
  class OutsideClient
    # For so long the status may be good while no member takes a write, and the proxy may fail while one does.
    LIMIT_SECONDS = 15
    # The same for a pooled connection. A server needs half a minute to notice a lost client, and to free its locks.
    POOL_SECONDS = 45
    # Direct writes that are further apart had an outage between them.
    DIRECT_GAP = 5
    # A server is overloaded if a statement waits so long for a thread.
    QUEUED_SECONDS = 2
    # The values of health for which `puppet galera status` exits with 0.
    GOOD = %w[healthy maintenance].freeze
    SETUP = <<~SQL
      CREATE DATABASE IF NOT EXISTS outside;
      CREATE TABLE IF NOT EXISTS outside.writes (address VARCHAR(40) PRIMARY KEY, at DOUBLE);
      CREATE TABLE IF NOT EXISTS outside.orders (id BIGINT PRIMARY KEY);
      CREATE USER IF NOT EXISTS outside@'%' IDENTIFIED BY 'Of-the-lab-1';
      GRANT SELECT, INSERT, UPDATE, DELETE ON outside.* TO outside@'%'
    SQL

    # The clients run until the block ends, on a host of their own. The block gets a lambda that returns what they have
    # seen so far. Without +sessions+, no client keeps a session that would make each drain wait. Earlier events in the
    # log are left out: the time since then, in which no client ran, would count as one without writes.
    def self.watch(setup, log, sessions: true)
      setup.servers.each { |machine| Status.query(machine, 'KILL USER outside') } # an earlier outage may leave locks
      setup.servers.first.run('mariadb', '--execute', SETUP)
      Network.up('client')
      start = File.size?(log).to_i
      seen = -> { new(events(log, start), pools: setup.clients.fetch(:pools, {}).keys) }
      run(Settings::SERVER, log, overview: "#{ToldStatus::LOOPBACK}/plan/v1/overview") do
        run('client', log, **(sessions ? setup.clients : setup.clients.except(:sessions))) { yield seen }
      end
      seen.call
    end

    # A client may be writing the last line.
    def self.events(log, start)
      File.read(log, nil, start).lines.grep(/\n/).map { JSON.parse(it) }
    end

    # Overloads the servers at these addresses until the block ends.
    def self.peak(addresses, **settings, &)
      Tempfile.create('peak') do |log|
        run('client', log.path, peak: addresses, **settings, &)
        queued = log.each_line.any? { |line| JSON.parse(line).fetch('queued', 0) > QUEUED_SECONDS }
        raise Error, 'the peak of load made no statement wait for a thread' unless queued
      end
    end

    def self.run(host, log, **settings, &)
      IO.popen(['nsenter', "--net=#{Network.namespace_path(host)}", RbConfig.ruby,
                File.join(Settings.project_dir, 'lab/server/outside_client.rb'), JSON.generate(settings)],
               'w', out: [log, 'a'], &)
      raise Error, "the outside client failed: see #{log}" unless Process.last_status.success?
    end

    # The proxy must stay with the writer at this address, so its client is compared with that member's alone.
    attr_writer :overloaded

    # Each event has `at`, and `health`, `wrote`, `pool`, `session` or `error`. Writes through the proxy are `proxied`.
    def initialize(events, pools: [])
      @sessions, @events = events.sort_by { |event| event['at'] }.partition { |event| event['session'] }
      @pools = pools
    end

    # The ids in outside.orders that were acknowledged
    def orders
      @events.filter_map { |event| event['committed'] }
    end

    # Whether each pool has committed since then, or one has failed for too long.
    def pools_judged?(since)
      served = @events.select { |event| event['committed'] && event['at'] > since }.map { |event| event['pool'] }
      (@pools - served).empty? || stalled_pools.any?
    end

    # The longest time from one good status to another, without a write or a bad status between them.
    def falsely_healthy_seconds
      runs = @events.reject { |event| event['error'] || event['pool'] }.chunk { |event| GOOD.include?(event['health']) }
      runs.map { |good, events| good ? events.last['at'] - events.first['at'] : 0 }.max.to_f
    end

    def proxy_lag_seconds
      peers = @events.select { |event| !@overloaded || event['proxied'] || event['wrote'] == @overloaded }
      lag(peers) { |event| event['wrote'] && event['proxied'] }
    end

    def needless_cuts
      SessionCuts.new(@sessions).complaints
    end

    # By rule. During `planned` work, no transaction may be interrupted.
    def complaints(planned: false)
      stale, interrupted = %w[stale interrupted].map { |key| @events.count { |event| event[key] } }
      seconds = proxy_lag_seconds.round
      { status: complaints_of_status, pools: stalled_pools,
        proxy: [("the proxy's client failed for #{seconds} s while a direct one wrote" if seconds > LIMIT_SECONDS)],
        reads: [("#{stale} reads missed the client's own write" if stale.positive?)],
        transactions: [("planned work interrupted #{interrupted} transactions" if planned && interrupted.positive?)] }
        .transform_values(&:compact)
    end

    private

    def complaints_of_status
      seconds = falsely_healthy_seconds
      [('the outside client never wrote' if @events.none? { |event| event['wrote'] }),
       ('the outside client never saw a good status' if @events.none? { |event| GOOD.include?(event['health']) }),
       ("the status was good for #{seconds.round} s in which no client could write" if seconds > LIMIT_SECONDS)]
    end

    def stalled_pools
      @pools.filter_map do |pool|
        seconds = lag { |event| event['committed'] && event['pool'] == pool }
        "#{pool} committed nothing for #{seconds.round} s while other clients wrote" if seconds > POOL_SECONDS
      end
    end

    # The longest time in which clients wrote, without an event for which the block is true.
    def lag(among = @events)
      runs = among.select { |event| event['wrote'] || yield(event) }.slice_when do |one, other|
        yield(other) || other['at'] - one['at'] > DIRECT_GAP
      end
      runs.map { |events| events.last['at'] - events.first['at'] }.max.to_f
    end
  end
end
