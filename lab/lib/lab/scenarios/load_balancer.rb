# frozen_string_literal: true

require_relative '../balanced_client'

Lab::Scenario.define 'load-balancer', 'members restart by turns behind HAProxy: a client hardly notices' do
  formed_cluster(Lab::Scenario::WATCHED)
  change('galera::watcher::health_port' => 9200)
  expect_ok run_together
  client = Lab::BalancedClient.new(server.machine, cluster.members, log_dir)
  client.keep do
    client.wait_for_answers(100)
    change('galera::watcher::health_port' => 9200, 'extra_settings' => 'max_connections = 321')
    before = database_pids
    run_until_settled
    expect_restarted_by_turns(before)
    client.wait_for_answers(100)
  end
  note client.to_s
  expect client.failures.length <= cluster.members.length, "more than one attempt failed for each member: #{client}"
  expect_whole
end
