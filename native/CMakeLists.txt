# Layers in the order of their dependencies; each may use those above it.
foreach(layer base diagnostics syntax format types values zones yaml functions check language_server engine trial explore protocol transport datadir durable_gcache unit watch orchestrator agent planctl simulator bench tests fuzz)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${layer}/CMakeLists.txt)
    add_subdirectory(${layer})
  endif()
endforeach()

# A release spends the compiler's time where plans run and messages are read; those layers keep -O3.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  foreach(layer diagnostics syntax check agent orchestrator orchestrator_http orchestrator_sqlite orchestrator_postgres)
    target_compile_options(plan_${layer} PRIVATE -O2)
  endforeach()
  foreach(target planctl galera-watch galera-unit plan_unit plan_datadir plan-orchestrator plan_format plan_language_server plan_yaml plan_watch plan_orchestrator_config plan_orchestrator_daemon)
    target_compile_options(${target} PRIVATE -O1)
  endforeach()
endif()
