# frozen_string_literal: true

require_relative '../../plan/cli/operator'
require_relative 'status'

module PuppetX
  module Galera
    module Replica
      # Sends the replica's status to the orchestrator. The replica follows all the same if that fails.
      class Reporter
        SECONDS = 15
        # Those of the agent, which the service does not have
        SETTINGS = %w[certname ssldir certdir privatekeydir hostcert hostprivkey localcacert hostcrl passfile
                      certificate_revocation].freeze
        # The orchestrator takes texts of up to 256 bytes.
        TEXT_BYTES = 250

        def self.file
          Background::StatusFile.new('orchestrator', directory: Host::DIRECTORY)
        end

        # In an agent run
        def self.brief(admission, urls)
          file.write('admission' => admission, 'urls' => urls || Plan::ServerConnection.orchestrators,
                     'settings' => SETTINGS.to_h { |name| [name, Puppet[name.to_sym].to_s] })
        end

        # Before the replica is removed
        def self.main
          new(Host.load).report { nil }
        end

        def initialize(host)
          @host = host
        end

        def run
          loop do
            report { summary }
            Kernel.sleep(SECONDS)
          end
        end

        # The block returns the status, or nil for a replica that leaves.
        def report
          admission, urls, settings = Reporter.file.read.values_at('admission', 'urls', 'settings')
          return unless admission

          settings.each { |name, value| Puppet[name.to_sym] = value }
          Timeout.timeout(SECONDS) { Plan::Operator.new(*urls).report_replica(@host.config.cluster, admission, yield) }
          @failing = false
        rescue StandardError => e
          Puppet.warning("the orchestrator's status lacks this replica: #{e.message}") unless @failing
          @failing = true
        end

        private

        def summary
          status = Status.new(@host).to_h
          worst = status['problems'].find { |one| one['severity'] == 'critical' } || status['problems'].first
          status.slice('state', 'lag', 'ready')
                .merge('problem' => worst && worst['text'].byteslice(0, TEXT_BYTES).scrub(''))
        end
      end
    end
  end
end
