# frozen_string_literal: true

require 'fileutils'
require_relative '../shared/server_connection'

module PuppetX
  module Plan
    # The addresses at which a plan process looks for its orchestrator: those of the manifest, or else the Puppet
    # Servers. The native client chooses among them (native/transport/failover_client.h).
    class Orchestrators
      def initialize(host, card, state_file)
        @host = host
        @card = card
        @own_store_file = state_file.sub(/\.json\z/, '.store')
        @declared = Array(host[:orchestrator])
        @stored = host[:watcher_run].to_h['orchestrators']
      end

      def urls
        @urls ||= @stored || (@declared.any? ? @declared.uniq : discovered)
      end

      # SRV records count even if they name one server now: it may be another one in the next run.
      def failover?
        return true if @stored || urls.length > 1

        @declared.empty? && ServerConnection.srv_records?
      end

      # For the native engine and the watcher's card.
      def connection
        first, *standbys = urls.map { |url| { 'url' => url, 'proxy' => ServerConnection.proxy(url) } }
        single = { 'orchestrator' => first['url'], 'tls' => ServerConnection.tls, 'proxy' => first['proxy'] }
        return single unless failover?

        single.merge('failover' => { 'standbys' => standbys, 'store_file' => store_file,
                                     'declared' => @declared.length > 1 })
      end

      # For the catalog of the watcher's runs, which must not depend on the Puppet Server or on its SRV records.
      def stored_attributes
        return { orchestrator: @host[:orchestrator] } if @declared.any?

        { orchestrator: urls.first, watcher_run: failover? ? { 'orchestrators' => urls } : {} }
      end

      def forget_store
        FileUtils.rm_f([@own_store_file, @card.store_file])
      end

      private

      # A name server that is down must not make the watcher forget the standbys.
      def discovered
        found = ServerConnection.orchestrators
        found.one? && ServerConnection.srv_records? ? found | @card.urls : found
      end

      # The watcher can write only to its own directory, which a member's first run creates.
      def store_file
        @card.wanted? ? @card.store_file : @own_store_file
      end
    end
  end
end
