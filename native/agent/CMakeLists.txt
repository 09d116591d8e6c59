plan_apart(state_lock.cc)
plan_apart(datadir_calls.cc)

find_package(OpenSSL REQUIRED)
plan_layer(agent
  SOURCES conversation.cc datadir_calls.cc json.cc runner.cc sealed.cc session.cc state_file.cc state_lock.cc state_text.cc trace.cc
  DEPENDS protocol engine diagnostics zones transport datadir
  SYSTEM OpenSSL::Crypto plan_boost)

configure_file(version.h.in ${CMAKE_CURRENT_BINARY_DIR}/include/agent/version.h @ONLY)
# Ruby raises by a longjmp that AddressSanitizer does not see: the frames it leaves (which have no destructors) must not
# have poisoned the stack.
if(PLAN_SANITIZE MATCHES "address")
  set_source_files_properties(binding.cc PROPERTIES COMPILE_OPTIONS -fno-sanitize=address)
endif()

# One extension for all Rubies (ruby_api.h), in the folder where PuppetX::Plan::Native looks for it.
add_library(plan_engine_ruby MODULE binding.cc)
set_target_properties(plan_engine_ruby PROPERTIES OUTPUT_NAME plan_engine PREFIX "" SUFFIX ".so"
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/${CMAKE_SYSTEM_PROCESSOR}-gnu
  LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
target_include_directories(plan_engine_ruby PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/include)
target_link_libraries(plan_engine_ruby PRIVATE plan_options plan_shipped plan_agent)
# Nothing of it is seen by the rest of the agent, nor the other way round.
target_link_options(plan_engine_ruby PRIVATE
  -Wl,--version-script=${CMAKE_CURRENT_SOURCE_DIR}/exports.map -Wl,--gc-sections -Wl,-z,now)
