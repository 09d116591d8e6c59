# Unity builds. Most of the time for one source goes into the standard library, Boost and GoogleTest, so the sources of a
# target are compiled together, in units of up to 20.
option(PLAN_UNITY "Compile several sources as one unit" ON)

# A source with uncommitted changes is compiled alone, which keeps the next edit quick. A release does not depend on Git.
set(PLAN_EDITED "")
if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
  execute_process(COMMAND git ls-files --modified --others --exclude-standard -- "native/*.cc"
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE PLAN_EDITED ERROR_QUIET)
  string(REPLACE "\n" ";" PLAN_EDITED "${PLAN_EDITED}")
endif()

# plan_apart(SOURCE…): these sources have private names that collide with those of others, and form a unit of their own.
# Call it before the target is declared.
function(plan_apart)
  string(MAKE_C_IDENTIFIER ${ARGV0} unit)
  set_source_files_properties(${ARGN} PROPERTIES UNITY_GROUP ${unit})
endfunction()

# plan_units(TARGET SOURCE…). CMake leaves out a source that has compile options or definitions of its own.
function(plan_units target)
  list(LENGTH ARGN total)
  if(NOT PLAN_UNITY OR total EQUAL 1)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  # GCC takes an included source for a header, in which a class must not use the anonymous namespace.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)

  set(count 0)
  foreach(source ${ARGN})
    get_source_file_property(unit ${source} UNITY_GROUP)
    if(NOT unit)
      math(EXPR unit "1 + ${count} / 20")
      math(EXPR count "${count} + 1")
      set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
    endif()
    get_filename_component(path ${source} ABSOLUTE)
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${path})
    if(path IN_LIST PLAN_EDITED)
      set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endforeach()
endfunction()
