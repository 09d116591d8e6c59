# How every target of native/ is made: plan_layer(NAME SOURCES … DEPENDS …), plan_executable, plan_test.
# A layer links with the layers it names and no others; the linker (-Wl,--no-undefined on shared objects, static
# archives resolved per test binary) thus shows a dependency that points the wrong way.

include(PlanUnits)

add_library(plan_options INTERFACE)
target_compile_options(plan_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough
  -Wswitch-enum -Werror)
# GCC 12 sees overlapping copies in std::string's own operator+ when it inlines (its bug 105651).
target_compile_options(plan_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>)
target_include_directories(plan_options INTERFACE ${CMAKE_SOURCE_DIR}/native)
if(PLAN_SANITIZE)
  # -Og and lines only (-g1, in the presets): half of the compile time of -O1 -g, and reports are as good.
  target_compile_options(plan_options INTERFACE -fsanitize=${PLAN_SANITIZE} -fno-omit-frame-pointer -Og)
  if(PLAN_SANITIZE MATCHES "undefined")
    target_compile_options(plan_options INTERFACE -fno-sanitize-recover=all)
  endif()
  if(PLAN_SANITIZE MATCHES "thread")
    # ThreadSanitizer knows no fences. Asio's locks order what its threads share without them.
    target_compile_definitions(plan_options INTERFACE BOOST_ASIO_DISABLE_FENCED_BLOCK)
  endif()
  target_link_options(plan_options INTERFACE -fsanitize=${PLAN_SANITIZE})
endif()
if(PLAN_FUZZ)
  target_compile_options(plan_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(PLAN_COVERAGE)
  target_compile_options(plan_options INTERFACE -fprofile-instr-generate -fcoverage-mapping)
  target_link_options(plan_options INTERFACE -fprofile-instr-generate)
endif()
find_program(MOLD_PROGRAM mold)
if(MOLD_PROGRAM)
  target_link_options(plan_options INTERFACE -fuse-ld=mold)
endif()

# What is shipped brings its own libstdc++ and OpenSSL, and runs with any glibc from that of PLAN_GLIBC on.
set(PLAN_GLIBC "" CACHE PATH "What to link with in place of this machine's glibc (tools/glibc-stubs)")
add_library(plan_shipped INTERFACE)
target_link_options(plan_shipped INTERFACE -static-libstdc++)
if(PLAN_GLIBC)
  target_sources(plan_shipped INTERFACE ${CMAKE_SOURCE_DIR}/native/glibc/missing.cc)
  # Threads and dlopen() are in libraries of their own up to glibc 2.33; later ones have these, too, without content.
  target_link_options(plan_shipped INTERFACE -L${PLAN_GLIBC}
    LINKER:--push-state,--no-as-needed,-l:libpthread.so.0,-l:libdl.so.2,--pop-state)
endif()

# Debian 13's OpenSSL needs zstd. FindOpenSSL asks for it by this name, which would otherwise be the shared library.
find_library(ZSTD_STATIC libzstd.a)
if(ZSTD_STATIC)
  add_library(zstd STATIC IMPORTED GLOBAL)
  set_target_properties(zstd PROPERTIES IMPORTED_LOCATION ${ZSTD_STATIC})
endif()

# plan_program(NAME SOURCES … DEPENDS …): an executable that is shipped
function(plan_program name)
  plan_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE plan_shipped)
  if(PLAN_GLIBC)
    target_sources(${name} PRIVATE ${CMAKE_SOURCE_DIR}/native/glibc/start.cc)
    target_link_options(${name} PRIVATE LINKER:--wrap=__libc_start_main)
  endif()
endfunction()

find_package(Threads REQUIRED)

# Boost is used through its headers, which are not ours to mend: no warnings from them.
find_package(Boost 1.81 REQUIRED)
add_library(plan_boost INTERFACE)
target_include_directories(plan_boost SYSTEM INTERFACE ${Boost_INCLUDE_DIRS})
target_compile_definitions(plan_boost INTERFACE BOOST_JSON_STATIC_LINK BOOST_ALL_NO_LIB)

find_path(CLI11_INCLUDE_DIR CLI/CLI.hpp REQUIRED)
add_library(plan_cli11 INTERFACE)
target_include_directories(plan_cli11 SYSTEM INTERFACE ${CLI11_INCLUDE_DIR})

