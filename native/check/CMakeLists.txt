plan_apart(constants.cc habits.cc)
plan_apart(competition.cc)

plan_layer(check
  SOURCES model.cc symbols.cc visibility.cc builtins.cc constants.cc signatures.cc static_types.cc graph.cc aliases.cc wording.cc overlap.cc habits.cc resource_types.cc reasons.cc check.cc declarations.cc former.cc overrides.cc records.cc shadowing.cc
    actions.cc conditions.cc statements.cc expressions.cc calls.cc made.cc sends.cc names.cc type_expressions.cc flow.cc competition.cc
    consulted.cc misspellings.cc lost_overrides.cc
  DEPENDS base diagnostics syntax types values functions)
