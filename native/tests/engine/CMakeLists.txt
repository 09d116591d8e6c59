plan_test(engine PARTS 4
  SOURCES fixture.cc durations_test.cc endings_test.cc voice_test.cc clock_test.cc bounds_test.cc bundle_test.cc compile_test.cc effects_test.cc expression_test.cc fire_test.cc arcs_test.cc condition_test.cc precedence_test.cc match_test.cc process_test.cc prospects_test.cc message_test.cc operator_test.cc snapshot_test.cc memory_loss_test.cc
          reload_test.cc adoption_test.cc arbitrator_test.cc decision_test.cc holes_test.cc outage_test.cc exclusion_test.cc right_to_start_test.cc failed_start_test.cc from_one_server_test.cc away_at_a_start_test.cc turns_test.cc plans_test.cc transfer_test.cc
          released_test.cc
          released_cluster_test.cc
          addresses_test.cc
          changes_test.cc
          choices_test.cc
          divergence_test.cc
          early_choice_test.cc
          later_version_test.cc
          leaving_test.cc
          mixed_releases_test.cc
          overview_test.cc
          renames_test.cc
  DEPENDS engine orchestrator_sqlite simulator)
