plan_test(plans PARTS 8 SAMPLE
  SOURCES
    ../engine/fixture.cc
    fixture.cc
    addresses_test.cc
    adoption_test.cc
    arbitrator_test.cc
    away_at_a_start_test.cc
    changes_test.cc
    divergence_test.cc
    early_choice_test.cc
    exclusion_test.cc
    failed_start_test.cc
    from_one_server_test.cc
    holes_test.cc
    killed_runs_test.cc
    leaving_test.cc
    maintenance_test.cc
    memory_loss_test.cc
    outage_test.cc
    overview_test.cc
    plans_test.cc
    released_cluster_test.cc
    released_test.cc
    renames_test.cc
    right_to_start_test.cc
    transfer_test.cc
    turns_test.cc
  DEPENDS engine orchestrator_sqlite simulator)

plan_test(decision SEARCH SLOW Decision.* */DecisionMutant.*
  SOURCES ../engine/fixture.cc fixture.cc decision_test.cc
  DEPENDS engine)
