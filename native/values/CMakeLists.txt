plan_apart(arithmetic.cc timestamp_format.cc)
plan_apart(time.cc)
plan_apart(comparison.cc json_read.cc)
plan_apart(written.cc)

# The one translation unit with Boost.JSON's definitions; not ours, so without our warnings.
add_library(plan_json_library STATIC boost_json.cc)
target_link_libraries(plan_json_library PUBLIC plan_boost)
if(PLAN_SANITIZE)
  target_compile_options(plan_json_library PRIVATE -fsanitize=${PLAN_SANITIZE} -Og)
endif()

plan_layer(values
  SOURCES access.cc arithmetic.cc collection.cc comparison.cc equality.cc hash.cc infer.cc instance_of.cc json.cc
    json_read.cc json_text.cc mismatch.cc pcore.cc text.cc time.cc timespan_format.cc timestamp_format.cc value.cc written.cc
  DEPENDS base types
  SYSTEM plan_json_library)
