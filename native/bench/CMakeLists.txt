# What bench/orchestrator measures with: the clients of a real daemon.
find_package(OpenSSL REQUIRED)
plan_executable(plan-load
  SOURCES load/main.cc load/certificates.cc load/clients.cc load/daemon.cc load/growth.cc load/ledger.cc load/process.cc
          load/restarts.cc load/soak.cc load/soak_desk.cc load/soak_member.cc ../tests/orchestrator/desk.cc
          ../tests/orchestrator/sign_admission.cc ../tests/transport/certificates.cc
  DEPENDS orchestrator_http agent protocol engine base
  SYSTEM OpenSSL::SSL OpenSSL::Crypto)
target_link_libraries(plan-load PRIVATE plan_cli11)
add_dependencies(plan-load plan-orchestrator)

# The service on its store without a socket.
plan_executable(plan-durable
  SOURCES durable/main.cc ../tests/orchestrator/desk.cc
  DEPENDS orchestrator orchestrator_postgres protocol engine base)
target_compile_options(plan-durable PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-free-nonheap-object>)   # see native/orchestrator

find_package(benchmark QUIET)
if(NOT benchmark_FOUND)
  message(STATUS "plan-bench is left out: Google Benchmark (libbenchmark-dev) is not installed")
  return()
endif()
plan_executable(plan-bench
  SOURCES main.cc fixture.cc ping_pong.cc keyed_join.cc smart_house.cc expressions.cc processes.cc
  DEPENDS base diagnostics syntax types values functions engine
  SYSTEM benchmark::benchmark)
target_compile_definitions(plan-bench PRIVATE 
  PLAN_BENCH_PLANS="${CMAKE_CURRENT_SOURCE_DIR}/plans" PLAN_BENCH_WORKLOADS="${CMAKE_SOURCE_DIR}/bench/workloads")
if(PLAN_TESTS)
  add_test(NAME bench.every_workload COMMAND plan-bench --tiny --benchmark_min_time=0.001)
  set_tests_properties(bench.every_workload PROPERTIES LABELS bench FAIL_REGULAR_EXPRESSION "ERROR OCCURRED")
endif()
