add_library(galera-durable-gcache.so MODULE log_writes.cc)
set_target_properties(galera-durable-gcache.so PROPERTIES PREFIX "" SUFFIX ""
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
# Without plan_options: a library with a sanitizer cannot be preloaded into a program without one.
target_compile_options(galera-durable-gcache.so PRIVATE -Wall -Wextra -Wconversion -Werror -fno-exceptions)
target_link_options(galera-durable-gcache.so PRIVATE -static-libstdc++ LINKER:--as-needed,--no-undefined
  $<$<BOOL:${PLAN_GLIBC}>:-L${PLAN_GLIBC}>)
