# frozen_string_literal: true

Puppet::Type.type(:galera_observe).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/tuning/server_default'
require_relative '../../../puppet_x/galera/mariadb/accounts'
require_relative '../../../puppet_x/galera/mariadb/duties'
require_relative '../../../puppet_x/galera/emergency/record'
require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/resources/upkeep'
require_relative '../../../puppet_x/galera/member/next_datadir'
require_relative '../../../puppet_x/galera/member/peer_probe'
require_relative '../../../puppet_x/galera/member/places'
require_relative '../../../puppet_x/galera/member/protocol_refusal'
require_relative '../../../puppet_x/galera/member/self_signed_certificate'
require_relative '../../../puppet_x/galera/system/reach'
require_relative '../../../puppet_x/galera/transfer/sst_method'
require_relative '../../../puppet_x/galera/tuning/bind_address'
require_relative '../../../puppet_x/galera/tuning/chosen_sizes'
require_relative '../../../puppet_x/galera/tuning/local_writes'
require_relative '../../../puppet_x/galera/tuning/running_settings'
require_relative '../../../puppet_x/galera/member/start_watch'
require_relative '../../../puppet_x/galera/member/watcher_report'
require_relative '../../../puppet_x/plan/agent/run_id'

Puppet::Type.type(:galera_observe).provide(:mariadb) do
  include PuppetX::Galera::Machine
  include PuppetX::Galera::Upkeep

  desc 'MariaDB run by systemd, on Linux.'

  # Changes nothing.
  def plan_data
    raise @error if @error
    raise Puppet::Error, 'the data lacks writes, and is not marked as incomplete' if @unmarked

    warn_of_running_settings if synced?
    file = places['config_file']
    seen.merge('run' => PuppetX::Plan::RunId.of(resource.catalog), **failure, **peers, **connections, **preparations,
               'datadir' => datadir.path, 'error_log' => server.error_log,
               'emergency' => PuppetX::Galera::Emergency::Record.new(state).read,
               **own_settings(file), **duties, **places, 'restart_refusal' => restart_refusal(file),
               'sizes' => PuppetX::Galera::Tuning::ChosenSizes.new(state.path, server).for_option_file(file),
               **PuppetX::Galera::SstMethod.observe(file),
               'restart_requested' => state.restart_requested?(seen['invocation']))
  end

  # The Upkeep::Change that this property needs, or nil. If the member cannot be observed, it gets no further change,
  # and `plan_data` raises the error.
  def pending(property)
    return if resource[:arbitrator] && !PuppetX::Galera::Upkeep::OF_ARBITRATORS.include?(property)

    send("pending_#{property}") unless @error
  rescue StandardError => e
    @error = e
    nil
  end

  # Held means both: nothing runs, and nothing may start. What is Primary is not to be held, nor what may be.
  def hold
    look = unit.look
    return state.held? && !look.given_up && !look.starting? ? :true : :false unless look.running?

    status = server.status
    raise Puppet::Error, "#{unit.name} is running, but #{status.reason}" if status.denied?

    may_be_primary?(look, status) ? :primary : :false
  end

  # The hold comes first, so that nothing can start mariadbd again behind the stop.
  def hold=(_value)
    state.hold
    mark_incomplete if unit.look.running? && server.status.disconnected? && skipped_writes?
    unit.stop(patience: resource[:stop_timeout])
    state.withdraw_token
  end

  private

  # Once only: it may run a crash recovery, and it measures a starting server's progress since the last time.
  def seen
    @seen ||= begin
      raise Puppet::Error, 'an interrupted restore is not finished yet' if state.swapping && !resource.noop?

      observation.to_h
    end
  end

  def observation
    @observation ||= PuppetX::Galera::Observation.new(unit: unit, datadir: datadir, state: state, server: server)
  end

  # The errors with which Galera has refused the last start, or nil.
  def protocol_errors
    protocol_refusal.first
  end

  # Those errors, and whether the server was held already. Ending the retries changes both, so they are read before.
  def protocol_refusal
    @protocol_refusal ||= [PuppetX::Galera::ProtocolRefusal.new(unit: unit, server: server, state: state).find,
                           state.held?]
  end

  def failure
    errors, held = protocol_refusal
    ended = (errors unless held) || end_of_server
    { 'ended' => ended, 'protocol_refused' => !errors.nil?,
      'nobody_reached' => PuppetX::Galera::StartWatch.nobody_reached?(ended) }
  end

  def peers
    if resource[:peers].empty? || seen['cluster_status'] == 'Primary' || being_sent_data?
      return { 'unreachable' => [], 'not_listening' => [] }
    end

    PuppetX::Galera::PeerProbe.new(PuppetX::Plan::RunId.of(resource.catalog)).observe(resource[:peers])
  end

  def restart_refusal(file)
    return unless resource[:check_restart] && seen['sql'] == 'ok' && file && File.exist?(file)

    PuppetX::Galera::ServerSettings.new(file, service: resource[:service], server: server, state: state).contradiction
  end

  def duties
    primary = seen['cluster_status'] == 'Primary' && !resource.noop?
    found = primary ? PuppetX::Galera::Duties.new(unit: unit, server: server).to_h : PuppetX::Galera::Duties::NONE
    watcher = PuppetX::Galera::WatcherReport.new
    found.merge('files' => files, 'accounts_lost' => accounts_lost?(primary), 'duties' => watcher.duties,
                'codes' => watcher.codes, 'writer' => watcher.writer?)
  end

  def accounts_lost?(primary)
    return PuppetX::Galera::Accounts.empty_file?(datadir.path) unless primary

    PuppetX::Galera::Accounts.lost? do |query|
      server.execute("SET SESSION wsrep_on = OFF, lock_wait_timeout = 1; #{query}")
    end
  rescue Puppet::Error => e
    Puppet.info("#{resource.ref}: cannot read the accounts, so their file decides: #{e.message}")
    accounts_lost?(false)
  end

  # The fields by which the plan decides to change the database server.
  def preparations
    return {} if resource[:arbitrator]

    { 'local_writes' => local_writes, 'self_signed' => self_signed, 'lacks_vote_policy' => lacks_vote_policy? }
  end

  def lacks_vote_policy?
    seen['local_state'] == 'Synced' && observation.status.vote_policy&.zero? == true &&
      server.options.none?(/gcs[._-]vote[_-]policy/)
  end

  def local_writes
    PuppetX::Galera::Tuning::LocalWrites.new(server, state, answers: seen['cluster_status'] == 'Primary').observe
  rescue Puppet::Error => e
    Puppet.warning("#{resource.ref}: cannot read wsrep_mode of the running server: #{e.message}")
    'refused' # it asks the server only then
  end

  def own_settings(config_file)
    defaults.to_h { |name, default| ["own_#{name}", default.set_by_user?] }
            .merge('own_bind_address' => own_bind_address?(config_file))
  end

  def self_signed
    return if !seen['installed'] || PuppetX::Galera::SelfSignedCertificate.locks_out?(server.client.admitted)

    certificate = PuppetX::Galera::SelfSignedCertificate.new(state.path, server.command)
    return 'missing' unless certificate.exist?

    'unused' if seen['local_state'] == 'Synced' && certificate.needs_restart?
  end

  def own_bind_address?(config_file)
    return false unless config_file

    address = PuppetX::Galera::Tuning::BindAddress.new(server, config_file)
    return true if address.stays?(answers: seen['cluster_status'] == 'Primary')

    if address.overridden && seen['cluster_status'] == 'Primary'
      Puppet.warning("#{unit.name} listens on all addresses, although an option file has bind-address = " \
                     "#{address.overridden}: move that line into override_options to use it, or remove it")
    end
    false
  rescue Puppet::Error => e
    Puppet.warning("#{resource.ref}: cannot read bind_address of the running server: #{e.message}")
    false
  end

  def defaults
    PuppetX::Galera::ServerDefault::ALL.to_h { |name, _| [name, PuppetX::Galera::ServerDefault.new(server, name)] }
  end

  def files
    resource[:files].select { |path| File.exist?(path) }.to_h { |path| [path, File.mtime(path).strftime('%s.%N')] }
  end

  def places
    @places ||= begin
      found = PuppetX::Galera::Places.new(server.command)
      file, library = %i[config_file wsrep_provider].map { |name| resource[name] }
      file &&= found.settings(file)
      { 'config_file' => file, 'wsrep_provider' => library && found.library(library),
        'sets_datadir' => next_datadir.belongs_in?(file) }
    end
  end

  def datadir
    next_datadir.datadir
  end

  def next_datadir
    PuppetX::Galera::NextDatadir.new(server, unit, named: resource[:datadir], overridden: resource[:overridden_datadir])
  end

  # Why a server that had been started has ended by a failure, in its own words; nil for every other. Where it is held
  # it was stopped, and systemd calls that a failure if it was still starting.
  def end_of_server
    look = unit.look if !seen['running'] && !seen['held'] && seen['unit_state'] == 'failed'
    PuppetX::Galera::StartWatch.new(unit: unit, server: server).late_reason(look) if look
  end

  def warn_of_running_settings
    complaint = PuppetX::Galera::RunningSettings.new(server).complaint
    Puppet.warning("#{unit.name}: #{complaint}") if complaint
  end

  # One that refuses to answer may be, as may one whose answer makes no sense, and one that systemd calls active and
  # that cannot be asked. One that is being sent its data has a Primary donor; one that waits for a donor has the same
  # files and processes.
  def may_be_primary?(look, status)
    @spared = being_sent_data?
    return true if @spared

    case status.sql
    when 'ok' then !%w[non-Primary Disconnected].include?(status.cluster_status)
    when 'none' then look.active_state == 'active'
    else true
    end
  end

  def connections
    { 'spared' => @spared, 'connected' => PuppetX::Galera::Reach.connected?(PuppetX::Galera::PeerProbe::PORT) }
  end

  def being_sent_data?
    PuppetX::Galera::Reach.transferring?(PuppetX::Galera::PeerProbe::PORT)
  end
end
