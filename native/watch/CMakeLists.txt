plan_apart(system/log.cc runs/pacing.cc)
plan_apart(sql/client_probe.cc sql/prober.cc sql/scheduled_events.cc sql/account_meter.cc)
plan_apart(sql/lock_survey.cc)
plan_apart(tables/samples.cc tables/table_change.cc tables/table_files.cc tables/table_store.cc sql/schema_survey.cc sql/table_queries.cc sql/table_survey.cc)
plan_apart(writer/stop_notice.cc sql/read_probe.cc)
plan_apart(meters/work_meter.cc duties/availability.cc duties/conditions.cc duties/duties.cc)
plan_apart(writer/elector.cc writer/writer_table.cc writer/election.cc writer/proxies.cc writer/writer_sessions.cc writer/writer_term.cc)
plan_apart(failover/episode.cc failover/failover.cc failover/server_timers.cc failover/statement.cc)

# MariaDB's own client library, unpacked from Debian's package (tools/fetch-libmariadb). It wants the OpenSSL that the rest
# has, and zlib.
find_library(MARIADB_STATIC libmariadb.a PATHS ${PLAN_DEPS}/libmariadb/lib NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH)
if(NOT MARIADB_STATIC)
  message(FATAL_ERROR "galera-watch needs MariaDB's client library. Run tools/fetch-libmariadb, which needs no root, and then cmake again.")
endif()
find_library(ZLIB_STATIC libz.a REQUIRED)
find_library(SYSTEMD systemd REQUIRED)
find_package(OpenSSL REQUIRED)

plan_layer(watch
  SOURCES system/disk_space.cc system/galera_links.cc system/ip_address.cc system/keepalive.cc
          system/log.cc system/port_probe.cc system/server_socket.cc system/sync_probe.cc system/systemd.cc system/vital_signs.cc
          system/process_state.cc system/transfer_port.cc system/child_call.cc
          member/card.cc member/components.cc member/seen.cc member/server_state.cc member/status_files.cc
          meters/disk_meter.cc meters/gcache_meter.cc meters/long_work.cc meters/replication_meter.cc
          meters/isolation_meter.cc meters/lock_meter.cc meters/symptom_meter.cc
          meters/silence_meter.cc meters/stall_meter.cc meters/work_meter.cc meters/work_monitor.cc
          tables/samples.cc tables/table_change.cc tables/table_files.cc tables/table_store.cc
          sql/account_meter.cc sql/accounts.cc sql/client_probe.cc sql/database.cc sql/prober.cc sql/scheduled_events.cc
          sql/lock_survey.cc sql/read_probe.cc sql/schema_survey.cc sql/session.cc sql/table_queries.cc sql/table_survey.cc
          sql/provider_options.cc
          recovery/component_recorder.cc recovery/departures.cc recovery/saved_view.cc
          recovery/read_lock_meter.cc
          recovery/gcache_syncer.cc
          duties/availability.cc duties/conditions.cc duties/duties.cc duties/fault_history.cc duties/trouble.cc
          health/check_log.cc health/fence_witness.cc health/health_server.cc health/port_check.cc
          writer/binlog_filters.cc writer/client_sockets.cc writer/election.cc writer/elector.cc writer/lock_plugin.cc
          writer/proxies.cc writer/stop_notice.cc writer/writer_sessions.cc writer/writer_table.cc writer/writer_term.cc
          writer/wait_exemption.cc
          quarantine/disk_guard.cc quarantine/peer_disk.cc quarantine/quarantine.cc
          failover/episode.cc failover/failover.cc failover/server_timers.cc failover/statement.cc
          runs/pacing.cc runs/puppet_agent.cc runs/run_conditions.cc
          board.cc call.cc observer.cc service.cc teller.cc watcher.cc
  DEPENDS protocol transport datadir base
  SYSTEM ${MARIADB_STATIC} ${ZLIB_STATIC} ${SYSTEMD} OpenSSL::SSL OpenSSL::Crypto Threads::Threads dl m plan_boost)
target_include_directories(plan_watch SYSTEM PRIVATE ${PLAN_DEPS}/libmariadb/include)

plan_program(galera-watch SOURCES main.cc DEPENDS watch SYSTEM plan_cli11)
target_compile_definitions(galera-watch PRIVATE PLAN_VERSION="${PROJECT_VERSION}")
# Each agent run computes the program's checksum, so it is kept small. libstdc++ comes first: the linker would otherwise take
# functions of std::string from the first archive that has a copy of them, with all that this object needs, which is the engine.
target_link_options(galera-watch PRIVATE -Wl,--gc-sections -l:libstdc++.a)
