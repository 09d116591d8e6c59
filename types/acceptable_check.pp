# @summary The code of a check that a site can accept (docs/checks.md)
type Galera::Acceptable_check = Enum[
  'accounts_differ', 'agent_disabled', 'agent_noop', 'agent_runs_off', 'all_proxies_silent', 'all_read_only',
  'appliers', 'arbitrator_detached', 'archive_behind', 'archive_files_lost', 'archive_gap', 'archiver_failed',
  'backup_failed', 'backup_not_verified', 'backup_overdue', 'backup_untested', 'change_pending',
  'client_certificate_expired', 'client_certificate_expiring', 'client_certificate_refused', 'client_port_unreachable',
  'clients_refused', 'clients_unproven', 'cluster_too_small', 'cluster_went_back', 'comparison_due',
  'comparison_failed', 'connections_full', 'disk_full', 'disk_low', 'disk_slow', 'event_on_none', 'event_on_several',
  'expiry_failed', 'gcache_small', 'handover_waits', 'health_port_failing', 'hosts_can_be_blocked', 'kept_copy',
  'keys_unsupported', 'member_behind', 'member_crashes', 'member_desynced', 'member_disabled', 'member_not_balanced',
  'member_withdrawn', 'mixed_releases', 'no_backup', 'no_health_port_available', 'no_member_proven', 'no_watcher',
  'no_writer', 'old_keys_trusted', 'ports', 'primary_keys', 'proxy_fallback', 'proxy_full', 'proxy_silent',
  'proxy_without_writer', 'puppet_key', 'queries_rejected', 'rehearsal_error', 'rehearsal_failed', 'rehearsal_overdue',
  'replica_degraded', 'replica_silent', 'replica_stopped', 'replication_off', 'repository_beside_data', 'repository_caches', 'restore_running', 'rolling_restart', 'room',
  'sequences', 'settings_reverted', 'several_writers', 'sizes', 'standby', 'start_fenced', 'stop_delayed', 'transfers',
  'applier_settings', 'fence_unreadable', 'security_fixes', 'transfer_at_risk', 'two_sites', 'unreplicated_tables',
  'upgrade', 'upgrade_unfinished', 'weak_durability', 'weight', 'writer_full', 'writer_unreachable', 'writes_stalled',
  'zero_state_uuid', 'zones',
]
