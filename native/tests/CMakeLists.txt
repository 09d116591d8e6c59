# Tests mirror the tree: native/tests/<layer>/. Each layer's folder makes its own binary.
# plans/ is no layer: it tests the module's plans.
foreach(layer base diagnostics syntax format types values yaml zones functions check language_server engine protocol transport datadir unit watch orchestrator agent planctl simulator standby plans bench compat)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${layer}/CMakeLists.txt)
    add_subdirectory(${layer})
  endif()
endforeach()
