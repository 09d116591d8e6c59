# frozen_string_literal: true

require_relative '../../support/stopped_thread'

module WriterTable
  # How a Cell brings about its trouble. Each trouble lasts while the block runs.
  module Troubles
    # +once+: the clients do not repeat their statement on the next writer.
    def fill_pool(clients:, seconds:, once: false)
      busy = Array.new(clients) { add(site.write_port).tap { |client| client.ask('SELECT 1') } }
      site.servers.each { |one| one.sql('SET GLOBAL thread_pool_max_threads = 8') }
      ends = Time.now.to_i + seconds
      statement = once ? "SELECT SLEEP(GREATEST(0, #{ends} - UNIX_TIMESTAMP()))" : "SELECT SLEEP(#{seconds})"
      busy.each do |client|
        statements = once ? [statement] : [statement] * 100
        client.repeat(0) { statements.shift || sleep }
      end
      yield
    ensure
      busy.each(&:stop)
      site.servers.each { |one| one.sql('SET GLOBAL thread_pool_max_threads = DEFAULT') }
    end

    # +dumps+: the holder goes on reading. Otherwise it has forgotten its lock.
    def read_lock(holder, dumps: false)
      add(holder).ask('FLUSH TABLES WITH READ LOCK; SELECT 1') or raise 'no read lock'
      holder.repeat(0.2) { 'SELECT COUNT(*) FROM shop.t' } if dumps
      yield
    ensure
      holder.stop
    end

    def desynced
      site.writer.sql('SET GLOBAL wsrep_desync = ON')
      yield
    ensure
      site.writer.sql('SET GLOBAL wsrep_desync = OFF')
    end

    # The frozen storage holds a thread inside its commit until ptrace has stopped it. The tracer's end releases it.
    def stop_committing_thread
      tracer = site.freeze([site.writer], 'storage') do
        Timeout.timeout(30) { sleep 0.05 until writes_since(Client.now - 0.8).zero? && thread_in_disk_wait }
        StoppedThread.stop(thread_in_disk_wait)
      end
      yield
    ensure
      tracer&.close
    end

    private

    def thread_in_disk_wait
      `grep -ls '^State:.D' /proc/#{site.writer.pid}/task/*/status`[%r{task/(\d+)}, 1]&.to_i
    end
  end
end
