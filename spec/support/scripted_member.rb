# frozen_string_literal: true

require_relative 'reusable_daemon'

# A member of a Galera cluster that sends what a spec dictates, in the protocol of the first release.
class ScriptedMember
  RESOURCE = 'Galera::Host[member]'
  RELEASE = '0.9.0' # of the module
  STATE_UUID = '6b5ee0d5-0d1c-11ef-8a3e-7a3a6c1b0c1d'
  EMPTY = { running: false, held: true, gave_up: true, seqno: -1, user_data: false }.freeze
  STOPPED = { running: false, held: false, gave_up: true, state_uuid: STATE_UUID, user_data: true }.freeze
  SYNCED = { running: true, held: false, gave_up: false, cluster_status: 'Primary', local_state: 'Synced',
             cluster_size: 3, state_uuid: STATE_UUID, user_data: true, replication: 'tls' }.freeze

  def initialize(daemon, certname, resource: RESOURCE, plan: 'galera::host')
    @daemon = daemon
    @resource = resource
    @plan = plan
    @certname = certname
    @admission = daemon.admission(certname, ReusableDaemon::TITLE, resource)
    @sent = @received = @epoch = @runs = 0
    @inbox = Hash.new { |inbox, queue| inbox[queue] = [] }
  end

  def join(desired_role: 'any', **parameters)
    published = { cluster: ReusableDaemon::TITLE, host: @certname, address: "192.0.2.#{@certname[/\d+/]}",
                  desired_role: desired_role, module_release: RELEASE, **parameters }
    exchange(kind: 'join', name: '', value: published.compact)
  end

  def publish(**parameters)
    parameters.each { |name, value| exchange(kind: 'publish', name: name, value: value) }
  end

  def leave
    exchange(kind: 'leave', name: '')
  end

  # Installed, and never started.
  def empty
    report(EMPTY)
  end

  def synced(**fields)
    report(SYNCED.merge(fields))
  end

  def stopped(**fields)
    report(STOPPED.merge(fields))
  end

  # Stopped and held, as the cluster has asked.
  def held(**fields)
    @round = @inbox['round'].last
    report(STOPPED.merge(held: true, **fields))
  end

  # Asks to use its last grant, or one that it was never given.
  def arm(grant: nil)
    wanted = grant ? { 'grant' => grant, 'boot_id' => 'boot' } : @inbox['grant'].last
    post('arming', wanted.merge('nonce' => run)) if wanted
  end

  def announce(news)
    post('announcements', news)
  end

  def outlook
    exchange
    @inbox['outlook'].last
  end

  def keys
    outlook['keys']
  end

  def report_keys(keyring = [keys].grep(Hash).first, **fields)
    entropy = { '__ptype' => 'Sensitive', '__pvalue' => "#{@certname}-#{@sent}" }
    request = @inbox['outlook'].last&.fetch('entropy_request', nil)
    post('key_states', { keyring: keyring, loaded: true, entropy: entropy, entropy_request: request, **fields })
  end

  def report_sst_account(account)
    post('sst_states', { certificate: @certname, account: account, synced: true })
  end

  def want_turn
    post('wanted_turns', true)
  end

  def return_turn
    post('returned_turns', @inbox['turn'].last) unless @inbox['turn'].empty?
  end

  # What the cluster has decided for this member so far.
  def decisions
    exchange
    { 'role' => @inbox['casted_role'].last&.first, 'replication' => @inbox['replication'].last,
      'round' => @inbox['round'].last, 'turn' => @inbox['turn'].last,
      'grants' => count('grant'), 'armed grants' => count('armed_grant') }.compact
  end

  private

  def count(queue)
    @inbox[queue].uniq.size.nonzero?
  end

  def run
    "#{@certname}-run-#{@runs}"
  end

  def report(fields)
    @runs += 1
    post('reports', { boot_id: 'boot', run: run, round: @round, spent: @inbox['armed_grant'].last&.fetch('grant'),
                      **fields })
  end

  def post(queue, value)
    exchange(kind: 'send', name: queue, value: value)
  end

  def exchange(message = nil)
    body = { protocol: 1, incarnation: OpenSSL::Digest::MD5.hexdigest(@certname), epoch: @epoch, plan: @plan,
             cluster: ReusableDaemon::TITLE, bundle: 'spec', admission: @admission, acknowledged: @received,
             messages: message ? [addressed(message)] : [], wait_ms: 0 }
    target = "/plan/v1/processes/#{@certname}/#{ERB::Util.url_encode(@resource)}/exchange"
    answer = @daemon.parse(@daemon.post(target, body, @certname))
    @epoch = answer['epoch']
    answer['messages'].each do |received|
      @received = received['sequence']
      @inbox[received['name']] << received['value']
    end
  end

  def addressed(message)
    message.merge(sequence: @sent += 1, plan: @plan, from: { certname: @certname, resource: @resource },
                  to: { certname: '', resource: ReusableDaemon::TITLE })
  end
end
