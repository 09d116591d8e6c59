# frozen_string_literal: true

Puppet::Type.type(:galera_bootstrap).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/member/first_start'
require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/member/outside'
require_relative '../../../puppet_x/galera/system/reach'
require_relative '../../../puppet_x/plan/agent/run_id'
require_relative '../../../puppet_x/galera/snapshot/beginning'
require_relative '../../../puppet_x/galera/member/start_watch'

Puppet::Type.type(:galera_bootstrap).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def used
    @outcome = nil
    @reason = refusal
    return :false unless @reason

    Puppet.notice("#{resource.ref}: refused: #{@reason}")
    :true
  end

  def used=(_value)
    @outcome = nil
    about = { 'nonce' => resource[:nonce], 'boot_id' => resource[:boot_id], 'at' => PuppetX::Galera::FirstStart.now }
    unless state.use_grant(resource[:grant], about)
      @reason = "grant #{resource[:grant]} was already used on this node"
      return
    end

    start
    conclude
  end

  def summary
    return "refused: #{@reason}" unless @outcome
    return "grant #{resource[:grant]} used, #{@reason}" unless @outcome.synced?

    "bootstrapped the cluster with grant #{resource[:grant]}: #{@outcome.status.cluster_status}, " \
      "#{@outcome.status.local_state}, size #{@outcome.status.cluster_size}"
  end

  def plan_data
    status = @outcome ? @outcome.status : PuppetX::Galera::Server::Status.new(sql: 'none')
    { 'grant' => resource[:grant], 'started' => started?, 'reason' => reason, 'answering' => @answering,
      'synced' => status.synced?, 'cluster_status' => status.cluster_status, 'local_state' => status.local_state,
      'cluster_size' => status.cluster_size, 'state_uuid' => status.state_uuid, 'beginning' => @beginning }
  end

  private

  # Why the grant cannot be used here and now, or nil.
  def refusal
    look = unit.look
    if look.load_state == 'not-found'
      raise Puppet::Error, "#{unit.name} does not exist on this node: install MariaDB before the cluster's plan " \
                           'starts it'
    end

    not_for_now || not_here(look)
  end

  # The grant is another boot's, or another run's.
  def not_for_now
    here = PuppetX::Galera::Observation.boot_id
    if state.grant_used?(resource[:grant]) then "grant #{resource[:grant]} was already used on this node"
    elsif here != resource[:boot_id] then "the grant is for boot #{resource[:boot_id]}, but this is boot #{here}"
    elsif resource[:nonce] != PuppetX::Plan::RunId.of(resource.catalog) then 'the grant is for another agent run'
    end
  end

  def not_here(look)
    if look.running? && !on_its_own? then "#{unit.name} is running"
    elsif resource.new_history? && datadir.transfer_files? then 'a state transfer to this node was interrupted'
    elsif another_history? then 'the data has a different state UUID than this node reported'
    elsif state.installing then 'the installation of a snapshot was interrupted and has not been finished'
    else
      PuppetX::Galera::Outside.new(datadir).reason || somebody_answers || contradiction
    end
  end

  # Only machines that say that nothing listens, or are as silent as one that is switched off, let a cluster be started.
  # An address that ends in "?" is a guess, so only an answer counts there.
  def somebody_answers
    addresses = resource[:peers].map { |peer| peer.delete_suffix('?') }
    answers = PuppetX::Galera::Reach.ask(addresses, resource[:port], patience: PuppetX::Galera::Reach::PATIENCE)
    there = answers.select(&:somebody?)
    unknown = answers.reject(&:absent?).select { |answer| resource[:peers].include?(answer.address) }
    if !there.empty?
      @answering = there.map(&:address)
      "#{@answering.join(', ')} answers on port #{resource[:port]}: a member is already running"
    elsif !unknown.empty?
      "cannot check whether a member is running at #{unknown.join(', ')}; make that address reachable from this node " \
        "or, if its machine is gone for good, run 'puppet galera exclude CLUSTER MEMBER --forget'"
    end
  end

  # It is to be restarted, and answers that it runs without Galera.
  def on_its_own?
    return false unless resource.restart?

    status = server.status
    status.sql == 'ok' && !status.galera
  end

  def another_history?
    recorded = datadir.recorded_position.uuid
    resource[:state_uuid] && recorded && recorded != resource[:state_uuid]
  end

  # The order matters: each step is durable before the next, and the token is the last that is needed for a start.
  def start
    warn_of_downgrade
    @restarted = unit.look.running?
    prepare_data
    state.write_token(grant: resource[:grant], boot_id: resource[:boot_id], user: resource[:user])
    state.release
    unit.stop(patience: PuppetX::Galera::Unit::STOP_PATIENCE) if @restarted
    watch = PuppetX::Galera::StartWatch.new(unit: unit, server: server)
    unit.start
    @outcome = watch.wait(resource[:watch], before: unit.look)
  end

  def prepare_data
    marks.note_interrupted_ddl
    allow_start
    marks.clear_rejection
    state.rebuilt = nil if marks.diverged? # the transfer has not happened
    begin_new_history if resource.new_history?
    @beginning = PuppetX::Galera::Snapshot::Beginning.new(datadir: datadir, state: state).digest
    datadir.allow_bootstrap(resource[:state_uuid])
  end

  # What was given up is written down first: data without a state UUID would be taken for that of a broken transfer.
  def begin_new_history
    state.new_history = { 'grant' => resource[:grant], 'given_up' => datadir.recorded_position.uuid }
    datadir.forget_history
  end

  def conclude
    if @outcome.synced?
      state.new_history = nil
      return note_start
    end
    unless @outcome.failed
      @reason = "#{unit.name} is still starting (#{@outcome.look.active_state})"
      return
    end

    # A failed start must not leave a token for the next one.
    state.withdraw_token
    @never_ran = never_started?
    state.hold if @never_ran
    @reason = @outcome.reason
    raise Puppet::Error, "bootstrap with grant #{resource[:grant]} failed: #{@reason}#{start_as_before}"
  end

  # A server that was in service goes on without the cluster.
  def start_as_before
    return unless @restarted && @never_ran

    PuppetX::Galera::Durable.unlink(resource[:config_file]) if resource[:config_file]
    state.release
    unit.start
    "\n#{unit.name} was restarted with its previous settings"
  end

  # Of a first start nobody needs to know: whoever has its data was there.
  def note_start
    server.note_start(resource[:nonce]) if resource[:state_uuid] || resource.new_history?
  rescue Puppet::Error => e
    Puppet.warning("#{resource.ref}: the cluster is running, but the bootstrap could not be recorded in " \
                   "mysql.galera_start for the other members: #{e.message}")
  end

  def started?
    return started_unseen? if @outcome.nil?

    # One that is still starting may yet take its token.
    !@never_ran && (!@outcome.failed || state.token.nil?)
  end

  # Without an outcome: the grant was used in an earlier run, or this one was interrupted in the middle of its use.
  def started_unseen?
    @started_unseen = state.grant_used?(resource[:grant]) && !never_started? if @started_unseen.nil?
    @started_unseen
  end

  # Of a grant that is marked as used, maybe in an earlier run, which may have been killed anywhere after that: did it
  # start nothing, and never will? So it is when its token was taken back (now, or before), or when the node never was
  # in a cluster and nothing here makes a new one: mariadbd refused its configuration, say. What is said here gives the
  # grant back, and lets another one be made.
  def never_started?
    return true if state.unspent?(resource[:grant])
    return false if start_under_way?

    # A server that has ended by now has written its position.
    datadir.recorded_position.uuid ? no_birth? : withdraw_own_token
  end

  # The first start of the cluster, which failed before any client was served. Nothing may start while its traces go.
  def no_birth?
    return false if resource[:state_uuid] || (state.new_history || {})['given_up']

    began = state.grant(resource[:grant])
    return false unless began && began['boot_id'] == PuppetX::Galera::Observation.boot_id && began['at']

    first = PuppetX::Galera::FirstStart.new(unit.name, datadir: datadir, since: began['at'])
    return false unless first.served_nobody?

    state.hold
    unit.stop(patience: resource[:watch])
    first.clear
    state.new_history = nil
    true
  end

  # A start by this grant that an earlier run asked for. Should the start be another one, without the grant, mariadbd
  # shows it by how it was called.
  def start_under_way?
    look = unit.look
    return false unless look.running? || look.job
    return resource[:boot_id] == PuppetX::Galera::Observation.boot_id if state.token == resource[:grant]

    look.running? && unit.makes_new_cluster?(look)
  end

  # False when mariadbd consumed it in this very moment.
  def withdraw_own_token
    state.token != resource[:grant] || state.withdraw_token
  end

  def reason
    return @reason if @reason || @outcome
    return 'the bootstrap with this grant was interrupted' if state.grant_used?(resource[:grant])

    'the bootstrap was skipped because of an earlier error in this run, or because this is a noop run'
  end
end
