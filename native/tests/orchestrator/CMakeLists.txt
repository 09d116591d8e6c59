plan_apart(tls_test.cc)
plan_apart(migration_test.cc)

plan_test(orchestrator_store PARTS 2
  SOURCES migration_test.cc postgres_server.cc postgres_test.cc store_contract_test.cc sqlite_test.cc
  DEPENDS orchestrator_postgres)

plan_test(orchestrator
  SOURCES admission_test.cc conversation_test.cc desk.cc forks_test.cc operator_test.cc programs_test.cc service_test.cc timeline_test.cc watch_test.cc
  DEPENDS orchestrator)

plan_test(orchestrator_access
  SOURCES peer_test.cc rules_test.cc sign_admission.cc signed_admissions_test.cc ../transport/certificates.cc
  DEPENDS orchestrator_http)

plan_test(orchestrator_daemon PARTS 3
  SOURCES access_test.cc config_test.cc daemon_test.cc hostile_http_test.cc http_test.cc log_sink_test.cc routes_test.cc
          tls_test.cc turns_test.cc desk.cc https_client.cc raw_client.cc sign_admission.cc ../transport/certificates.cc
  DEPENDS orchestrator_daemon)
if(PLAN_TESTS)
  find_package(CURL REQUIRED)
  target_link_libraries(test_orchestrator_daemon PRIVATE CURL::libcurl)
  add_dependencies(test_orchestrator_daemon plan-orchestrator)
  target_compile_definitions(test_orchestrator_daemon PRIVATE PLAN_ORCHESTRATOR="$<TARGET_FILE:plan-orchestrator>")
  # The whole of it takes minutes: tools/crash-sweep.
  add_test(NAME orchestrator_daemon.crash_sweep
    COMMAND ${CMAKE_SOURCE_DIR}/tools/crash-sweep --daemon $<TARGET_FILE:plan-orchestrator> --every 90 --offset 45)
  set_tests_properties(orchestrator_daemon.crash_sweep PROPERTIES LABELS orchestrator_daemon)
endif()
