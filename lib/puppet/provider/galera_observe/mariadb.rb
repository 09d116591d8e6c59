# frozen_string_literal: true

Puppet::Type.type(:galera_observe).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/tuning/server_default'
require_relative '../../../puppet_x/galera/mariadb/accounts'
require_relative '../../../puppet_x/galera/mariadb/duties'
require_relative '../../../puppet_x/galera/emergency/record'
require_relative '../../../puppet_x/galera/member/local_tables'
require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/member/next_datadir'
require_relative '../../../puppet_x/galera/member/peer_probe'
require_relative '../../../puppet_x/galera/member/places'
require_relative '../../../puppet_x/galera/member/protocol_refusal'
require_relative '../../../puppet_x/galera/member/self_signed_certificate'
require_relative '../../../puppet_x/galera/system/reach'
require_relative '../../../puppet_x/galera/restore/swap'
require_relative '../../../puppet_x/galera/transfer/sst_method'
require_relative '../../../puppet_x/galera/tuning/appliers'
require_relative '../../../puppet_x/galera/tuning/bind_address'
require_relative '../../../puppet_x/galera/tuning/capacity'
require_relative '../../../puppet_x/galera/tuning/chosen_sizes'
require_relative '../../../puppet_x/galera/tuning/durable_writes'
require_relative '../../../puppet_x/galera/tuning/local_writes'
require_relative '../../../puppet_x/galera/tuning/running_settings'
require_relative '../../../puppet_x/galera/member/start_watch'
require_relative '../../../puppet_x/galera/member/watcher_report'
require_relative '../../../puppet_x/plan/agent/run_id'

