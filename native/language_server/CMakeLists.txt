plan_apart(server.cc)

plan_layer(language_server
  SOURCES answers.cc completion.cc context.cc hover.cc json.cc messages.cc outline.cc place_expressions.cc place_walk.cc places.cc positions.cc rename.cc
    sentences.cc server.cc uri.cc workspace.cc
  DEPENDS base diagnostics syntax types values functions check)
