# frozen_string_literal: true

require 'json'

# Titles and classes change under a cluster that runs.

module Lab
  # What the steps of it have in common.
  class Scenario
    private

    # The member has one process, with this title: in its state directory, at its watcher and in the status.
    def expect_one_process(machine, title)
      files = machine.run('find', "#{machine.platform.statedir}/galera", '/var/lib/galera-watch', '-name', 'Galera*')
      left = files.split.grep_v(/%5B#{title}%5D/) + files.split.grep(/\.replaced-/)
      expect left.empty?, "#{machine.name} is '#{title}', and has #{left.join(', ')}"
      shown = JSON.parse(server.machine.run('puppet', 'galera', 'members', '--render-as', 'json'))
      found = shown.select { |one| one['certname'] == machine.certname }.map { |one| one['resource'] }
      expect found == ["Galera::Host[#{title}]"], "the status shows #{machine.name} as #{found}"
    end

    def roles_of_members
      cluster.status['members'].to_h { |one| one.values_at('certname', 'role') }
    end

    # On both sides. The lab's own checks of the status know only the usual title.
    def rename_cluster(title, values)
      note "the cluster is renamed to #{title}"
      change(values.merge('cluster' => title, 'declared_cluster' => title))
      server.apply_own_catalog
      runs = run_on(cluster.members)
      expect_ok runs
      expect runs.all? { |run| run.output.include?("moves to #{title}") }, "not all members have moved to #{title}"
      expect_ok run_on(cluster.members)
      Shell.wait_until("#{title} to be healthy", seconds: NOTICED_SECONDS, every: 1) do
        server.machine.try('puppet', 'galera', 'status', title).ok?
      end
    end
  end
end

Lab::Scenario.define 'renames', 'members and their cluster get other titles, also in an outage: nothing restarts' do
  manual_runs
  with_ledger do |ledger|
    roles = roles_of_members
    note 'the members get another title and another define'
    change('member_title' => 'second', 'member_kind' => 'galera::follower')
    expect_databases_untouched { expect_ok run_together }
    expect_second_run_changes_nothing

    stop_one_after_another(ledger)
    note 'they get a third title during the outage'
    third = { 'member_title' => 'third' }
    change(third)
    boot(*cluster.members)
    expect_back(ledger, restarts: 1..1)
    cluster.members.each { |machine| expect_one_process(machine, 'cluster_member') }

    note 'db3 loses its state, and registers under the title of the manifest'
    member(3).run('rm', '-r', "#{member(3).platform.statedir}/galera")
    expect_databases_untouched { expect_ok run_agent(member(3)) }
    expect_one_process(member(3), 'third')
    expect roles_of_members == roles, "the roles were #{roles}, and are #{roles_of_members}"

    expect_databases_untouched { ['shop', Lab::Settings::CLUSTER].each { |title| rename_cluster(title, third) } }
    expect_one_process(member(1), 'cluster_member')
    expect_second_run_changes_nothing
    stop_one_after_another(ledger)
    boot(*cluster.members)
    expect_back(ledger, restarts: 1..1)
  end
end
