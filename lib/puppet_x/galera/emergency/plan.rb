# frozen_string_literal: true

require 'json'
require 'tmpdir'
require_relative '../../plan/shared/native'
require_relative '../../plan/cli/written_down'

module PuppetX
  module Galera
    module Emergency
      # Runs the plan galera::emergency::command in this process, without an orchestrator.
      class Plan
        NAME = 'galera::emergency::command'
        PATIENCE = 60

        # +state+: a MemberState. The class `galera` puts the plan into its directory.
        def initialize(state)
          file = File.join(state.path, 'emergency-plan.json')
          @bundle = JSON.parse(File.read(file, encoding: Encoding::UTF_8))
          PuppetX::Plan::Native.load
        rescue SystemCallError, JSON::ParserError => e
          raise Puppet::Error, "Cannot read the plan in #{file} (#{e.class}). Agent runs put it there: copy it from " \
                               'another member'
        end

        # The plan's `$verdict`.
        def verdict(parameters)
          Dir.mktmpdir('galera-emergency') do |directory|
            file = File.join(directory, 'state.json')
            errors = run(parameters, file)
            PuppetX::Plan::WrittenDown.process_in(file)&.dig('variables', 'verdict') or
              raise Puppet::Error, "The plan #{NAME} has failed: #{errors.join('; ')}"
          end
        rescue ::PlanEngine::Error => e
          raise Puppet::Error, "Cannot use the lines or this member's state: #{e.message}. All members need the same " \
                               'release of the module'
        end

        private

        def run(parameters, file)
          process = { 'certname' => Puppet[:certname], 'resource' => 'Emergency[command]', 'title' => 'command',
                      'plan' => NAME }
          settings = { 'process' => process, 'bundle' => @bundle, 'parameters' => parameters, 'state_file' => file,
                       'orchestrator' => '' }
          session = ::PlanEngine::Session.open(JSON.generate(settings))
          session.start
          session.catalog_done(JSON.generate('changed' => [], 'failed' => [], 'skipped' => [], 'run' => 'command'))
          session.wait(PATIENCE)
          JSON.parse(session.status)['dead_letters'].map { |letter| letter['message'] }
        ensure
          session&.close
        end
      end
    end
  end
end
