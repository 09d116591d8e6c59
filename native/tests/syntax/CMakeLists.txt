plan_apart(strings_test.cc)
plan_apart(declarations_test.cc)
plan_apart(actions_test.cc)

plan_test(syntax
  SOURCES support.cc expressions_test.cc strings_test.cc declarations_test.cc actions_test.cc mistakes_test.cc
    round_trip_test.cc random_test.cc generated_test.cc
  DEPENDS syntax)
