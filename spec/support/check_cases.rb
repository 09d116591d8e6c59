# frozen_string_literal: true

require_relative 'staged_cluster'

# For each critical and warning code, the reports that cause it. Each block runs in a StagedCluster.
module CheckCases
  ALL = StagedCluster::ALL
  DOWN = { server: 'failed', sql: 'none' }.freeze
  SLOW = { client: 'unknown', client_cause: 'slow', client_reason: 'timed out' }.freeze
  ERROR = { text: 'no room', time: 4_000_000_000 }.freeze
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
    'keys_unsupported' => { own_keys: true },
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
    'members_missing' => -> { see(ALL) },
    'members_apart' => -> { see(3, cluster_size: 1) },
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
    'member_down' => -> { see(3, **DOWN) },
    'member_stopped_by_hand' => -> { see(3, server: 'stopped') },
    'member_needs_agent' => -> { see(3, agent: 'disabled', **DOWN) },
    'start_failing' => -> { see(3, server: 'starting', failed_starts: 3) },
    'transfer_failing' => -> { see(3, server: 'starting', failed_starts: 2, failed_transfers: 2) },
    'work_stalled' => -> { see(3, server: 'starting', work: { server: { task: 'recovery', idle_seconds: 200 } }) },
    'agent_disabled' => -> { see(ALL, agent: 'disabled') },
    'agent_noop' => -> { see(3, noop: true) },
    'settings_reverted' => -> { member(3).announce(reverted: { digests: [], reason: 'a typo' }) },
    'stop_delayed' => -> { member(3).announce(delayed: true).then { see([1, 2], read_only: true) } },
    'upgrade_unfinished' => -> { member(3).synced(seqno: 42, release: '11.8.1', needs_upgrade: true) }
  }.freeze

  CLIENTS = {
    'no_member_proven' => -> { see(ALL, **SLOW) },
    'all_read_only' => -> { see(ALL, read_only: true) },
    'flow_control' => -> { see(ALL, gauges: { paused_percent: 100 }) },
    'writes_stalled' => -> { see(3, writes_stalled: true) },
    'disk_full' => -> { see(3, full_disk: '/var/lib/mysql') },
    'clients_refused' => -> { see(3, client: 'refused', client_reason: 'closed') },
    'queries_rejected' => -> { see(3, rejects_queries: true) },
    'connections_full' => -> { see(3, connections_full: true) },
    'member_behind' => -> { see(3, gauges: { lag_seconds: 90 }) },
    'member_desynced' => -> { see(3, local_state: 'Donor/Desynced', gauges: { lag_seconds: 90 }) },
    'clients_unproven' => -> { see(ALL, **SLOW, client_cause: 'privileges') },
    'watcher_denied' => -> { see(3, sql: 'denied', cluster_status: nil) },
    'no_watcher' => -> { see(ALL, client: nil) },
    'no_writer' => -> { see(ALL, writer: 'ineligible', writer_checked: true) },
    'no_health_port_available' => -> { see(ALL, health_port: 'draining') },
    'proxy_without_writer' => -> { see_proxies({ a: 'no_writer' }) },
    'all_proxies_silent' => -> { see_proxies({ a: 'silent' }) },
    'proxy_silent' => -> { see_proxies({ a: 'silent', b: 'writer' }) },
    'proxy_fallback' => -> { see_proxies({ a: 'fallback' }) },
    'client_port_unreachable' => -> { see_proxies({ a: 'writer' }, reaches: false) },
    'several_writers' => -> { see(ALL, writer: 'writer', writer_checked: true) },
    'writer_unreachable' => -> { see(ALL, writer: 'candidate', writer_checked: true, writer_unreachable: true) },
    'health_port_failing' => -> { see(3, health_port: 'closed') },
    'member_disabled' => -> { see(ALL, health_port: 'available').then { see(3, health_port: 'disabled') } },
    'hosts_can_be_blocked' => -> { see(3, details: { settings: { max_connect_errors: '100' } }) }
  }.freeze

  DATA = {
    'two_primaries' => lambda {
      [[1, 2], [3]].each { |side| see(side, details: { components: CheckCases.component(*side) }) }
    },
    'own_rows' => -> { member(3).synced(seqno: 42, has_own_rows: true) },
    'replication_off' => -> { see(3, details: { settings: { wsrep_on: 'OFF' } }) },
    'comparison_failed' => -> { see(3, work: { findings: { tables: [{ text: 'differs' }] } }) },
    'accounts_lost' => -> { see(3, accounts_lost: true) },
    'accounts_differ' => -> { ALL.each { |one| see(one, gauges: { sums_from: 1, sums_to: 2, sum_of_db: one.to_s }) } },
    'replica_stopped' => -> { see(3, work: { 'replica-stopped' => {} }) },
    'zero_state_uuid' => -> { see(ALL, zero_uuid: true) },
    'cluster_went_back' => lambda {
      earlier = CheckCases.component(*ALL, since: 2, from: 5, to: 5)
      ALL.each { |number| member(number).synced(seqno: 5, components: earlier, invocation: 'new') }
    },
    'unreplicated_tables' => -> { see(3, work: { findings: { tables: [{ text: 'differs', replicated: false }] } }) },
    'event_on_several' => -> { see(ALL, details: { events: { 'e' => 'runs' } }) },
    'event_on_none' => -> { see(ALL, details: { events: { 'e' => 'replica' } }) },
    'backup_overdue' => -> { see_backup(backup: { max_age: 60 }) },
    'rehearsal_failed' => lambda {
      see_backup(rehearsal: { results: { last: BackupFiles.result(Time.now.to_i, problem: 'differs') } })
    },
    'backup_failed' => -> { see_backup(backup: { error: ERROR }) },
    'backup_not_verified' => -> { see_backup(backup: { repository: { newest: BackupFiles.stored(Time.now.to_i) } }) },
    'expiry_failed' => -> { see_backup(backup: { remark: { code: 'expiry_failed', text: 'denied', next: 'allow' } }) },
    'archiver_failed' => -> { see_backup(archive: { error: ERROR }) },
    'archive_behind' => -> { see_backup(archive: { archived: { time: Time.now.to_i - 900 } }) },
    'archive_gap' => -> { see_backup(archive: { restorable: { gap: {} } }) },
    'archive_files_lost' => -> { see_backup(archive: { restorable: { lost: { count: 2 } } }) },
    'rehearsal_error' => -> { see_backup(rehearsal: { error: ERROR }) },
    'rehearsal_overdue' => -> { see_backup(backup: { rehearsing_since: 1 }, rehearsal: { results: {} }) }
  }.freeze

  KEYS = {
    'old_keys_trusted' => -> { member(1).report_keys },
    'keys_unsupported' => -> { member(3).join(supports_keys: false).then { member(3).report_state } },
    'client_certificate_refused' => -> { member(3).announce(certificate: { refusal: 'it has another name' }) },
    'client_certificate_expiring' => -> { member(3).announce(certificate: { renew_from: 1, expires: 4_000_000_000 }) },
    'client_certificate_expired' => -> { member(3).announce(certificate: { renew_from: 1, expires: 2 }) }
  }.freeze

  CASES = CLUSTER.merge(CLIENTS, DATA, KEYS).freeze

  def self.stage(daemon, code, **parameters)
    StagedCluster.new(daemon, **DECLARATIONS.fetch(code, {}), **parameters)
                 .tap { |cluster| cluster.instance_exec(&CASES.fetch(code)) }
  end
end
