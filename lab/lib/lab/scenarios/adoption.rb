# frozen_string_literal: true

# A cluster that somebody made by hand, and that lives.

module Lab
  # What these have in common.
  class Scenario
    private

    # As someone makes it who has no plans: MariaDB installed, configured and started, with the data of the shop.
    def cluster_by_hand(name = 'by_hand')
      formation = HandFormation.new(cluster.members, cluster: name)
      formation.prepare
      yield formation if block_given?
      formation.call
      member(1).run('mariadb', input: File.read(File.join(Environment.source_dir, Environment::SNAPSHOT)))
    end
  end
end

Lab::Scenario.define 'adoption', 'a cluster made by hand is taken over and stays without TLS; it recovers' do
  manual_runs
  fresh_cluster
  declare_cluster({ 'replication_tls' => false })
  self.class.spoilt = true
  cluster_by_hand
  @bootstraps = self.class.bootstraps(cluster.members)
  keep_ledger do |ledger|
    expect_restarts_to_offer_tls { expect_ok run_together }
    expect_replication(ssl: false)
    cut(member(2))
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    boot(member(2))
    wait_until_whole
    expect_databases_untouched { expect_ok run_together } # the first member learns of the others
    expect_second_run_changes_nothing
    stop_one_after_another(ledger)
    boot(*cluster.members)
    expect_back(ledger, restarts: 1..1)
  end
end
