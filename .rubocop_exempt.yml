# Files that are older than these cops. Do not add a file.
---
Layout/EmptyLinesAfterModuleInclusion:
  Exclude:
    - 'bench/lib/agent_bench/authority.rb'
    - 'lab/lib/lab/benchmarks/bench_scenario.rb'
    - 'lib/puppet_x/galera/cli/conventions.rb'
    - 'spec/classes/supported_systems_spec.rb'
    - 'spec/orchestrator/noop_spec.rb'
Layout/ExtraSpacing:
  Exclude:
    - 'lib/puppet_x/galera/transfer/sealed.rb'
Layout/MultilineMethodCallIndentation:
  Exclude:
    - 'tools/lib/try_plans/puppet.rb'
Layout/SpaceAroundOperators:
  Exclude:
    - 'lib/puppet_x/galera/backup/system_zone.rb'
Lint/AmbiguousRange:
  Exclude:
    - 'bench/lib/archive_bench/generator.rb'
Lint/UselessAssignment:
  Exclude:
    - 'spec/proxy/table/site.rb'
Lint/UselessConstantScoping:
  Exclude:
    - 'bench/lib/orchestrator_bench/run.rb'
Lint/UselessDefaultValueArgument:
  Exclude:
    - 'lib/puppet_x/galera/backup/logs/proof.rb'
Naming/PredicateMethod:
  Exclude:
    - 'lab/lib/lab/clients/workload_client.rb'
    - 'lab/lib/lab/outages/outage_operator.rb'
    - 'lab/lib/lab/scenarios/moving_in.rb'
    - 'lab/lib/lab/scenarios/needrestart.rb'
    - 'lab/lib/lab/scenarios/starts.rb'
    - 'lib/puppet/provider/galera_certificate/mariadb.rb'
    - 'lib/puppet_x/galera/backup/logs/binlog.rb'
    - 'lib/puppet_x/galera/backup/logs/collector.rb'
    - 'lib/puppet_x/galera/backup/retries.rb'
    - 'lib/puppet_x/galera/backup/scheduled_run.rb'
    - 'lib/puppet_x/galera/mariadb/unit.rb'
    - 'lib/puppet_x/galera/member/member_state.rb'
    - 'lib/puppet_x/galera/member/start_progress.rb'
    - 'lib/puppet_x/galera/replica/follower.rb'
    - 'lib/puppet_x/galera/replica/option_files.rb'
    - 'lib/puppet_x/galera/replica/rounds.rb'
    - 'lib/puppet_x/galera/resources/haproxy_config.rb'
    - 'lib/puppet_x/galera/rolling/execs.rb'
    - 'lib/puppet_x/galera/rolling/packages.rb'
    - 'lib/puppet_x/galera/system/child.rb'
    - 'lib/puppet_x/galera/system/command.rb'
    - 'lib/puppet_x/galera/transfer/reload.rb'
    - 'lib/puppet_x/galera/tuning/change.rb'
    - 'lib/puppet_x/plan/agent/traversal.rb'
    - 'spec/failover/fault_play.rb'
    - 'spec/failover/fault_trial.rb'
    - 'spec/sites/dice.rb'
    - 'spec/unit/files/guard_replica_spec.rb'
    - 'spec/unit/galera_unit/gate_spec.rb'
    - 'spec/unit/puppet_x/galera/mariadb/unit_spec.rb'
    - 'tools/lib/crash_sweep/daemon.rb'
    - 'tools/lib/crash_sweep/sweep.rb'
    - 'tools/lib/tiers/cli.rb'
    - 'tools/lib/tiers/runner.rb'
Style/BitwisePredicate:
  Exclude:
    - 'lib/puppet_x/galera/mariadb/option_files.rb'
Style/ComparableClamp:
  Exclude:
    - 'lib/puppet_x/galera/backup/logs/collector.rb'
    - 'lib/puppet_x/galera/backup/logs/proof.rb'
Style/EmptyClassDefinition:
  Exclude:
    - 'bench/lib/agent_bench.rb'
    - 'bench/lib/orchestrator_bench.rb'
    - 'tools/lib/scratch_postgres.rb'
