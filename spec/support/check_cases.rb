# frozen_string_literal: true

require_relative 'staged_cluster'

# For each critical and warning code, the reports that cause it. Each block runs in a StagedCluster.
# Only the codes that no RecordedReports give have typed ones.
module CheckCases
  ALL = StagedCluster::ALL
  DOWN = { server: 'failed', sql: 'none' }.freeze
  ERROR = { text: 'no room', time: 4_000_000_000 }.freeze
  # A member's codes that need no row in docs/duties.md
  WITHOUT_LIMITS = {
    'its server is not Synced' => %w[member_down member_needs_agent member_stopped_by_hand member_waiting start_failing
                                     member_starting start_fenced transfer_failing work_stalled],
    'nothing is known against it' => %w[clients_unproven member_silent no_watcher watcher_denied],
    'all members may have it' => %w[client_certificate_expired large_transaction member_behind member_overloaded
                                    writes_stalled],
    'proxies or a drain take its clients' => %w[client_port_unreachable health_port_failing member_withdrawn
                                                upgrade_unfinished],
    'another code comes with it' => %w[writer_full],
    'it still does its work' => %w[agent_disabled agent_noop arbitrator_detached archiver_failed backup_failed
                                   client_certificate_expiring client_certificate_refused disk_low expiry_failed
                                   clear_text hosts_can_be_blocked member_crashes rehearsal_error replica_stopped
                                   settings_reverted stop_delayed fence_unreadable member_copied majority_outvoted]
  }.values.flatten.freeze
  # Of the clusters that are not declared as usual
  DECLARATIONS = {
    'plan_failed' => { heir: <<~PLAN },
      public input String failures { operator => true }
      action give_up {
        $why from $_by <- failures
        $why -> fail
      }
    PLAN
    'old_keys_trusted' => { own_keys: true },
    'health_unknown' => { heir: "function overview(Hash $_heard) { fail('typo') }" },
    'members_missing' => { cluster_size: 4 },
    'arbitrator_detached' => { cluster_size: 4 }
  }.freeze

  def self.component(*numbers, since: 1, from: 30, to: 42)
    [{ state_uuid: FakeMember::STATE_UUID, from: from, to: to, since: since,
       members: numbers.map { |number| FakeMembers::NAMES[number - 1] } }]
  end

  CLUSTER = {
    'plan_failed' => -> { members.request('failures', 'a mistake') },
    'blocked' => -> { ALL.each { |number| member(number).stopped(seqno: 42) } },
    'cluster_down' => -> { see(ALL, **DOWN) },
    'member_awaited' => -> { lose_third_member },
    'all_silent' => lambda {
      members.await { |now| now['problems'].any? { |problem| problem['code'] == 'all_silent' } }
    },
    'members_missing' => -> { see(ALL) },
    'arbitrator_detached' => lambda {
      garbd = ScriptedMember.new(@daemon, 'garb4', resource: 'Galera::Arbitrator[a]', plan: 'galera::arbitrator')
      garbd.join
      garbd.synced(cluster_status: nil, local_state: nil, state_uuid: nil, user_data: false)
    },
    'declaration_refused' => lambda {
      @daemon.redeclare(FakeMembers.bundle, cluster_size: 'many')
      members.await { |now| now['notices'].any? }
    },
    'health_unknown' => -> { see(ALL) },
    'member_silent' => -> { restart_orchestrator.then { see([1, 2]) } },
    'member_copied' => -> { 2.times { see(2, boot_id: 'original').then { see(2, boot_id: 'copy', **DOWN) } } },
    'agent_noop' => -> { see(3, noop: true) },
    'member_too_old' => -> { member(3).publish(module_release: '0.7.0') },
    'settings_reverted' => -> { member(3).announce(reverted: { digests: [], reason: 'a typo' }) },
    'stop_delayed' => -> { member(3).announce(delayed: true).then { see([1, 2], read_only: true) } },
    'upgrade_unfinished' => -> { member(3).synced(seqno: 42, release: '11.8.1', needs_upgrade: true) }
  }.freeze

  CLIENTS = {
    'large_transaction' => -> { replay('large_transaction').then { replay('healthy', on: [1, 2]) } },
    'no_watcher' => -> { see(ALL, client: nil) },
    'proxy_without_writer' => -> { see_proxies({ a: 'no_writer' }) },
    'all_proxies_silent' => -> { see_proxies({ a: 'silent' }) },
    'proxy_full' => -> { see_proxies({ a: 'writer' }, full: true) },
    'proxy_silent' => -> { see_proxies({ a: 'silent', b: 'writer' }) },
    'proxy_fallback' => -> { see_proxies({ a: 'fallback' }) },
    'several_writers' => -> { see(ALL, writer: 'writer', writer_checked: true) },
    'writer_unreachable' => -> { see(ALL, writer: 'candidate', writer_checked: true, writer_unreachable: true) }
  }.freeze

  DATA = {
    'own_rows' => -> { member(3).synced(seqno: 42, has_own_rows: true) },
    'majority_outvoted' => lambda {
      see([2, 3], **DOWN)
      await_review
      member(3).stopped(verdict: 'lost')
      member(3).synced(seqno: 42, kept_copies: ['/var/lib/mysql.diverged-1'])
      see(ALL)
    },
    'replica_stopped' => -> { see(3, work: { 'replica-stopped' => {} }) },
    'zero_state_uuid' => -> { see(ALL, zero_uuid: true) },
    'cluster_went_back' => lambda {
      earlier = CheckCases.component(*ALL, since: 2, from: 5, to: 5)
      ALL.each { |number| member(number).synced(seqno: 5, components: earlier, invocation: 'new') }
    },
    'backup_overdue' => -> { see_backup(backup: { max_age: 60 }) },
    'rehearsal_failed' => lambda {
      see_backup(rehearsal: { results: { last: BackupFiles.result(Time.now.to_i, problem: 'differs') } })
    },
    'backup_key_exposed' => -> { see_backup(backup: { exposed_key: 'was not decrypted' }) },
    'backup_failed' => -> { see_backup(backup: { error: ERROR }) },
    'backup_not_verified' => -> { see_backup(backup: { repository: { newest: BackupFiles.stored(Time.now.to_i) } }) },
    'expiry_failed' => -> { see_backup(backup: { remark: { code: 'expiry_failed', text: 'denied', next: 'allow' } }) },
    'two_sites' => -> { see_backup(archive: { rival: 'db4' }) },
    'fence_unreadable' => -> { see_backup(archive: { fenced: true, fence: ERROR }) },
    'start_fenced' => lambda {
      see(1, server: 'starting', sql: 'none', work: { 'fence-nightly' => { start_waits: { text: 'a', next: 'b' } } })
    },
    'replica_degraded' => -> { see_replica(state: 'paused', problem: 'it applies nothing') },
    'replica_silent' => -> { see_replica(state: 'silent') },
    'repository_caches' => -> { see_backup(backup: { remark: { code: 'repository_caches', text: 'a', next: 'b' } }) },
    'archiver_failed' => -> { see_backup(archive: { error: ERROR }) },
    'archive_behind' => -> { see_backup(archive: { archived: { time: Time.now.to_i - 900 } }) },
    'archive_gap' => -> { see_backup(archive: { restorable: { gap: {} } }) },
    'archive_files_lost' => -> { see_backup(archive: { restorable: { lost: { count: 2 } } }) },
    'rehearsal_error' => -> { see_backup(rehearsal: { error: ERROR }) },
    'rehearsal_overdue' => -> { see_backup(backup: { rehearsing_since: 1 }, rehearsal: { results: {} }) }
  }.freeze

  KEYS = {
    'clear_text' => -> { member(3).synced(seqno: 42, sst_tls: 'lacking') },
    'old_keys_trusted' => -> { member(1).report_keys },
    'client_certificate_refused' => -> { member(3).announce(certificate: { refusal: 'it has another name' }) },
    'client_certificate_expiring' => -> { member(3).announce(certificate: { renew_from: 1, expires: 4_000_000_000 }) },
    'client_certificate_expired' => -> { member(3).announce(certificate: { renew_from: 1, expires: 2 }) }
  }.freeze

  RECORDED = RecordedReports.codes.to_h { |code| [code, -> { replay('healthy').then { replay(code) } }] }.freeze
  CASES = RECORDED.merge(CLUSTER, CLIENTS, DATA, KEYS).freeze

  def self.stage(daemon, code, **parameters)
    StagedCluster.new(daemon, **DECLARATIONS.fetch(code, {}), **parameters)
                 .tap { |cluster| cluster.instance_exec(&CASES.fetch(code)) }
  end
end
