plan_apart(writer_table_test.cc recorded_poll.cc lock_meter_test.cc isolation_meter_test.cc)
plan_apart(health_server_test.cc stall_meter_test.cc long_work_test.cc disk_meter_test.cc duties_test.cc fault_history_test.cc)

# In parts, which wait most of the time.
plan_test(watch PARTS 4
  SOURCES availability_test.cc card_test.cc component_recorder_test.cc database_test.cc disk_space_test.cc
          check_log_test.cc gcache_meter_test.cc replication_meter_test.cc fake_mariadb.cc fake_orchestrator.cc fake_systemd.cc
          health_server_test.cc log_test.cc pacing_test.cc puppet_agent_test.cc server_state_test.cc server_socket_test.cc
          run_conditions_test.cc status_files_test.cc systemd_test.cc teller_test.cc watcher_test.cc client_probe_test.cc stall_meter_test.cc
          long_work_test.cc election_test.cc binlog_filters_test.cc client_sockets_test.cc proxies_test.cc
          start_counter_test.cc account_meter_test.cc keepalive_test.cc disk_meter_test.cc duties_test.cc fault_history_test.cc
          stop_notice_test.cc silence_meter_test.cc fence_witness_test.cc departures_test.cc saved_view_test.cc
          read_lock_meter_test.cc
          port_probe_test.cc isolation_meter_test.cc lock_meter_test.cc recorded_poll.cc writer_table_test.cc
          port_check_test.cc quarantine_test.cc
          galera_links_test.cc table_change_test.cc table_store_test.cc wait_exemption_test.cc
          provider_options_test.cc
          gcache_syncer_test.cc child_call_test.cc
  DEPENDS watch test_https)

plan_test(failover SOURCES failover/episode_test.cc failover/server_timers_test.cc failover/process_state_test.cc DEPENDS watch)

if(PLAN_TESTS)
  plan_executable(watch-recorder SOURCES recorder_main.cc recorded_poll.cc DEPENDS watch)
endif()
