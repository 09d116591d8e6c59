plan_apart(log.cc pacing.cc)
plan_apart(client_probe.cc prober.cc scheduled_events.cc account_meter.cc)
plan_apart(writer/stop_notice.cc)
plan_apart(work_meter.cc duties/availability.cc duties/conditions.cc duties/duties.cc)
plan_apart(writer/elector.cc writer/writer_table.cc writer/election.cc writer/proxies.cc writer/writer_sessions.cc writer/writer_term.cc)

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
  SOURCES board.cc call.cc card.cc check_log.cc component_recorder.cc components.cc database.cc
          disk_space.cc gcache_meter.cc health_server.cc log.cc observer.cc pacing.cc puppet_agent.cc replication_meter.cc
          run_conditions.cc seen.cc server_socket.cc server_state.cc service.cc status_files.cc systemd.cc teller.cc watcher.cc
          client_probe.cc accounts.cc prober.cc scheduled_events.cc session.cc stall_meter.cc account_meter.cc
          long_work.cc work_meter.cc work_monitor.cc writer/election.cc writer/elector.cc writer/writer_table.cc
          writer/binlog_filters.cc writer/client_sockets.cc ip_address.cc writer/lock_plugin.cc writer/proxies.cc writer/writer_sessions.cc writer/writer_term.cc
          writer/stop_notice.cc keepalive.cc disk_meter.cc fault_history.cc duties/availability.cc duties/conditions.cc duties/duties.cc
          fence_witness.cc silence_meter.cc vital_signs.cc gcache_file.cc departures.cc saved_view.cc
  DEPENDS protocol transport base
  SYSTEM ${MARIADB_STATIC} ${ZLIB_STATIC} ${SYSTEMD} OpenSSL::SSL OpenSSL::Crypto Threads::Threads dl m plan_boost)
target_include_directories(plan_watch SYSTEM PRIVATE ${PLAN_DEPS}/libmariadb/include)

plan_program(galera-watch SOURCES main.cc DEPENDS watch)
target_compile_definitions(galera-watch PRIVATE PLAN_VERSION="${PROJECT_VERSION}")
# Each agent run computes the program's checksum, so it is kept small. libstdc++ comes first: the linker would otherwise take
# functions of std::string from the first archive that has a copy of them, with all that this object needs, which is the engine.
target_link_options(galera-watch PRIVATE -Wl,--gc-sections -l:libstdc++.a)
