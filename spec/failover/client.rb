# frozen_string_literal: true

require 'mysql2'
require_relative '../rig/waiting'

module Failover
  # Inserts rows on one server until it is stopped, and connects again after an error.
  class Client
    include Rig::Waiting

    ORDINARY_GAP = 0.25 # as in bench/downtime

    attr_reader :errors

    # +acknowledged+ gets the id of each row.
    def initialize(server, acknowledged, pause: 0.03, bytes: 0)
      @moments = [now]
      @errors = []
      @thread = Thread.new do
        until @stopped
          insert(server, bytes) { |id| acknowledged << id }
          sleep pause
        end
        @session&.close
      end
    end

    def await_commit(seconds = 60)
      count = @moments.size
      within(seconds, every: 0.02) { @moments.size > count + 2 }
    end

    # The seconds without an acknowledged row, since the last call
    def take_stall
      moments = @moments.slice!(0..-2) + [@moments.first]
      moments.each_cons(2).map { |from, to| to - from }.select { |gap| gap > ORDINARY_GAP }.sum.round(2)
    end

    def stop
      @stopped = true
      @thread.join
    end

    private

    def insert(server, bytes)
      id = rand(2**62)
      (@session ||= server.connect(read_timeout: 60)).query("INSERT INTO shop.t VALUES (#{id}, REPEAT('x', #{bytes}))")
      yield id
      @moments << now
    rescue Mysql2::Error => e
      @errors |= [e.error_number]
      @session = @session&.close
      sleep 0.1
    end
  end
end
