# frozen_string_literal: true

require_relative 'cluster'

module Failover
  # One case of Faults under writes, until all members are Synced again.
  class FaultPlay
    include Rig::Waiting

    # +stall+: seconds without writes at the fault. +later+: those until all are Synced.
    Result = Struct.new(:stall, :later, :lost_quorum, :whole, :acted, :lost_rows, :timers_restored, :errors)

    attr_reader :cluster

    def initialize(cluster)
      @cluster = cluster
      @result = Result.new
    end

    def call(fault)
      cluster.watch
      timers = cluster.servers.map(&:timers)
      acts = cluster.count_acts
      @client = cluster.client
      cluster.let_watchers_settle
      @result.lost_quorum = cluster.count_views([cluster.first]) { play(fault) }.first.positive?
      @client.stop
      cluster.force_quorum unless @result.whole
      @result.timers_restored = within(6) { cluster.servers.map(&:timers) == timers }
      @result.acted = cluster.count_acts > acts
      @result.lost_rows = cluster.lost_rows
      @result.errors = @client.errors
      @result
    end

    private

    def play(fault)
      @client.take_stall
      instance_exec(&fault.play)
      await_commit unless fault.expects == :outage
      @result.stall = @client.take_stall
      @victims&.each(&:await_end)
      @result.whole = cluster.revive(since: @killed || now)
      @client.await_commit(15)
      @result.later = @client.take_stall
    end

    def db(number)
      cluster.machines.fetch(number - 1)
    end

    def await_commit
      @client.await_commit(30)
    end

    def kill(machine, signal = :KILL)
      @killed = now
      (@victims ||= []) << machine
      Process.kill(signal, machine.pid)
    end

    # At some moment of the second in which the watchers act
    def soon
      sleep rand * 0.9
      yield
    end

    def kill_and_soon(&block)
      kill(db(3))
      soon(&block)
    end

    def without_clients
      @client.stop
      sleep 1 + rand
      yield
      @client = cluster.client
    end

    def with_gigabytes(server, count)
      session = server.connect
      (4 * count).times { |number| session.query("SET @v#{number} = REPEAT(REPEAT('x', 1000), 250000)") }
      await_commit
      @client.take_stall
      yield
      await_commit
      server.stop(:KILL) # a core file inherits the attribute for synchronous writes, and would take minutes
      FileUtils.rm_f(Dir[server.data('core*')])
    ensure
      session&.close
    end

    def isolated(server)
      server.set('gmcast.isolate', 1)
      yield
    ensure
      server.set('gmcast.isolate', 0)
    end

    # The donor cannot connect to the joiner meanwhile, so that the watchers see a view with a joiner.
    def during_transfer_to(joiner, from:)
      joiner.stop
      joiner.require_full_transfer
      cluster.filtered([[joiner, from]], 'tcp dport 4444 drop') do
        sleep Cluster::RESTART_SECONDS
        joiner.launch("--wsrep-sst-donor=#{from.name},")
        await('a donor') { from.status['local_state_comment'] == 'Donor/Desynced' }
        cluster.let_watchers_settle
        await_commit
        @client.take_stall
        yield
      end
    end

    # Galera alone would gather only after five seconds, so there the wait ends at the same moment without it.
    def await_gathering(server)
      within(cluster.watched? ? 3 : 0.7, every: 0.02) { server.status['evs_state'] == 'GATHER' }
      true
    end

    def once_shortened(server)
      return unless cluster.watched?

      await('a short timeout', 3, every: 0.02) { server.timers['suspect_timeout'] < 1 }
      yield
    end

    def kill_sleeping_sessions(server)
      ids = server.query('SET wsrep_on = OFF',
                         "SELECT id FROM information_schema.PROCESSLIST WHERE state = 'User sleep'")
      raise 'no session restores the timers' if ids.empty?

      server.query(*ids.map { |(id)| "KILL #{id}" })
    end
  end
end
