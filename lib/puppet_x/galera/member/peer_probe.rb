# frozen_string_literal: true

require 'fileutils'
require_relative '../system/reach'

module PuppetX
  module Galera
    # Finds the members that this one cannot reach on Galera's port. It lists them for galera-watch, which ends its
    # back-off when one answers again (native/watch/runs/run_conditions.cc).
    class PeerProbe
      FILE = '/run/galera-member/unreachable'
      PORT = 4567
      # Each check of a server that is not Primary takes this much longer while a machine is off.
      TIMEOUT = 0.5
      # A machine that refuses the connection is reachable.
      UNREACHABLE = %i[silent unknown no_route].freeze

      # +run+: the id of this agent run.
      def initialize(run, file: FILE, port: PORT)
        @run = run
        @file = file
        @port = port
      end

      # The fields of Galera_observe that concern other members.
      def observe(addresses)
        answers = Reach.ask(addresses, @port, patience: TIMEOUT)
        found = answers.select { |answer| UNREACHABLE.include?(answer.found) }.map(&:address)
        record(found.map { |address| address.delete('[]') })
        closed = answers.select { |answer| answer.found == :nobody }.map(&:address)
        { 'unreachable' => found, 'not_listening' => closed }
      end

      private

      # The list only grows during a run: the network may come back too late for that run.
      def record(hosts)
        before = File.exist?(@file) ? File.read(@file).split : []
        hosts |= before.drop(2) if before.first == @run
        return FileUtils.rm_f(@file) if hosts.empty?

        FileUtils.mkdir_p(File.dirname(@file), mode: 0o755)
        File.write(@file, "#{@run} #{@port} #{hosts.join(' ')}\n")
      rescue SystemCallError => e
        Puppet.warning("galera-watch will not notice when the network is back: #{e.message}")
      end
    end
  end
end
