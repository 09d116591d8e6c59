plan_apart(digests.cc)
plan_apart(iteration.cc)
plan_apart(numbers.cc)
plan_apart(scan.cc)
plan_apart(strings.cc)
plan_apart(times.cc)
plan_apart(tree.cc)
plan_apart(values.cc)

find_package(OpenSSL REQUIRED)

plan_layer(functions
  SOURCES collections.cc convert.cc convert_string.cc convert_times.cc convert_versions.cc digests.cc elements.cc format.cc
    initializers.cc iteration.cc numbers.cc registry.cc scan.cc strings.cc times.cc tree.cc type_access.cc values.cc
  DEPENDS base types values
  SYSTEM OpenSSL::Crypto)
