# frozen_string_literal: true

require_relative 'client'
require_relative 'server'

module Failover
  # Machines on one bridge, under tools/with-mariadb. The first one is a server, and clients write there.
  class Cluster
    include Waiting

    # +options+: of the Galera library, by the number of a machine. +far+: the number of one with long round trips
    Shape = Struct.new(:servers, :arbitrators, :options, :far)
    THREE = Shape.new(3, 0, {}).freeze
    FAR_SECONDS = 0.04 # each way
    RESTART_SECONDS = 5 # RestartSec of MariaDB's unit
    LIBRARY = '/usr/local/lib/galera-durable-gcache.so'
    LOGS = 'build/test-failover'
    SCHEMA = ['CREATE DATABASE shop', 'CREATE TABLE shop.t (id BIGINT PRIMARY KEY, b LONGBLOB)'].freeze

    attr_reader :machines, :servers

    def self.prepare_host(watcher)
      FileUtils.install(watcher, Machine::WATCHER, mode: 0o755)
      FileUtils.install("build/release/bin/#{File.basename(LIBRARY)}", LIBRARY, mode: 0o644)
      FileUtils.mkdir_p(%w[/var/lib/galera-member /run/galera-watch])
      FileUtils.touch('/var/lib/galera-member/released')
      Certificates.write(Machine::SSL, 'db')
      FileUtils.chmod_R('a+rX', Machine::SSL)
      File.write('/usr/bin/sync', "#!/bin/sh\n") # a donor's script would sync all disks of the host
      system('ip link add members up type bridge', exception: true)
    end

    def self.form(shape = THREE)
      cluster = new(shape)
      cluster.form
      yield cluster
    rescue StandardError
      cluster&.keep_logs('error')
      raise
    ensure
      cluster&.remove
    end

    def initialize(shape)
      kinds = ([Server] * shape.servers) + ([Arbitrator] * shape.arbitrators)
      @machines = kinds.map.with_index(1) do |kind, number|
        kind.new(number, Array(shape.options[number]), number == shape.far ? FAR_SECONDS : nil)
      end
      @servers = machines.grep(Server)
      @acknowledged = []
    end

    # The others begin with a copy of the first server's data.
    def form
      first.install
      bootstrap(first)
      first.sql(*SCHEMA)
      first.stop(:TERM)
      servers.drop(1).each { |one| system('cp', '-a', first.data('.'), one.data(''), exception: true) }
      bootstrap(first)
      machines.drop(1).each.with_index(2) do |one, size|
        one.start(address_for(one))
        await("#{one.name} to join") { first.synced?(size) && one.synced?(size) }
      end
    end

    def first
      servers.first
    end

    def bootstrap(server, *more)
      state = server.data('grastate.dat')
      File.write(state, File.read(state).sub('bootstrap: 0', 'bootstrap: 1')) if File.exist?(state)
      FileUtils.rm_f(server.data('gvwstate.dat'))
      server.start(address_for(server), '--wsrep-new-cluster', *more)
      await("#{server.name} to start a cluster") { server.synced?(1) }
    end

    # +durable+: as with galera::durable_gcache
    def restart_with(*arguments, durable:)
      wanted = servers.map do |one|
        [durable ? { 'LD_PRELOAD' => LIBRARY, 'GALERA_DURABLE_GCACHE' => one.data('galera.cache') } : {}, arguments]
      end
      return if wanted == servers.map { |one| [one.environment, one.arguments] }

      servers.reverse_each { |one| one.stop(:TERM) }
      servers.zip(wanted) { |one, settings| one.environment, one.arguments = settings }
      bootstrap(first)
      force_quorum
    end

    def address_for(machine)
      "gcomm://#{(machines - [machine]).map(&:address).join(',')}"
    end

    def client(server = first, **options)
      Client.new(server, @acknowledged, **options)
    end

    def watched=(wanted)
      wanted ? machines.each(&:watch) : machines.each(&:unwatch)
    end

    # A watcher polls each second, and then finds the links of the view.
    def let_watchers_settle
      sleep 2 + rand
    end

    def whole?
      machines.all? { |one| one.synced?(machines.size) }
    end

    # Restarts what has ended, as systemd does. Returns whether all were Synced in time.
    def revive(seconds = 90, since: now - RESTART_SECONDS)
      within(seconds) do
        ended = machines.reject(&:alive?)
        next whole? if ended.empty?

        sleep [since + RESTART_SECONDS - now, 0].max
        together(ended) { |one| one.start(address_for(one)) }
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
      servers.sum { |one| (wanted - one.sql('SET wsrep_sync_wait = 1', 'SELECT id FROM shop.t').flatten).size }
    end

    def delete_rows
      first.sql('TRUNCATE shop.t')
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
      FileUtils.rm_rf('/srv/machines')
    end
  end
end
