plan_test(standby SOURCES split_brain_test.cc DEPENDS simulator)

# The members of tools/test-standby.
find_package(OpenSSL REQUIRED)
plan_executable(plan-standby-members
  SOURCES members.cc https_link.cc ../orchestrator/sign_admission.cc
  DEPENDS simulator transport orchestrator_access
  SYSTEM OpenSSL::Crypto)

if(PLAN_TESTS)
  add_dependencies(unit_tests plan-standby-members)
  # The rest takes minutes: tools/test-standby.
  add_test(NAME standby.daemons COMMAND ${CMAKE_SOURCE_DIR}/tools/test-standby --tag quick)
  set_tests_properties(standby.daemons PROPERTIES LABELS standby
    ENVIRONMENT PLAN_PROGRAMS=$<TARGET_FILE_DIR:plan-orchestrator>)
endif()
