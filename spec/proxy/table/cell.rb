# frozen_string_literal: true

require_relative 'rows'
require_relative 'troubles'

module WriterTable
  # One kind of trouble with one kind of traffic. In each cell, one client raises a counter four times a second.
  class Cell
    include Troubles

    # More than the 16 write sets after which flow control would stop the cluster
    ENOUGH_WRITES = 40
    # Such pauses are added up: a few writes between two of them are no recovery.
    LONG_PAUSE = 15

    # +pause+: the longest time without an acknowledged write. +stale+: reads that missed one.
    # +failed_reads+: how many of the cuts are reads that the row lets fail.
    Result = Struct.new(:pause, :moved, :cuts, :failed_reads, :stale, keyword_init: true) do
      def to_s
        "#{moved ? 'moved' : 'stayed'}, #{pause.round} s without writes, #{cuts} cut, #{stale} stale"
      end

      def meets?(moves_within, resumes_within)
        return false if resumes_within && pause > resumes_within

        stale.zero? && (moves_within ? moved && pause <= moves_within : !moved && cuts == failed_reads)
      end
    end

    attr_reader :site

    # +recording+: a file for the polls of the writer
    def initialize(site, row, column, recording: nil)
      @site = site
      @row = row
      @column = column
      @recording = recording
    end

    def run
      @row.after_first_fault ? play_first_fault : site.settle
      result = with_clients(@column) { @recording ? record { play(@row) } : play(@row) }
      site.await_whole_cluster
      result
    end

    private

    # A line on its input tells the recorder that the trouble begins or ends.
    def record
      command = ['build/release/bin/watch-recorder', site.writer.pid.to_s, site.writer.path('cards'), @recording]
      IO.popen(command, 'r+') do |recorder|
        (@recorder = recorder).readline
        yield
      end
    end

    # Its next writer has replaced one that answered nobody. Without a proxy there is no next one.
    def play_first_fault
      site.settle
      return if site.direct?

      with_clients(COLUMNS.fetch('none')) { play(ROWS.fetch('pool_blocked')) }
      site.servers.each { |one| one.await { |now| now['client'] == 'served' && now['codes'].empty? } }
      site.find_writer
    end

    def with_clients(column)
      @clients = []
      @counted = []
      @readers = []
      @judge = add(@row.cuts_rack ? site.outside_rack : site.write_port(Site::FAR))
      @judge.repeat(0.25) { count_statement }
      instance_exec(&column)
      Timeout.timeout(60) { sleep 0.1 until @clients.all? { |client| client.replies.any? } && writes_since(0) >= 8 }
      yield
    ensure
      @clients.each(&:stop)
    end

    def count_statement
      value = (Client.now * 1000).to_i
      "UPDATE shop.counter SET n = #{value}; SELECT #{value}, @@wsrep_node_name"
    end

    def play(row)
      @began = Client.now
      @may_end_early = row.moves_within
      instance_exec(&row.course)
      repaired = Client.now
      Timeout.timeout(120) { sleep 0.1 until writes_since(repaired) >= 12 }
      Result.new(pause: pause, moved: moved?, cuts: @counted.sum(&:cuts), stale: stale_reads,
                 failed_reads: row.stops_read_port ? @readers.last&.cuts.to_i : 0)
    end

    # Waits while the trouble stands.
    def last(seconds)
      ends = Client.now + seconds
      @recorder&.puts
      sleep 0.1 until Client.now >= ends || (@may_end_early && moved? && writes_since(end_of_pause) >= ENOUGH_WRITES)
      @recorder&.puts
    end

    # +counts+: a cut of this client's connection counts against the cell.
    def add(client, counts: true)
      @clients << client
      @counted << client if counts
      client
    end

    def direct(**login)
      Client.new(site.writer.address, **login)
    end

    def local
      Client.new('localhost', user: 'root', socket: site.writer.socket)
    end

    def read_counter
      @readers = [add(site.write_port), add(site.read_port)]
      @readers.each { |client| client.repeat(0.5) { 'SELECT n FROM shop.counter' } }
    end

    def writes_since(time)
      @judge.replies.count { |reply| reply.answered > time }
    end

    def gaps
      @judge.replies.map(&:answered).each_cons(2).select { |_, later| later > @began }
    end

    def pause
      lengths = gaps.map { |earlier, later| later - earlier }
      [lengths.max, lengths.grep(LONG_PAUSE..).sum].max
    end

    def end_of_pause
      gaps.max_by { |earlier, later| later - earlier }&.last || Float::INFINITY
    end

    def moved?
      !@judge.replies.last.text.end_with?(site.writer.name)
    end

    def stale_reads
      @readers.sum do |client|
        client.replies.count do |read|
          @judge.replies.any? { |write| write.answered < read.asked && write.text.to_i > read.text.to_i }
        end
      end
    end
  end
end
