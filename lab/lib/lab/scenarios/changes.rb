# frozen_string_literal: true

# What changes in the life of a cluster that runs: its size, its members, what it runs with.

module Lab
  # What the parts of it have in common.
  class Scenario
    NEWER = '+lab1'
    # Galera's evs.suspect_timeout, in seconds: no row is taken for longer when a member is thought dead. One that joins
    # costs up to 3.5 s, in which the members agree on who is there, and one that leaves in order nothing.
    SUSPECT_SECONDS = 5

    private

    # Each member's mariadbd was started once more, and never two at the same time.
    def expect_restarted_by_turns(before)
      after = database_pids
      same = after.select { |name, pid| before[name] == pid }.keys
      expect same.empty?, "not restarted: #{same.join(', ')}"
    end

    def expect_left_in_order(ledger)
      expect ledger.longest_stall < SUSPECT_SECONDS, "a member did not leave in order: #{ledger}"
    end

    # All runs there are go on until each member has had its turn.
    def run_until_settled(rounds: 4)
      rounds.times do
        outcomes = run_together
        expect_ok outcomes
        return if outcomes.all? { |run| run.code.zero? }
      end
      raise Failed, "after #{rounds} rounds of agent runs something still changes"
    end

    # A package of the database server whose version is higher than that of the one there is, in each repository.
    def offer_newer_package
      made = Settings.path('newer-package')
      FileUtils.rm_rf(made)
      FileUtils.mkdir_p(made)
      platform = cluster.members.first.platform.name # its plain tree has the package still as one
      repository = File.join(Roots.provide([platform]).fetch(platform), Roots::REPOSITORY)
      package = Dir.glob('mariadb-server_*.deb', base: repository).min
      Shell.run('dpkg-deb', '-R', File.join(repository, package), "#{made}/tree")
      control = "#{made}/tree/DEBIAN/control"
      File.write(control, File.read(control).sub(/^Version: .*/, "\\0#{NEWER}"))
      Shell.run('dpkg-deb', '-Zgzip', '-z1', '-b', "#{made}/tree", "#{made}/mariadb-server_newer.deb")
      cluster.members.each do |machine|
        place = File.join(machine.disk, Roots::REPOSITORY)
        FileUtils.cp("#{made}/mariadb-server_newer.deb", place)
        Shell.run('sh', '-c', 'cd "$1" && dpkg-scanpackages --multiversion . 2>/dev/null > Packages', 'sh', place)
        machine.run('apt-get', '-q', 'update')
      end
    end
  end
end

Lab::Scenario.define 'rolling-restart', 'a refresh, a setting and a newer package each restart the members in turn' do
  with_ledger do |ledger|
    offer_newer_package
    setting = { 'override_options' => { 'mysqld' => { 'back_log' => 99 } } }
    [{}, setting, setting.merge('package_ensure' => 'latest')].each do |parameters|
      before = database_pids
      change('extra_settings' => 'max_connections = 222', 'member_parameters' => parameters)
      run_until_settled
      expect_restarted_by_turns(before)
      expect_whole
    end
    expect_everywhere 'SELECT @@max_connections, @@back_log', /\A222\s99\z/
    expect upgraded_members.size == size, "only #{names(upgraded_members)} was upgraded"
    expect_left_in_order(ledger)
  end
end

Lab::Scenario.define 'grow-and-shrink', 'from three to five members without a restart, and back with new keys' do
  manual_runs
  with_ledger do |ledger|
    ledger.wait_for_rows(10)
    before = database_pids
    cluster.up(count: 5)
    server.environment.write('cluster_size' => 5)
    server.apply_own_catalog
    expect_ok run_together
    expect_whole
    after = database_pids
    expect before.all? { |name, pid| after[name] == pid }, "a database was restarted: #{before} became #{after}"
    note 'db4 and db5 leave'
    server.environment.write('cluster_size' => 3)
    server.apply_own_catalog
    leaving = [member(4), member(5)]
    leaving.each do |machine|
      server.environment.write_node(machine.certname, 'member_parameters' => { 'ensure' => 'absent' })
    end
    expect_ok keep(cluster.run(leaving))
    cluster.remove(leaving)
    declare
    run_until_settled(rounds: 8)
    await_keys(4)
    expect_whole
  end
end

Lab::Scenario.define 'last-one-leaves',
                     'the last that runs is taken out: what it has is missed, and is there when it is back' do
  manual_runs
  with_ledger do |ledger|
    others = [member(1), member(2)]
    stop_one_after_another(ledger, others)
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    note 'db3 leaves'
    server.environment.write_node(member(3).certname, 'member_parameters' => { 'ensure' => 'absent' })
    expect_ok run_agent(member(3))
    boot(*others)
    expect_waiting_for(run_in_vain(*others), 'once had position', "that of #{member(3).certname}, which left",
                       risk: 'starting with older data loses everything written after it')
    note 'db3 is put back'
    expect_back(ledger, restarts: 1..1)
  end
end

Lab::Scenario.define 'replaced-under-another-name', 'a dead member is excluded, and another one takes its role' do
  with_ledger do |ledger|
    ledger.wait_for_rows(10)
    cut(member(3))
    decide('exclude', member(3), '--yes', losing: /db3/)
    cluster.remove([member(3)])
    @bootstraps = self.class.bootstraps(cluster.members) # without those that its journal told of
    cluster.renew(%w[db4], instead_of: [], installed: true)
    expect_ok run_agent(member(4))
    expect_ok run_together
    expect_whole
  end
end
