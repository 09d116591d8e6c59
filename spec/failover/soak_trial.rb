# frozen_string_literal: true

require_relative 'cluster'

module Failover
  # Short freezes and faults of links under load, which Galera rides out. Both sides get the same ones, minute by
  # minute.
  class SoakTrial
    include Rig::Waiting

    CLIENTS = 4
    LONGEST_FAULT = 3.0

    def initialize(_cases, options)
      @minutes = options[:minutes]
      @seed = options[:seed]
      @sides = options[:control] ? [true, false] : [true]
    end

    def call
      @lost_rows = @acts = 0
      views = Hash.new(0)
      (1..@minutes).each do |minute|
        @sides.each do |watched|
          views[watched] += Cluster.form(watched: watched) { play_minute(_1, @seed + minute) }
        end
        puts "minute #{minute}: #{views[true]} views with watchers, #{views[false]} with Galera alone"
      end
      passed = views[true] <= views[false] && @acts.zero? && @lost_rows.zero?
      puts "#{passed ? 'passed' : 'FAILED'}; watchers have acted #{@acts} times, and #{@lost_rows} rows are lost"
      passed
    end

    private

    def play_minute(cluster, seed)
      @cluster = cluster
      random = Random.new(seed)
      clients = Array.new(CLIENTS) { @cluster.client(pause: 0.005, bytes: 200) }
      _, views = @cluster.count_views do
        left = 60
        left -= disturb(clients.first, random) while left.positive?
      end
      clients.each(&:stop)
      @cluster.force_quorum
      lost_rows = @cluster.lost_rows
      @cluster.keep_logs("soak-#{seed}") if @cluster.watched? && (views + lost_rows + @cluster.count_acts).positive?
      @lost_rows += lost_rows
      @acts += @cluster.count_acts
      views
    end

    # Returns the seconds that it has planned.
    def disturb(client, random)
      sleep(pause = random.rand(2.0..5.0))
      seconds = random.rand(0.1..LONGEST_FAULT)
      one, other = @cluster.machines.sample(2, random: random)
      case random.rand(4)
      when 0 then one.frozen { sleep seconds }
      when 1 then one.frozen(*one.watcher) { sleep seconds }
      when 2 then @cluster.filtered([[one, other]]) { sleep seconds }
      else @cluster.filtered(@cluster.links_of(one)) { sleep seconds }
      end
      client.await_commit
      pause + seconds
    end
  end
end
