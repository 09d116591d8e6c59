plan_apart(message_test.cc reload_test.cc snapshot_test.cc)

plan_test(engine PARTS 2
  SOURCES
    fixture.cc
    arcs_test.cc
    bounds_test.cc
    bundle_test.cc
    choices_test.cc
    clock_test.cc
    compile_test.cc
    condition_test.cc
    durations_test.cc
    effects_test.cc
    endings_test.cc
    expression_test.cc
    fire_test.cc
    heirs_test.cc
    later_version_test.cc
    match_test.cc
    message_test.cc
    operator_test.cc
    precedence_test.cc
    process_test.cc
    prospects_test.cc
    reload_test.cc
    snapshot_test.cc
    voice_test.cc
  DEPENDS engine)
