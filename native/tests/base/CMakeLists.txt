plan_test(base SOURCES files_test.cc DEPENDS base)
if(PLAN_TESTS)
  target_link_options(test_base PRIVATE LINKER:--wrap=fsync,--wrap=write)
endif()
