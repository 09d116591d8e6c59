# frozen_string_literal: true

require_relative '../../../lib/puppet_x/plan/written_down'
require_relative '../scripted_member'

module Heirs
  # Agent runs of a member's plan in the native library, on a machine where everything succeeds at once.
  class Agent
    PATIENCE = 30 # seconds, for a run that is stuck
    SITE_FILES = '/etc/site/'
    STOPPED = { running: false, held: true, seqno: -1, user_data: false, sql: 'none', unit_state: 'inactive' }.freeze
    RUNNING = ScriptedMember::SYNCED.merge(seqno: 10, sql: 'ok', unit_state: 'active').freeze

    attr_reader :dead_letters

    def initialize(daemon, certname, bundle)
      @daemon = daemon
      @certname = certname
      @bundle = bundle
      @resource = "#{bundle['plan'].split('::').map(&:capitalize).join('::')}[member]"
      @server = STOPPED
      @runs = @dead_letters = 0
    end

    # Returns what the plan did to the machine. +events+: of the catalog, after 'install_complete'.
    def run(events)
      @runs += 1
      @applied = []
      session = PlanEngine::Session.open(JSON.generate(settings))
      session.start
      ['install_complete', *events].each { |event| session.event(event, 'null', "Event[#{event}]") }
      session.catalog_done(JSON.generate(run: run_id))
      apply_batches(session)
      @dead_letters += JSON.parse(session.status)['dead_letters'].size
      @applied.uniq.sort
    ensure
      session&.close
    end

    def process
      File.exist?(state_file) ? PuppetX::Plan::WrittenDown.process_in(state_file) : {}
    end

    def stored_process
      JSON.parse(File.read(state_file))['engine']['processes'].first
    end

    private

    def run_id
      "#{@certname}-run-#{@runs}"
    end

    def state_file
      File.join(@daemon.directory, @certname, 'state.json')
    end

    def settings
      certificate, key = @daemon.identity_of(@certname)
      cluster = ReusableDaemon::TITLE
      { process: { certname: @certname, resource: @resource, title: 'member', plan: @bundle['plan'] }, bundle: @bundle,
        parameters: { cluster: cluster, host: @certname, address: "192.0.2.#{@certname[/\d+/]}" }, cluster: cluster,
        admission: @daemon.admission(@certname, cluster, @resource), state_file: state_file,
        orchestrator: "https://localhost:#{@daemon.port}",
        tls: { certificate: @daemon.file("#{@certname}.pem", certificate.to_pem), ca: @daemon.ca,
               private_key: @daemon.file("#{@certname}.key", key.to_pem) } }
    end

    def apply_batches(session)
      loop do
        answer = JSON.parse(session.wait(PATIENCE))
        case answer['kind']
        when 'settled' then break
        when 'batch' then session.synced(answer['id'], JSON.generate(answer['resources'].map { |one| result_of(one) }))
        when 'interrupted' then next
        else raise "the run does not settle: #{JSON.parse(session.status).slice('waiting', 'dead_letters')}"
        end
      end
    end

    def result_of(resource)
      type, title, parameters = resource.values_at('type', 'title', 'parameters')
      { reference: "#{type}[#{title}]", data: apply(type, title, parameters) }
    end

    # The module's own files are not recorded: their text is no promise to heirs.
    def apply(type, title, parameters)
      case type
      when 'Galera_observe' then return @server.merge(boot_id: 'boot', run: run_id)
      when 'Galera_bootstrap' then return start('bootstrap').merge(grant: parameters['grant'])
      when 'Galera_member' then return start(parameters['restart'] ? 'restart' : 'join')
      when 'Galera_drain' then return { drained: parameters['ensure'] == 'drained' }
      when 'Galera_certificate' then @applied << "certificate in #{parameters['directory']}"
      when 'File' then @applied << "#{title}: #{parameters['content']}" if title.start_with?(SITE_FILES)
      end
      nil
    end

    def start(how)
      @applied << how
      @server = RUNNING
      { started: true }
    end
  end
end
