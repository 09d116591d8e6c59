plan_apart(service/reports.cc service/watch.cc)
plan_apart(http/server.cc http/routes.cc)
plan_apart(http/stream.cc)
plan_apart(store/postgres/libpq.cc)

# The service alone (no socket, no file) is what the simulator links with.
plan_layer(orchestrator_store
  SOURCES store/files.cc store/memory.cc
  DEPENDS base)

# Linked statically: the daemon brings the SQLite it was tested with.
find_library(SQLITE_STATIC libsqlite3.a REQUIRED)
plan_layer(orchestrator_sqlite
  SOURCES store/contents.cc store/draft.cc store/placeholder.cc store/schema.cc store/sqlite.cc store/sqlite_copy.cc
  DEPENDS orchestrator_store
  SYSTEM ${SQLITE_STATIC} m dl pthread)

# Only the header: the library is loaded at run time, where it is needed.
find_path(LIBPQ_INCLUDE_DIR libpq-fe.h PATHS /usr/include/postgresql PATH_SUFFIXES postgresql NO_CMAKE_FIND_ROOT_PATH REQUIRED)
plan_layer(orchestrator_postgres
  SOURCES store/postgres/connection.cc store/postgres/database.cc store/postgres/libpq.cc store/postgres/parameters.cc
          store/postgres/rows.cc store/postgres/schema.cc store/postgres/servers.cc store/postgres/store.cc
          standby/campaign.cc standby/declaration_set.cc standby/election.cc standby/switchover.cc
  DEPENDS orchestrator orchestrator_sqlite)
# GCC 12 mixes up the alternatives of a Result that holds a unique_ptr, when it inlines its destructor.
target_compile_options(plan_orchestrator_postgres PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-free-nonheap-object>)
target_include_directories(plan_orchestrator_postgres SYSTEM PRIVATE ${LIBPQ_INCLUDE_DIR})

plan_layer(orchestrator
  SOURCES checks.cc first_step.cc conversation.cc declaration.cc memory_loss.cc process.cc programs.cc timeline.cc
          service/commit.cc service/configure.cc service/dead_letters.cc service/describe.cc service/describe_net.cc
          service/events.cc service/forks.cc service/operator.cc service/reports.cc service/service.cc service/watch.cc
  DEPENDS orchestrator_store protocol check engine diagnostics values base
  SYSTEM plan_boost)

find_package(OpenSSL REQUIRED)
plan_layer(orchestrator_access
  SOURCES access/account.cc access/peer.cc access/rules.cc access/signed_admissions.cc
  DEPENDS orchestrator types certificates
  SYSTEM OpenSSL::SSL OpenSSL::Crypto)

if(PLAN_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # a check that clang 14 cannot compile into coroutines; behind the option that turns it on
  set_source_files_properties(http/calls.cc http/connection.cc http/server.cc http/stream.cc http/turns.cc
    PROPERTIES COMPILE_OPTIONS -fno-sanitize=function)
endif()
file(GLOB page CONFIGURE_DEPENDS page/*.html page/*.css page/*.js page/*.svg)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/page_files.cc
  COMMAND ${CMAKE_COMMAND} -DPAGES=${CMAKE_CURRENT_SOURCE_DIR}/page/*.* -DHEADER=orchestrator/http/page_files.h
          -DNAMESPACE=plan::orchestrator::http -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/page_files.cc
          -P ${CMAKE_SOURCE_DIR}/cmake/EmbedPages.cmake
  DEPENDS ${page} ${CMAKE_SOURCE_DIR}/cmake/EmbedPages.cmake
  VERBATIM)
plan_layer(orchestrator_http
  SOURCES http/calls.cc http/connection.cc http/control_client.cc http/error_status.cc http/listener.cc http/metrics.cc http/page.cc http/passed_sockets.cc
          http/request_reader.cc http/response_text.cc http/routes.cc http/server.cc http/status.cc http/stream.cc http/target.cc http/tls.cc
          http/cross_site.cc http/expiry.cc http/roles.cc http/turns.cc ${CMAKE_CURRENT_BINARY_DIR}/page_files.cc
  DEPENDS orchestrator_access certificates
  SYSTEM OpenSSL::SSL OpenSSL::Crypto plan_boost)

plan_layer(orchestrator_config
  SOURCES config.cc declarations.cc
  DEPENDS orchestrator_http yaml)

find_library(SYSTEMD systemd REQUIRED)   # the shared one: the daemon is for hosts that systemd runs
plan_layer(orchestrator_daemon
  SOURCES commands/backup.cc commands/common.cc commands/move_store.cc daemon.cc log_sink.cc notify.cc
          tenure/tenure.cc tenure/postgres.cc tenure/sqlite.cc witness.cc
  DEPENDS orchestrator_config orchestrator_postgres zones
  SYSTEM ${SYSTEMD})

plan_program(plan-orchestrator
  SOURCES main.cc
  DEPENDS orchestrator_daemon
  SYSTEM plan_cli11)

foreach(target plan_orchestrator_http plan_orchestrator_daemon plan-orchestrator)
  target_compile_definitions(${target} PRIVATE PLAN_VERSION="${PROJECT_VERSION}")
endforeach()
