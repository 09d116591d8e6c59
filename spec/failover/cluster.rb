# frozen_string_literal: true

require_relative 'client'
require_relative 'server'

module Failover
  # Members on one bridge, under tools/with-mariadb. The first one is a server, and clients write there.
  class Cluster
    include Rig::Waiting

    # +options+: of the Galera library, by the number of a machine. +far+: the number of one with long round trips
    Shape = Struct.new(:servers, :arbitrators, :options, :far)
    THREE = Shape.new(3, 0, {}).freeze
    FAR_SECONDS = 0.04 # each way
    RESTART_SECONDS = 5 # RestartSec of MariaDB's unit
    SETTINGS = [*Rig::SMALL[:settings], 'max_allowed_packet = 1G', 'skip_name_resolve', 'core_file'].freeze
    # One case sets gmcast.isolate on db3, which the plugin of recent releases does not allow.
    OF_DB3 = 'loose_plugin_wsrep_provider = OFF'
    LOGS = 'build/test-failover'
    SCHEMA = ['CREATE DATABASE shop', 'CREATE TABLE shop.t (id BIGINT PRIMARY KEY, b LONGBLOB)'].freeze

    attr_reader :machines, :servers

    def self.prepare_host(watcher)
      @watcher = watcher
      File.write('/usr/bin/sync', "#!/bin/sh\n") # a donor's script would sync all disks of the host
      system('ip link add members up type bridge', exception: true)
    end

    # +watched+: with the module and its watchers, or Galera alone. +durable+: as with galera::durable_gcache
    def self.form(shape = THREE, watched:, durable: false, settings: [])
      cluster = new(shape, watched ? Rig::CURRENT : Rig::ALONE, settings)
      cluster.machines.each do |one|
        one.program = @watcher
        one.environment = { 'GALERA_GCACHE_LIBRARY' => "#{Rig::LIBEXEC}/galera-durable-gcache.so" } if durable
      end
      cluster.form
      yield cluster
    rescue StandardError
      cluster&.keep_logs('error')
      raise
    ensure
      cluster&.remove
    end

    def initialize(shape, release, settings)
      kinds = ([Server] * shape.servers) + ([Arbitrator] * shape.arbitrators)
      @machines = Rig.members(kinds.size, kind: kinds, release: release).each do |one|
        one.settings = [*SETTINGS, *(OF_DB3 if one.number == 3), *settings]
        one.provider = ['gcache.size=64M', *shape.options[one.number]]
        one.plug_in(one.number == shape.far ? FAR_SECONDS : nil)
      end
      @servers = machines.reject(&:arbitrator?)
      @acknowledged = []
    end

    # The others begin with a copy of the first server's data, which is quicker than their transfers.
    def form
      Rig.form(first) { first.query(*SCHEMA) }
      first.stop
      servers.drop(1).each { |one| system('cp', '-a', first.data('.'), one.datadir, exception: true) }
      first.bootstrap
      machines.drop(1).each(&:start)
      await('all members') { whole? }
      watch
    end

    def first
      servers.first
    end

    def watched?
      first.release != Rig::ALONE
    end

    # Starts the watchers that a case has ended.
    def watch
      machines.reject(&:watcher).each(&:watch) if watched?
    end

    def client(server = first, **options)
      Client.new(server, @acknowledged, **options)
    end

    # A watcher polls each second, and then finds the links of the view.
    def let_watchers_settle
      sleep 2 + rand
    end

    def whole?
      machines.all? { |one| one.serves_among?(machines.size) }
    end

    # Restarts what has ended, as systemd does. Returns whether all were Synced in time.
    def revive(seconds = 90, since: now - RESTART_SECONDS)
      within(seconds) do
        ended = machines.reject(&:alive?)
        next whole? if ended.empty?

        sleep [since + RESTART_SECONDS - now, 0].max
        together(ended, &:launch)
        since = now
        false
      end
    end

    # As an operator would, after Galera has not found its quorum again
    def force_quorum
      first.set('pc.bootstrap', 1) if first.status['cluster_status'] == 'non-Primary'
      revive(180) or raise 'the cluster does not become whole'
    end

    # Applies a verdict of nftables to the packets of each pair, in both directions.
    def filtered(pairs, verdict = 'drop')
      senders = (pairs + pairs.map(&:reverse)).group_by(&:first)
      together(senders.keys) { |one| one.filter(senders[one].map(&:last), verdict) }
      yield
    ensure
      together(senders.keys, &:unfilter)
    end

    def links_of(machine)
      [machine].product(machines - [machine])
    end

    # Returns how often these servers have lost their quorum, and how many views they have installed.
    def count_views(some = servers)
      before = some.map { |one| one.log.size }
      yield
      views = some.zip(before).flat_map { |one, size| one.log[size..].scan(/New COMPONENT: primary = (\w+)/).flatten }
      [views.count('no'), views.size]
    end

    # How often a watcher has begun to shorten timers
    def count_acts
      machines.sum { |one| one.log('watcher').scan("Galera's timers are shortened").size }
    end

    def lost_rows
      wanted = @acknowledged.dup
      servers.sum { |one| (wanted - one.query('SET wsrep_sync_wait = 1', 'SELECT id FROM shop.t').flatten).size }
    end

    def delete_rows
      first.query('TRUNCATE shop.t')
      @acknowledged.clear
    end

    def keep_logs(label)
      folder = FileUtils.mkdir_p("#{LOGS}/#{label.tr('^a-z0-9.', '_')}").first
      machines.product(%w[server watcher]) do |one, log|
        File.binwrite("#{folder}/#{one.name}-#{log}.log", one.log(log))
      end
    end

    def remove
      machines.each(&:remove)
    end
  end
end
