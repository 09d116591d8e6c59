plan_test(values SOURCES values_test.cc json_test.cc written_test.cc DEPENDS values)
