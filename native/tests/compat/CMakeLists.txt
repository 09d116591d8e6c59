# The reference is Debian 12's Puppet 7 with its Ruby 3.1. Later ones answer differently, for example when they print a
# hash, and Ruby 4.0.6 crashes after a shift that exhausts the memory.
find_program(PLAN_REFERENCE_RUBY ruby PATHS /usr/bin NO_DEFAULT_PATH)
if(PLAN_TESTS AND PLAN_REFERENCE_RUBY)
  add_test(NAME compat.expressions
           COMMAND ${PLAN_REFERENCE_RUBY} ${CMAKE_CURRENT_SOURCE_DIR}/compat_test.rb $<TARGET_FILE:planctl>)
  set_tests_properties(compat.expressions PROPERTIES LABELS compat TIMEOUT 600)
endif()
