plan_apart(state_lock_test.cc)

plan_test(agent
  SOURCES conversation_test.cc demo.cc hanging.cc json_test.cc runner_test.cc session_test.cc state_file_test.cc
          state_lock_test.cc test_orchestrator.cc trace_test.cc
  DEPENDS agent orchestrator test_https)

find_program(Ruby_EXECUTABLE ruby)
if(PLAN_TESTS AND Ruby_EXECUTABLE)
  add_test(NAME agent.binding
           COMMAND ${Ruby_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/binding_test.rb $<TARGET_FILE:plan_engine_ruby>)
  set_tests_properties(agent.binding PROPERTIES LABELS agent)
  if(PLAN_SANITIZE)
    # Ruby itself is not instrumented: the sanitizer's runtime must be there before it, and Ruby's own leaks are not ours.
    if(PLAN_SANITIZE MATCHES "address")
      execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libasan.so
                      OUTPUT_VARIABLE sanitizer OUTPUT_STRIP_TRAILING_WHITESPACE)
    else()
      execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libtsan.so
                      OUTPUT_VARIABLE sanitizer OUTPUT_STRIP_TRAILING_WHITESPACE)
    endif()
    # Ruby gives each thread its own signal stack, and ASan aborts when it tries to unmap that at the thread's end.
    # Ruby 4.0 starts a thread after a fork, and TSan objects to the order in which it takes its own locks.
    set(tsan_options ignore_noninstrumented_modules=1:die_after_fork=0)
    set_tests_properties(agent.binding PROPERTIES
      ENVIRONMENT "LD_PRELOAD=${sanitizer};ASAN_OPTIONS=detect_leaks=0:use_sigaltstack=0;TSAN_OPTIONS=${tsan_options}")
  endif()
endif()