Style/EmptyStringInsideInterpolation:
  Exclude:
    - 'lib/puppet_x/plan/agent/outcome.rb'
    - 'native/tests/compat/oracle.rb'
Style/FileEmpty:
  Exclude:
    - 'lib/puppet_x/galera/backup/sites/start_check.rb'
Style/FileNull:
  Exclude:
    - 'bench/lib/agent_bench/orchestrator.rb'
    - 'lab/lib/lab/scenarios/alerts.rb'
    - 'lab/lib/lab/scenarios/fail_open.rb'
    - 'lab/lib/lab/scenarios/upgrades.rb'
    - 'spec/power_cut/durable_writes_check.rb'
    - 'spec/unit/puppet_x/plan/agent/takeover_spec.rb'
Style/FileOpen:
  Exclude:
    - 'lib/puppet_x/galera/emergency/member.rb'
    - 'lib/puppet_x/galera/system/durable.rb'
    - 'lib/puppet_x/galera/system/pipeline.rb'
    - 'spec/backup/server_check.rb'
    - 'spec/failover/long_wire.rb'
Style/HashEachMethods:
  Exclude:
    - 'lab/lib/lab/scenarios/rolling_table.rb'
    - 'lib/puppet_x/galera/restore/events.rb'
Style/HashSlice:
  Exclude:
    - 'lab/lib/lab/benchmarks/timeline_picture.rb'
    - 'lib/puppet_x/galera/mariadb/server_command.rb'
    - 'native/tests/compat/expressions.rb'
    - 'spec/orchestrator/alerts_spec.rb'
    - 'spec/unit/plans/user_settings_spec.rb'
Style/KeywordArgumentsMerging:
  Exclude:
    - 'lib/puppet_x/galera/backup/logs/segment.rb'
    - 'spec/support/site_chain.rb'
Style/MapCompactWithConditionalBlock:
  Exclude:
    - 'lib/puppet_x/galera/backup/contents.rb'
Style/MapIntoArray:
  Exclude:
    - 'lab/lib/lab/machines/slow_disk.rb'
    - 'spec/sites/survey.rb'
Style/MapJoin:
  Exclude:
    - 'spec/unit/puppet/sst_spec.rb'
Style/OneClassPerFile:
  Exclude:
    - 'bench/workloads/pool/ruby_clients.rb'
    - 'native/tests/agent/binding_test.rb'
Style/RedundantArrayFlatten:
  Exclude:
    - 'lib/puppet_x/galera/restore/root_login.rb'
Style/RedundantCondition:
  Exclude:
    - 'lib/puppet/type/event.rb'
Style/RedundantDoubleSplatHashBraces:
  Exclude:
    - 'spec/support/site_chain.rb'
Style/RedundantFormat:
  Exclude:
    - 'bench/lib/agent_bench/table.rb'
    - 'lab/lib/lab/scenarios/rolling_table.rb'
    - 'spec/unit/puppet_x/galera/tuning/server_settings_spec.rb'
Style/RedundantHeredocDelimiterQuotes:
  Exclude:
    - 'lab/lib/lab/scenarios/database_resources.rb'
    - 'lab/lib/lab/scenarios/purges.rb'
    - 'lab/lib/lab/scenarios/released.rb'
    - 'lab/lib/lab/scenarios/rolling.rb'
    - 'lab/lib/lab/scenarios/users_dumps.rb'
    - 'lab/spec/earlier_release_spec.rb'
    - 'lab/spec/module_repository_spec.rb'
    - 'spec/orchestrator/printable_spec.rb'
    - 'spec/support/fake_mariadbd.rb'
Style/RedundantParentheses:
  Exclude:
    - 'spec/connectors/usual_clients_check.rb'
Style/ReturnNilInPredicateMethodDefinition:
  Exclude:
    - 'lib/puppet_x/galera/mariadb/server.rb'
Style/SafeNavigation:
  Exclude:
    - 'lab/spec/cluster_table_spec.rb'
Style/SuperArguments:
  Exclude:
    - 'lib/puppet_x/galera/replica/relay_log.rb'
Style/SymbolProc:
  Exclude:
    - 'spec/integration/takeover_spec.rb'
