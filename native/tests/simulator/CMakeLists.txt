plan_apart(formation_test.cc)

plan_test(simulator SEARCH
  SLOW Formation.Without* Formation.S1* Formation.OfFive WaysOut.* Exploration.ACluster* Exploration.AnExcluded* Exploration.S3* Mutants.Are*
  SOURCES conformance_test.cc explore_test.cc formation_test.cc operator_test.cc ways_out_test.cc world_test.cc
  DEPENDS simulator)

# A few seeds of the slow tests, so that every build sees the agent and the orchestrator crash and recover.
if(PLAN_TESTS)
  add_dependencies(unit_tests plan-simulator)
  function(simulator_sample name)
    add_test(NAME simulator.${name} COMMAND plan-simulator --seeds 3 ${ARGN} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(simulator.${name} PROPERTIES LABELS simulator)
  endfunction()
  set_tests_properties(simulator.1 PROPERTIES COST 100)   # the longest starts first
  simulator_sample(outages --outages 2 --again 3)
  simulator_sample(set_back --set-back --again 3)
  simulator_sample(ways_out --ways-out)
endif()

# Whole worlds, which only an optimised build explores in time.
if(PLAN_TESTS AND CMAKE_BUILD_TYPE STREQUAL "Release")
  function(plan_optimised_test name)
    add_test(NAME optimised.${name} COMMAND ${ARGN} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(optimised.${name} PROPERTIES LABELS slow)
  endfunction()
  plan_gtest_executable(test_exploration SOURCES explore_test.cc DEPENDS simulator)

  set(small_world plan-simulator --explore --formed 1 --runs 1 --surprises 0)
  plan_optimised_test(outage ${small_world} --outages 1 --exclusions 1 --losses 1 --disks 1 --pauses 1 --rows 0)
  set_tests_properties(optimised.outage PROPERTIES LABELS simulator)   # for every change
  plan_optimised_test(maintenance ${small_world} --maintenances 1 --outages 1 --rows 0)
  plan_optimised_test(votes ${small_world} --votes 1 --outages 1 --rows 0)
  plan_optimised_test(planned_stop ${small_world} --stops 1 --outages 0)
  plan_optimised_test(fence ${small_world} --fences 1 --outages 1)
  set(absence plan-simulator --explore --members 3 --runs 1 --surprises 0 --absences 1 --outages 0 --rows 0)
  foreach(start RANGE 4 21)
    plan_optimised_test(absence_from_start_${start} ${absence} --formed ${start})
  endforeach()
  plan_optimised_test(absence_with_own_rows ${absence} --formed 14 --rows 1)
  plan_optimised_test(restore plan-simulator --explore --formed 1 --runs 3 --surprises 0 --swaps 1 --outages 0 --rows 0)
  plan_optimised_test(emergency plan-simulator --explore --formed 3 --runs 1 --surprises 0 --outages 0 --rows 0 --lines 1 --emergencies 1)
  plan_optimised_test(mutants plan-simulator --explore --mutants native/simulator/mutants.yaml --states 40000)
  set_tests_properties(optimised.mutants PROPERTIES LABELS full)   # tests the simulator, not the plans

  # The two cases that all other builds leave out. A missing or renamed one is a failure here.
  plan_optimised_test(reduction test_exploration --gtest_filter=Exploration.FindsInOneOrder*)
  set_tests_properties(optimised.reduction PROPERTIES
    PASS_REGULAR_EXPRESSION "  PASSED  . 2 tests" FAIL_REGULAR_EXPRESSION "  FAILED  ")
endif()
