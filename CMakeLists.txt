cmake_minimum_required(VERSION 3.25)

# The programs say the version of the release that brings them.
file(READ metadata.json metadata)
string(JSON version GET "${metadata}" version)
set(PLAN_VERSION "" CACHE STRING "Version of the release, if not that of metadata.json")
if(PLAN_VERSION)
  set(version ${PLAN_VERSION})
endif()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS metadata.json)
project(galera VERSION ${version} LANGUAGES C CXX)

# Plain cmake builds what is shipped. The tests check which libraries that needs, and are slow without optimisation.
if(NOT CMAKE_BUILD_TYPE)
  set(OPENSSL_USE_STATIC_LIBS ON CACHE BOOL "Link OpenSSL into the programs")
  set(PLAN_GLIBC ${CMAKE_SOURCE_DIR}/build/deps/glibc-2.28 CACHE PATH "The result of tools/glibc-stubs")
  if(NOT EXISTS ${PLAN_GLIBC} OR NOT EXISTS ${CMAKE_SOURCE_DIR}/build/deps/libcurl)
    message(FATAL_ERROR "Libraries are missing. Run tools/build-libcurl, tools/fetch-libmariadb and tools/glibc-stubs, which need no root.")
  endif()
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug" FORCE)
endif()

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)

set(PLAN_SANITIZE "" CACHE STRING "Sanitizers of every target, as for -fsanitize=")
option(PLAN_TESTS "Build the unit tests" ON)
option(PLAN_LONG_TESTS "In a release build, let the unit tests try all their seeds and states" OFF)
option(PLAN_FUZZ "Build the libFuzzer targets (clang)" OFF)
option(PLAN_COVERAGE "Count what is run through, by source (clang)" OFF)

# What is compiled does not know in which directory: the same sources make the same files, and a second clone finds
# what the first one compiled.
add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)
find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM)
  set(CMAKE_CXX_COMPILER_LAUNCHER
    ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_SLOPPINESS=locale
    ${CCACHE_PROGRAM})
  set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
endif()

# What tools/ fetches and builds for this processor.
if(NOT DEFINED PLAN_DEPS)
  set(PLAN_DEPS ${CMAKE_SOURCE_DIR}/build/deps)
endif()

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)
include(PlanTargets)

enable_testing()
add_subdirectory(native)

if(CMAKE_BUILD_TYPE STREQUAL "Release")
  include(PlanPackages)
endif()
