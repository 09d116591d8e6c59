plan_apart(text.cc)

# Regular expressions are PCRE2's, linked statically: a member of a cluster needs nothing installed for them.
find_library(PCRE2_STATIC NAMES libpcre2-8.a REQUIRED)

plan_layer(types
  SOURCES assignable.cc case.cc common.cc regex.cc semver.cc text.cc to_string.cc type.cc uri.cc
  DEPENDS base
  SYSTEM ${PCRE2_STATIC})
