plan_apart(differences.cc letters.cc member_node.cc names.cc transitions.cc ways_out.cc)

plan_layer(simulator
  SOURCES bounds.cc fake_admissions.cc calm.cc course.cc differences.cc emergency_plan.cc exploration.cc explore_command.cc letters.cc mutant_trial.cc mutants.cc names.cc essence.cc providers.cc part.cc server_gate.cc server_records.cc server_restore.cc servers.cc small_emergency.cc small_moves.cc small_orders.cc small_position.cc small_words.cc small_world.cc fake_galera.cc member_node.cc member_state.cc network.cc orchestrator_node.cc operator.cc planned_work.cc plans.cc recorder.cc scenario.cc site.cc starts.cc state_store.cc stubborn.cc text_store.cc transitions.cc trouble.cc ways_out.cc world.cc
  DEPENDS agent explore orchestrator yaml)
plan_executable(plan-simulator SOURCES main.cc DEPENDS simulator)
