# frozen_string_literal: true

require 'json'
require_relative '../clients/ledger'

module Lab
  # The end of the demo: the members lose power one after another during writes, and nobody helps the cluster.
  #
  # The first member crashes, and a UPS shuts the others down. Galera cannot recover from that: it restores a cluster
  # only if all members of the last Primary component have crashed.
  class Blackout
    ROWS = 40
    RECOVERY_SECONDS = 180
    # The history leaves out the first state if the member uses its grant at once.
    GRANT = /\AA member (may bootstrap|is bootstrapping) the cluster/

    def initialize(members, server)
      @members = members
      @server = server
      @ledger = Ledger.new(members)
    end

    # Raises unless the cluster waits for the newest member, and then comes back by one grant with all rows.
    def call
      @members.each(&:sync) # Puppet does not sync the certificates and plugins of a first run
      earlier = history
      @ledger.keep { @members.each { |machine| lose_power(machine) } }
      *oldest, newest = @members
      boot_without(newest, oldest) unless oldest.empty?
      seconds = recover_with(newest)
      check_history(history - earlier)
      check_grants
      complaints = @ledger.complaints
      raise Error, complaints.join('; ') unless complaints.empty?

      puts "The cluster was back after #{seconds.round} s, by one grant. Every member has all #{@ledger.rows} rows."
    end

    private

    # The crash of one of two members would leave no quorum for further rows.
    def lose_power(machine)
      @ledger.wait_for_rows(ROWS)
      crashes = machine == @members.first && @members.size > 2
      crashes ? machine.cut : machine.shut_down
      puts "#{machine.name} #{crashes ? 'loses power' : 'is shut down by its UPS'} after #{@ledger.rows} rows."
    end

    def boot_without(newest, oldest)
      puts "Power returns for #{oldest.map(&:name).join(', ')}, without the last rows. Nobody logs in."
      oldest.each(&:boot).each(&:wait_until_usable)
      status = Shell.wait_until("the status to name #{newest.name}", seconds: RECOVERY_SECONDS, every: 1) do
        text = @server.machine.try('puppet', 'galera', 'status').out
        text if text.include?("all members wait for #{newest.certname}, which")
      end
      puts '', 'puppet# puppet galera status', status, ''
      early = oldest.find { |machine| Status.wsrep(machine)&.fetch('wsrep_cluster_status') == 'Primary' }
      raise Error, "#{early.name} is Primary without the newest rows" if early
    end

    def recover_with(newest)
      puts "Power returns for #{newest.name}."
      from = Shell.now
      newest.boot
      Shell.wait_until('the cluster to come back', seconds: RECOVERY_SECONDS, every: 0.5) { Status.whole?(@members) }
      newest.wait_until_booted
      Shell.now - from
    end

    def check_history(events)
      own = events.reject { |event| event['member'] }
      puts '', "The cluster's entries in 'puppet galera history':"
      puts own.map { |event| "  #{event['time']}  #{event['text'][/[^(]*/]}" }, ''
      raise Error, 'the history has no grant' if own.none? { |event| GRANT.match?(event['text']) }
    end

    def check_grants
      grants = @members.flat_map do |machine|
        journal = machine.run('journalctl', '--boot', '--output=cat')
        journal.scan(/bootstrapping the cluster with (grant \S+)/).map { |grant,| "#{machine.name} used #{grant}." }
      end
      puts grants
      raise Error, "the members used #{grants.size} grants instead of one" unless grants.one?
    end

    def history
      json = @server.machine.run(*%W[puppet galera history #{Settings::CLUSTER} --limit 1000 --render-as json])
      JSON.parse(json).fetch('events')
    end
  end
end
