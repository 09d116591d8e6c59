# frozen_string_literal: true

require 'timeout'

module PuppetX
  module Plan
    # Finds the active one of several orchestrators, for a command. The first address counts whatever its store is. The
    # others count only with a shared store, and only with the first one's if that is known: Puppet Servers may have
    # unrelated orchestrators.
    class ActiveOrchestrator
      class NotFound < StandardError; end

      class Silent < StandardError; end

      PROBE_SECONDS = 3
      # For a standby to take over, or for a busy orchestrator to get to the handshake.
      PATIENT_SECONDS = 15

      # The block gets a URL, and returns the Net::HTTPResponse or raises Operator::NoAnswer.
      def initialize(urls, &get)
        @urls = urls
        @get = get
        @states = {}
      end

      def find
        deadline = now + PATIENT_SECONDS
        found = search(PROBE_SECONDS)
        while !found && @standby && now < deadline
          sleep 0.5
          found = search(PROBE_SECONDS)
        end
        found ||= search(PATIENT_SECONDS, @urls.take(1)) if @first_silent && !@standby
        found or raise NotFound, "no orchestrator is active: #{@states.values.join('; ')}"
      end

      private

      def search(seconds, urls = @urls)
        @standby = false
        urls.find { |url| (@states[url] = obstacle(url, seconds)).nil? }
      end

      def obstacle(url, seconds)
        started = now
        response = Timeout.timeout(seconds, Silent) { @get.call("#{url}/status/v1/simple") }
        foreign(url, response) || inactive(url, response)
      rescue Silent, Operator::NoAnswer => e
        # Puppet wraps what is raised inside its client.
        return e.message if now - started < seconds

        @first_silent ||= url == @urls.first
        "#{url} did not answer"
      end

      def foreign(url, response)
        store = response['Plan-Store']
        if url == @urls.first
          @store = store
          nil
        elsif active?(response) && !(store.to_s.end_with?('; shared') && [nil, store].include?(@store))
          "#{url} does not share the store of #{@urls.first}"
        end
      end

      def inactive(url, response)
        return if active?(response)

        @standby ||= response.body == 'standby'
        response.body == 'standby' ? "#{url} is a standby" : "#{url} is unavailable (HTTP status #{response.code})"
      end

      # 'error': its disk is full, and it still shows the status.
      def active?(response)
        response.code == '200' || response.body == 'error'
      end

      def now
        Process.clock_gettime(Process::CLOCK_MONOTONIC)
      end
    end
  end
end
