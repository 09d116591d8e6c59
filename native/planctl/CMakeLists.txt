plan_apart(ast.cc eval.cc)
plan_apart(bundle.cc graph.cc)
plan_apart(check.cc)
plan_apart(run.cc)
plan_apart(fmt.cc test.cc)
plan_apart(tokens.cc verify.cc)
plan_apart(orchestrator.cc)

file(GLOB diagnostic_pages CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/diagnostics/P*.md)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/pages.cc
  COMMAND ${CMAKE_COMMAND} -DPAGES=${CMAKE_SOURCE_DIR}/docs/diagnostics/P*.md -DHEADER=planctl/pages.h
          -DNAMESPACE=plan::planctl -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/pages.cc -P ${CMAKE_SOURCE_DIR}/cmake/EmbedPages.cmake
  DEPENDS ${diagnostic_pages} ${CMAKE_SOURCE_DIR}/cmake/EmbedPages.cmake
  VERBATIM)

plan_program(planctl
  SOURCES main.cc api.cc assignment.cc ast.cc bundle.cc needed.cc check.cc check_sources.cc completion.cc course.cc dot.cc eval.cc fmt.cc replace_file.cc graph.cc
          language_server.cc loop.cc memory.cc names.cc orchestrator.cc run.cc sources.cc table.cc
          terminal.cc test.cc test_files.cc verify.cc
          tokens.cc trace_json.cc trace_text.cc ${CMAKE_CURRENT_BINARY_DIR}/pages.cc
  DEPENDS base diagnostics zones syntax format check language_server engine trial explore protocol transport
  SYSTEM plan_cli11)
target_compile_definitions(planctl PRIVATE PLAN_VERSION="${PROJECT_VERSION}")
