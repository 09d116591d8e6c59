# frozen_string_literal: true

require 'io/wait'
require_relative '../system/command'
require_relative 'config'
require_relative 'logs/collector'
require_relative 'logs/report'
require_relative 'logs/source'
require_relative 'logs/spool'
require_relative 'logs/survey'
require_relative 'logs/uploader'
require_relative 'logs/worker'
require_relative 'sites/guard'

module PuppetX
  module Galera
    module Backup
      # The service galera-archive-NAME. It reads the member's binary log each second, which dates the transactions, and
      # closes a segment in each round. Uploads and the survey of the repository have threads of their own, so that a
      # slow repository delays neither.
      class Archiver
        POLL_SECONDS = 1
        ROUND_SECONDS = 25
        # Until the server is Synced
        SHORT_ROUND_SECONDS = 5
        LAST_UPLOAD_SECONDS = 8
        # For replicas, the second round without a transaction writes a marker.
        IDLE_SECONDS = 35

        def self.main(name)
          archiver = new(Config.load(name))
          %w[TERM INT].each { |signal| Signal.trap(signal) { archiver.stop } }
          archiver.run
        end

        def initialize(config, source: Logs::Source.new(config.service, config.user),
                       spool: Logs::Spool.new(config.name), report: Logs::Report.new(config.name))
          @config = config
          @spool = spool
          @report = report
          @stop_reader, @stop_writer = IO.pipe
          @source = source
          @next_round = @active_at = 0
        end

        def run
          @spool.clean
          @report.start('replicas' => @config.replicas?)
          survey = Logs::Survey.new(@config, @source, @spool, @report)
          @surveys = Logs::Worker.new { @report.attempt(:survey) { survey.call } }
          uploader = Logs::Uploader.new(@config, @source, @spool, @report)
          @uploads = Logs::Worker.new do |round|
            @report.attempt(:upload) { uploader.call(round) }
            @surveys.request(true)
          end
          watch_fence if @config.replicas?
          loop { break if @stop_reader.wait_readable(step ? 0 : POLL_SECONDS) }
          finish
        end

        # May be called in a signal handler.
        def stop
          @stop_writer.write_nonblock('.', exception: false)
        end

        private

        # The first upload creates the repository.
        def watch_fence
          guard = Sites::Guard.new(@config)
          Thread.new do
            Thread.current.abort_on_exception = true
            loop do
              @report.attempt(:fence) { guard.watch { @source.server.status.state_uuid } } if @spool.read('uploaded')
              fields = guard.fields
              @report.update(fields)
              ROUND_SECONDS.times { Kernel.sleep(1) if guard.fields == fields }
            end
          end
        end

        # True if there is more to read.
        def step
          return round if flush_requested? || Command.monotonic >= @next_round

          @collector && !@paused && collecting { @collector.poll }
        end

        # By LastWrites
        def flush_requested?
          previous = @flush
          (@flush = @spool.read('flush')) != previous
        end

        # nil until the server is down, and all of its log is read
        def flushed(state, more)
          return if state || more || @paused || !(@flush && @collector)

          @flush.merge('seqno' => @collector.seqno, 'complete' => @collector.complete?)
        end

        def round
          time = Time.now.to_i
          state = @report.attempt(:server) { @source.state }
          @source.reconnect unless state
          @paused = !@report.attempt(:spool) { @spool.check }
          more = !@paused && collecting { collect(state) }
          reached = state && @collector&.reached?(state)
          @uploads.request(Logs::Uploader::Round.new(state, (time if reached), @collector&.seqno, flushed(state, more)))
          @next_round = Command.monotonic + pause_after((state if reached))
          more
        end

        def pause_after(state)
          state&.synced ? state.turn.wait(ROUND_SECONDS) : SHORT_ROUND_SECONDS
        end

        # Whatever has used a seqno since the last transaction, be it DDL or a member that has joined, is followed by a
        # marker. So each log ends with a transaction, and begins with one that the others have, too.
        def collect(state)
          @collector ||= Logs::Collector.new(@spool, @source, @config.member)
          more = @collector.poll
          @collector.check(state) if state && !more
          if state&.synced && @collector.reached?(state) && (idle? || @collector.needs_marker?(state))
            @report.attempt(:marker) { @source.write_marker(@config.member) }
            more = @collector.poll
          end
          note_activity
          @collector.seal
          more
        end

        # A replica cannot tell an idle cluster from a dead one, unless something is uploaded.
        def idle?
          @config.replicas? && @active_seqno == @collector.seqno && Command.monotonic >= @active_at + IDLE_SECONDS
        end

        def note_activity
          @active_at = Command.monotonic unless @active_seqno == @collector.seqno
          @active_seqno = @collector.seqno
        end

        def collecting
          more = @report.attempt(:collect) { [yield] }
          return more.first if more

          @collector&.close
          @collector = nil
        end

        def finish
          collecting { collect(nil) } unless @paused
          @uploads.request(Logs::Uploader::Round.new)
          @uploads.finish(LAST_UPLOAD_SECONDS)
          @surveys.finish(0)
        end
      end
    end
  end
end
