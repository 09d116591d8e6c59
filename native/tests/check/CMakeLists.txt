plan_apart(seed_test.cc)

plan_test(check SOURCES support.cc names_test.cc types_test.cc actions_test.cc operator_test.cc flow_test.cc former_test.cc visibility_test.cc records_test.cc seed_test.cc many_test.cc pages_test.cc signatures_test.cc slips_test.cc habits_test.cc resources_test.cc silent_test.cc
  misspellings_test.cc lost_overrides_test.cc
  DEPENDS check)
if(PLAN_TESTS)
  add_test(NAME check.planctl
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/planctl_check.sh $<TARGET_FILE:planctl> ${CMAKE_SOURCE_DIR})
  set_tests_properties(check.planctl PROPERTIES LABELS check)
endif()
