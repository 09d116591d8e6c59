# frozen_string_literal: true

require_relative '../../bench/lib/median'
require_relative 'cluster'

module Failover
  # Measures what the syncs of the gcache cost. All members share the host's disk. The sides take turns.
  class CostTrial
    include Rig::Waiting

    SECONDS = 8
    SIDES = { 'Galera alone' => [false, false], 'defaults' => [true, false], 'durable_gcache' => [true, true] }.freeze

    def initialize(_cases, options)
      @rounds = options[:rounds]
    end

    def call
      rates = Array.new(@rounds) do
        SIDES.transform_values { |watched, durable| Cluster.form(watched: watched, durable: durable) { measure(_1) } }
      end
      SIDES.each_key do |side|
        one, many = rates.map { |round| round[side] }.transpose.map { |all| Median.median(all) }
        puts "#{side}: #{(1000 / one).round(1)} ms a commit with one client, #{many.round} commits a second with 16"
      end
      true
    end

    private

    def measure(cluster)
      cluster.let_watchers_settle
      [1, 16].map do |count|
        cluster.delete_rows
        began = now
        clients = Array.new(count) { cluster.client(pause: 0, bytes: 200) }
        sleep SECONDS
        clients.each(&:stop)
        cluster.first.query('SELECT COUNT(*) FROM shop.t').dig(0, 0) / (now - began)
      end
    end
  end
end
