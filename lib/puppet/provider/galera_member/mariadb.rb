# frozen_string_literal: true

Puppet::Type.type(:galera_member).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/comparison/findings'
require_relative '../../../puppet_x/galera/member/clearance'
require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/member/outside'
require_relative '../../../puppet_x/galera/system/reach'
require_relative '../../../puppet_x/galera/snapshot/beginning'
require_relative '../../../puppet_x/galera/transfer/sst_method'
require_relative '../../../puppet_x/galera/member/start_watch'

Puppet::Type.type(:galera_member).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def synced
    look = unit.look
    status = look.running? ? server.status : PuppetX::Galera::Server::Status.new(sql: 'none')
    @outcome = PuppetX::Galera::StartWatch::Outcome.new(status: status, failed: false, look: look)
    return :nobody if nobody_to_join?(look)
    return stop_first? ? :false : :true if look.running? && (resource.restart? || resource.anew?)

    status.synced? && !state.held? ? :true : :false
  end

  def synced=(_value)
    anew = @outcome.look.running? && stop_first?
    end_outside if anew
    refuse_start if anew || !@outcome.look.running?
    unit.stop(patience: patience) if anew
    @started = !unit.look.running?
    prepare if @started
    start
    report_failure if @outcome.failed && !nobody_reached?
  rescue PuppetX::Galera::KeptCopies::NotKept => e
    refuse_replacement(e.message)
  end

  def summary
    status = @outcome.status
    return "started #{unit.name}, not yet Synced: #{waiting}" unless status.synced?

    "is #{status.cluster_status} and #{status.local_state}, cluster size #{status.cluster_size}"
  end

  def plan_data
    synced unless @outcome
    status = @outcome.status
    { 'synced' => status.synced?, 'started' => @started == true, 'failed' => @outcome.failed,
      'reason' => @outcome.reason || (waiting unless status.synced?), 'unkept' => @unkept,
      'bad_settings' => @bad_settings,
      'progress' => (progress unless status.synced?), 'cluster_status' => status.cluster_status,
      'local_state' => status.local_state, 'cluster_size' => status.cluster_size, 'state_uuid' => status.state_uuid }
  end

  private

  def report_failure
    how = @outcome.status.denied? ? 'is running, but' : 'did not start:'
    raise Puppet::Error, "#{unit.name} #{how} #{@outcome.reason}"
  end

  # Whether the server that runs has to stop before it can be what it is to be. One in no component never comes back by
  # itself; what it has is on its disk.
  def stop_first?
    status = @outcome.status
    return true if status.disconnected? || @outcome.look.stopping?
    return PuppetX::Galera::Reach.any?(resource[:peers], resource[:port]) if restarts_unchecked?(status)
    return may_restart?(status) if resource.restart?

    resource.anew? && kept_from_others?(status)
  end

  # Such a server will not show that it is Synced, so an answer from another member has to do.
  def restarts_unchecked?(status)
    return resource[:rebuild] if status.denied?

    stuck = status.sql == 'refused' || (status.cluster_status == 'Primary' && !status.synced?)
    stuck && resource.restart? && resource[:peers].any? && !PuppetX::Galera::Reach.transferring?(resource[:port])
  end

  # Refuses if its data is not the cluster's, or if its settings would put it in another cluster, or in none.
  def refuse_start
    @outcome.reason = (PuppetX::Galera::Outside.new(datadir).reason unless resource[:rebuild]) || contradiction ||
                      PuppetX::Galera::SstMethod.obstacle(resource[:config_file])
    return clearance.check unless @outcome.reason

    @outcome.failed = true
    how = @outcome.status.synced? ? 'was not restarted and keeps running with its old settings' : 'was not started'
    raise Puppet::Error, "#{unit.name} #{how}: #{@outcome.reason}"
  end

  def patience
    working = @outcome.status.cluster_status == 'Primary' || @outcome.status.denied?
    working ? PuppetX::Galera::Unit::STOP_PATIENCE : resource[:watch]
  end

  # A member's server without Galera takes writes that nobody else gets: it is stopped at once, and they are kept.
  def end_outside
    return unless @outcome.status.disconnected? && @outcome.status.galera == false && datadir.recorded_position.uuid

    PuppetX::Galera::Outside.new(datadir).note
    state.hold
    unit.stop(patience: PuppetX::Galera::Unit::STOP_PATIENCE)
  end

  def prepare
    await_unused_data
    warn_of_downgrade
    # What an earlier grant left must not turn a joining start into the start of a second cluster.
    state.withdraw_token
    # The transfer replaces what an interrupted installation of a snapshot left; nothing may be started over on it.
    state.installing = nil
    state.new_history = nil
    enter_history if resource[:history] && resource[:beginning]
    datadir.forget_cache if @outcome.status.disconnected?
    pass_gate
    allow_start
    Kernel.sleep(resource[:delay])
  end

  def await_unused_data
    unit.stop(patience: PuppetX::Galera::Unit::LATE_PATIENCE) if unit.look.given_up
    state.await_recovery
  end

  def start
    state.release
    watch = PuppetX::Galera::StartWatch.new(unit: unit, server: server) { marks.note_contained if marks.suspect? }
    unit.start if @started
    @outcome = watch.wait(resource[:watch], before: unit.look)
  end

  def clearance
    copies = PuppetX::Galera::KeptCopies.new(datadir, server: server, directory: resource[:keep_in],
                                                      rebuild: resource[:rebuild])
    PuppetX::Galera::Gate::Clearance.new(datadir, verdict: PuppetX::Galera::Gate::Verdict.new(datadir, unit, server),
                                                  copies: copies, replace: resource.full_transfer?,
                                                  keep: resource[:keep])
  end

  def pass_gate
    gate = clearance
    hold if gate.needed?
    gate.grant
    PuppetX::Galera::Comparison::Findings.new.clear if marks.diverged?
    return unless resource[:rebuild]

    PuppetX::Galera::Outside.new(datadir).clear
    state.rebuilt = resource[:rebuild]
  end

  # systemd may be about to start a failed server again.
  def hold
    state.hold
    unit.stop(patience: 0) if unit.look.starting?
  end

  def refuse_replacement(cause)
    hold unless unit.look.running?
    @started = false
    @unkept = cause
    @outcome.failed = true
    @outcome.reason = "its data must be kept aside before it is replaced, but #{cause}"
    raise Puppet::Error, "#{unit.name} does not join: #{@outcome.reason}. Make room, set 'kept_copies_directory', or " \
                         "give the data up with 'puppet galera rebuild CLUSTER MEMBER --discard'"
  end

  # Where the data is still that with which the cluster began, the others need to send only what came later. While it is
  # held nobody else can start a server on it.
  def enter_history
    look = unit.look
    beginning = PuppetX::Galera::Snapshot::Beginning.new(datadir: datadir, state: state)
    return if !state.held? || look.starting? || beginning.digest != resource[:beginning]
    return unless beginning.enter(resource[:history], user: resource[:user])

    Puppet.notice("#{resource.ref}: joining by incremental state transfer (IST): the data matches the cluster's " \
                  'initial snapshot')
  end

  def nobody_to_join?(look)
    peers = resource[:peers]
    return false if look.running? || look.job || peers.empty?

    answers = PuppetX::Galera::Reach.ask(peers, resource[:port])
    return false if answers.any?(&:somebody?)

    @outcome.failed = true
    @outcome.reason = "none of #{answers.join(', ')} answers on port #{resource[:port]}: there is no running member " \
                      'to join'
    Puppet.notice("#{resource.ref}: #{@outcome.reason}")
    true
  end

  # One that receives a state transfer is connected to its group; one that recovers from a crash has yet to look for it.
  def kept_from_others?(status)
    return false if status.cluster_status == 'Primary' || %w[refused denied].include?(status.sql)
    return false if unit.prepares?(@outcome.look)
    return false if PuppetX::Galera::Reach.connected?(resource[:port])

    PuppetX::Galera::Reach.any?(resource[:peers], resource[:port])
  end

  # Not when it would leave too few: the plan asks again.
  def may_restart?(status)
    there = status.cluster_size.to_i
    complete = status.synced? && there >= resource[:members]
    return true if complete && !(resource.full_transfer? && status.with_data < 2)

    why = complete ? 'no other member has the data' : "its component has #{there} of #{resource[:members]} members"
    @outcome.reason = "#{why}: it was not restarted"
    false
  end

  # Whom it tried to join was not Primary: no fault of this node, the plan waits for one that is.
  def nobody_reached?
    return false unless PuppetX::Galera::StartWatch.nobody_reached?(@outcome.reason)

    Puppet.notice("#{resource.ref}: #{@outcome.reason}")
    true
  end

  def progress
    { 'unit_state' => @outcome.look.active_state, 'local_state' => @outcome.status.local_state,
      'bytes' => datadir.bytes }
  end

  def waiting
    state_shown = @outcome.status.local_state || @outcome.status.reason || 'not answering SQL queries yet'
    "#{unit.name} is #{@outcome.look.active_state}, #{state_shown}"
  end
end
