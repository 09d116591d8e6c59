plan_apart(net.cc nodes.cc joins.cc)

plan_layer(engine
  SOURCES bundle.cc program.cc compile.cc compile_plan.cc compile_action.cc compile_expression.cc compile_names.cc
          compile_calls.cc compile_control.cc compile_program.cc evaluate.cc nodes.cc nodes_control.cc expression.cc joins.cc
          tokens.cc voice.cc clock.cc state.cc create.cc namesakes.cc net.cc size.cc match.cc match_incremental.cc match_pair.cc
          match_sources.cc conditions.cc fire.cc heredoc_syntax.cc
          input.cc fit.cc choices.cc onlooker.cc prospects.cc snapshot.cc engine.cc
  DEPENDS base diagnostics syntax types values functions check)
