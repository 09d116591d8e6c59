plan_layer(unit
  SOURCES donors.cc environment.cc explain.cc failed_transfers.cc fit.cc local_tables.cc memory.cc process.cc recovery.cc
          repairs.cc running_server.cc self_signed.cc server_settings.cc start.cc start_arguments.cc start_facts.cc start_rule.cc transfer_log.cc
  DEPENDS datadir)

plan_program(galera-unit SOURCES main.cc DEPENDS unit)
# Each agent run computes the program's checksum, so it is kept small.
target_link_options(galera-unit PRIVATE -Wl,--gc-sections)