# Abseil's CMake package offers only the shared libraries. Debian compiles the static ones without -fPIC; they still link
# into the extension, because its version script makes their symbols local.
add_library(plan_abseil INTERFACE)
set(abseil_parts time time_zone strings strings_internal int128 throw_delegate raw_logging_internal)
find_package(absl REQUIRED)
if(TARGET absl::string_view)  # part of absl::strings in Debian 12
  list(INSERT abseil_parts 4 string_view)
endif()
foreach(part ${abseil_parts})
  find_library(ABSEIL_${part} libabsl_${part}.a REQUIRED)
  target_link_libraries(plan_abseil INTERFACE ${ABSEIL_${part}})
endforeach()

function(plan_layer name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS;SYSTEM" ${ARGN})
  add_library(plan_${name} STATIC ${ARG_SOURCES})
  plan_units(plan_${name} ${ARG_SOURCES})
  target_link_libraries(plan_${name} PRIVATE plan_options)
  foreach(layer ${ARG_DEPENDS})
    target_link_libraries(plan_${name} PUBLIC plan_${layer})
  endforeach()
  target_link_libraries(plan_${name} PUBLIC ${ARG_SYSTEM})
endfunction()

function(plan_executable name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS;SYSTEM" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  plan_units(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE plan_options)
  foreach(layer ${ARG_DEPENDS})
    target_link_libraries(${name} PRIVATE plan_${layer})
  endforeach()
  target_link_libraries(${name} PRIVATE ${ARG_SYSTEM})
endfunction()

# What `./run-tests` and `./run-tests ci` need beside the release
add_custom_target(unit_tests)

function(plan_gtest_executable name)
  plan_executable(${name} ${ARGN} SYSTEM GTest::gmock GTest::gtest_main)
  target_compile_definitions(${name} PRIVATE PLAN_TEST_DATA="native/tests/testdata" PLAN_MODULE_ROOT=".")
endfunction()

# plan_test(LAYER [PARTS n] [SLOW pattern…] SOURCES … DEPENDS …): one GoogleTest binary per layer, which ctest runs as a whole,
# or in so many parts at the same time: a process for each case would take longer to start, with sanitizers, than most cases
# take. It is run in the project's directory, from which it finds its data.
#
# Sanitizers make the engine seven times slower. In a build with them, the cases that match a SLOW pattern become the test
# LAYER.slow; with SEARCH they do so in every build. With SAMPLE, all but the first of its PARTS are slow with sanitizers.
function(plan_test name)
  cmake_parse_arguments(ARG "SAMPLE;SEARCH" "PARTS" "SLOW;SOURCES;DEPENDS" ${ARGN})
  if(NOT PLAN_TESTS)
    return()
  endif()
  if(NOT ARG_PARTS)
    set(ARG_PARTS 1)
  endif()
  find_package(GTest REQUIRED)
  plan_gtest_executable(test_${name} SOURCES ${ARG_SOURCES} DEPENDS ${ARG_DEPENDS})
  add_dependencies(unit_tests test_${name})
  # With NDEBUG the tests would choose many more seeds and states. Their own code needs no speed.
  if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT PLAN_LONG_TESTS)
    target_compile_options(test_${name} PRIVATE -UNDEBUG -Og)
  endif()
  set(command test_${name} --gtest_brief=1)
  if(ARG_SLOW AND (PLAN_SANITIZE OR ARG_SEARCH))
    list(JOIN ARG_SLOW ":" slow)
    add_test(NAME ${name}.slow COMMAND ${command} --gtest_filter=${slow} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(${name}.slow PROPERTIES LABELS "slow;${name}")
    list(APPEND command --gtest_filter=-${slow})
  endif()
  foreach(part RANGE 1 ${ARG_PARTS})
    math(EXPR index "${part} - 1")
    add_test(NAME ${name}.${part} COMMAND ${command} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    set_tests_properties(${name}.${part} PROPERTIES LABELS "gtest;${name}" COST ${ARG_PARTS}
      ENVIRONMENT "GTEST_TOTAL_SHARDS=${ARG_PARTS};GTEST_SHARD_INDEX=${index}")
    if(ARG_SAMPLE AND PLAN_SANITIZE AND part GREATER 1)
      set_tests_properties(${name}.${part} PROPERTIES LABELS "slow;${name}")
    endif()
  endforeach()
endfunction()