Puppet::Type.type(:galera_observe).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def plan_data
    refused, ended = check_protocol
    seen = observe
    note_synced(seen) if seen.values_at('cluster_status', 'local_state') == %w[Primary Synced]
    paths = places
    restore_appliers(seen, paths['config_file'])
    seen['held'] = false if in_service?(seen) && state.release
    ended ||= end_of_server(seen)
    seen.merge('run' => PuppetX::Plan::RunId.of(resource.catalog), 'ended' => ended, 'protocol_refused' => refused,
               'nobody_reached' => PuppetX::Galera::StartWatch.nobody_reached?(ended),
               'unreachable' => unreachable(seen), **connections, 'self_signed' => self_signed(seen),
               'datadir' => datadir.path, 'error_log' => server.error_log, 'emergency' => emergency,
               **own_settings(seen, paths['config_file']),
               **duties(seen), **paths,
               'restart_refusal' => restart_refusal(seen, paths['config_file']),
               'sizes' => sizes(seen, paths['config_file']), **PuppetX::Galera::SstMethod.observe(paths['config_file']),
               'restart_requested' => state.restart_requested?(seen['invocation']))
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
    mark_skipped_writes if unit.look.running? && server.status.disconnected?
    unit.stop(patience: resource[:stop_timeout])
    state.withdraw_token
  end

  private

  def observe
    unless resource.noop?
      PuppetX::Galera::Restore::Swap.new(state).finish
      PuppetX::Galera::Gate::LocalTables.keep(datadir)
    end
    seen = PuppetX::Galera::Observation.new(unit: unit, datadir: datadir, state: state, server: server).to_h
    record(seen['verdict']) if seen['verdict'] && !resource.noop?
    mark_skipped_writes if seen['cluster_status'] == 'Disconnected' && !resource.noop?
    make_writes_durable(seen) unless resource.noop?
    seen.merge('local_writes' => local_writes(seen))
  end

  def make_writes_durable(seen)
    PuppetX::Galera::Tuning::DurableWrites.new(server, datadir.path)
                                          .apply(release: seen['release'], answers: seen['sql'] == 'ok')
  end

  # After a plain restart the member would be Synced without those rows.
  def mark_skipped_writes
    return if datadir.transfer_files?
    return unless PuppetX::Galera::StartWatch.new(unit: unit, server: server).skipped_writes?(unit.look)

    marks.note_incomplete
    Puppet.warning("#{unit.name} may have skipped writes after a failed state transfer, so it takes a full one")
  end

  # Whether Galera refused the last start, and its errors unless the server was held already.
  def check_protocol
    refusal = PuppetX::Galera::ProtocolRefusal.new(unit: unit, server: server, state: state)
    reason = refusal.find
    ended = reason unless state.held?
    refusal.end_retries if ended && !resource.noop?
    [!reason.nil?, ended]
  end

  # A full disk is a common cause of a vote, and must not keep the member from reporting.
  def record(verdict)
    marks.note_verdict(verdict)
  rescue SystemCallError => e
    Puppet.warning("#{resource.ref}: cannot record that Galera has rejected the data: #{e.message}")
  end

  def unreachable(seen)
    return [] if resource[:peers].empty? || seen['cluster_status'] == 'Primary' || being_sent_data?

    PuppetX::Galera::PeerProbe.new(PuppetX::Plan::RunId.of(resource.catalog)).unreachable(resource[:peers])
  end

  def restart_refusal(seen, file)
    return unless resource[:check_restart] && seen['sql'] == 'ok' && file && File.exist?(file)

    PuppetX::Galera::ServerSettings.new(file, service: resource[:service], server: server, state: state).contradiction
  end

  def duties(seen)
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

  def local_writes(seen)
    PuppetX::Galera::Tuning::LocalWrites.new(server, state, answers: seen['cluster_status'] == 'Primary').observe
  rescue Puppet::Error => e
    Puppet.warning("#{resource.ref}: cannot read wsrep_mode of the running server: #{e.message}")
    'refused' # it asks the server only then
  end

  def own_settings(seen, config_file)
    defaults.to_h { |name, default| ["own_#{name}", default.set_by_user?] }
            .merge('own_bind_address' => own_bind_address?(seen, config_file))
  end

  def self_signed(seen)
    return if !seen['installed'] || PuppetX::Galera::SelfSignedCertificate.locks_out?(server.client.admitted)

    certificate = PuppetX::Galera::SelfSignedCertificate.new(state.path, server.command)
    return 'missing' unless certificate.exist?

    'unused' if seen['local_state'] == 'Synced' && certificate.needs_restart?
  end

  def own_bind_address?(seen, config_file)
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

  def restore_appliers(seen, config_file)
    return if seen['cluster_status'] != 'Primary' || resource.noop? || !File.exist?(config_file.to_s)

    PuppetX::Galera::Tuning::Appliers.new(server, config_file).restore_default
  end

  def sizes(seen, config_file)
    chosen = PuppetX::Galera::Tuning::ChosenSizes.new(state.path, server)
    record_sizes(chosen, seen, config_file) if seen['installed'] && config_file && !resource.noop?
    chosen.for_option_file(config_file)
  end

  # A full disk must not keep the member from reporting.
  def record_sizes(chosen, seen, config_file)
    if File.exist?(config_file)
      chosen.recover(config_file)
    elsif new_machine?(seen)
      chosen.choose(PuppetX::Galera::Tuning::Capacity.new(resource[:service], datadir.path))
    end
  rescue SystemCallError => e
    Puppet.warning("#{resource.ref}: cannot record the sizes of buffer pool, redo log and gcache: #{e.message}")
  end

  # The server has no data but a snapshot, or the machine was reinstalled and has kept a member's data.
  def new_machine?(seen)
    return !seen['running'] if seen['data_incarnation']

    !seen['state_uuid'] && (!seen['user_data'] || seen['snapshot'])
  end

  def files
    resource[:files].select { |path| File.exist?(path) }.to_h { |path| [path, File.mtime(path).strftime('%s.%N')] }
  end

  def emergency
    record = PuppetX::Galera::Emergency::Record.new(state)
    record.forget(Array(resource[:settled])) if resource[:settled]
    record.read
  end

  def places
    found = PuppetX::Galera::Places.new(server.command)
    file, library = %i[config_file wsrep_provider].map { |name| resource[name] }
    file &&= found.settings(file)
    { 'config_file' => file, 'wsrep_provider' => library && found.library(library),
      'sets_datadir' => next_datadir.belongs_in?(file) }
  end

  def datadir
    next_datadir.datadir
  end

  def next_datadir
    PuppetX::Galera::NextDatadir.new(server, unit, named: resource[:datadir], overridden: resource[:overridden_datadir])
  end

  # Why a server that had been started has ended by a failure, in its own words; nil for every other. Where it is held
  # it was stopped, and systemd calls that a failure if it was still starting.
  def end_of_server(seen)
    look = unit.look if !seen['running'] && !seen['held'] && seen['unit_state'] == 'failed'
    PuppetX::Galera::StartWatch.new(unit: unit, server: server).late_reason(look) if look
  end

  # The data is this installation's own from now on, and what runs may start again: a cluster that was made by others is
  # adopted by this.
  def note_synced(seen)
    defaults.each_value(&:apply_default)
    complaint = PuppetX::Galera::RunningSettings.new(server).complaint
    Puppet.warning("#{unit.name}: #{complaint}") if complaint
    seen['held'] = false if state.release
    marks.note_ready
    return if seen['data_incarnation'] == seen['incarnation']

    datadir.leave_incarnation(seen['incarnation'])
    seen['data_incarnation'] = seen['incarnation']
  end

  # A server without a cluster that has somebody's data. It may start again, after a boot for instance, until the
  # cluster begins with it.
  def in_service?(seen)
    seen.values_at('running', 'sql', 'state_uuid', 'user_data') == [true, 'ok', nil, true]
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
