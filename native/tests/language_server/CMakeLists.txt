plan_apart(names_test.cc)
plan_apart(rename_test.cc)

plan_test(language_server
  SOURCES completion_test.cc editor.cc documents_test.cc messages_test.cc names_test.cc positions_test.cc rename_test.cc sentences_test.cc server_test.cc
    unfinished_test.cc
  DEPENDS language_server)
