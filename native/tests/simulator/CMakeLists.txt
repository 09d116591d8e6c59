plan_test(simulator PARTS 3 SOURCES conformance_test.cc explore_test.cc formation_test.cc operator_test.cc ways_out_test.cc world_test.cc DEPENDS simulator)

# Some tests of the explorer need whole worlds, which only an optimised build explores in time: ./run-tests release.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  find_package(GTest QUIET)
  if(GTest_FOUND)
    plan_executable(test_exploration SOURCES explore_test.cc DEPENDS simulator SYSTEM GTest::gmock GTest::gtest_main)
    target_compile_definitions(test_exploration PRIVATE PLAN_TEST_DATA="native/tests/testdata" PLAN_MODULE_ROOT=".")
  endif()
endif()
