# frozen_string_literal: true

require 'json'
require 'rbconfig'

module Lab
  # Judges the status by what an application experiences. lab/server/outside_client.rb collects the events.
  class OutsideClient
    # For so long the status may be good while no member takes a write, and the proxy may fail while one does.
    LIMIT_SECONDS = 15
    # Direct writes that are further apart had an outage between them.
    DIRECT_GAP = 5
    # The values of health for which `puppet galera status` exits with 0.
    GOOD = %w[healthy maintenance].freeze
    SETUP = <<~SQL
      CREATE DATABASE IF NOT EXISTS outside;
      CREATE TABLE IF NOT EXISTS outside.writes (address VARCHAR(40) PRIMARY KEY, at DOUBLE);
      CREATE USER IF NOT EXISTS outside@'%' IDENTIFIED BY 'outside';
      GRANT SELECT, INSERT, DELETE ON outside.* TO outside@'%'
    SQL

    # The client runs until the block ends, in the network of the server's host, also while that is off.
    def self.watch(machines, proxy, log)
      machines.first.run('mariadb', '--execute', SETUP)
      command = ['nsenter', "--net=#{Network.namespace_path(Settings::SERVER)}", RbConfig.ruby,
                 File.join(Settings.project_dir, 'lab/server/outside_client.rb'),
                 "#{ToldStatus::LOOPBACK}/plan/v1/overview", proxy.address, *machines.map(&:address)]
      IO.popen(command, 'w', out: log) { |_input| yield }
      raise Error, "the outside client failed: see #{log}" unless Process.last_status.success?

      new(File.foreach(log).map { |line| JSON.parse(line) })
    end

    # Each event has `at`, and `health`, `wrote` or `error`. Those of writes through the proxy have `proxied`.
    def initialize(events)
      @events = events.sort_by { |event| event['at'] }
    end

    # The longest time from one good status to another, without a write or a bad status between them.
    def falsely_healthy_seconds
      runs = @events.reject { |event| event.key?('error') }.chunk { |event| GOOD.include?(event['health']) }
      runs.map { |good, events| good ? events.last['at'] - events.first['at'] : 0 }.max.to_f
    end

    # The longest time in which direct clients wrote, and the proxy's client did not.
    def proxy_lag_seconds
      runs = @events.select { |event| event['wrote'] }.slice_when do |one, other|
        other['proxied'] || other['at'] - one['at'] > DIRECT_GAP
      end
      runs.map { |events| events.last['at'] - events.first['at'] }.max.to_f
    end

    def complaints
      seconds = falsely_healthy_seconds
      lag = proxy_lag_seconds
      [('the outside client never wrote' if @events.none? { |event| event['wrote'] }),
       ('the outside client never saw a good status' if @events.none? { |event| GOOD.include?(event['health']) }),
       ("the proxy's client failed for #{lag.round} s in which a direct one could write" if lag > LIMIT_SECONDS),
       ("the status was good for #{seconds.round} s in which no client could write" if seconds > LIMIT_SECONDS)].compact
    end
  end
end
