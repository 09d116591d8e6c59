# frozen_string_literal: true

# Where members are, and what is on their disks: what cannot be found out about that forbids a start, and never permits
# it.

module Lab
  # What the parts of it have in common.
  class Scenario
    # Members go by their names, which each resolves by its own /etc/hosts.
    BY_NAME = { 'address' => '%{trusted.certname}' }.freeze

    private

    # As with a name server that has lost one name.
    def forget_name(of, *machines)
      lines = Settings.hosts_file.lines.reject { |line| line.include?(of.certname) }
      machines.each { |machine| machine.write('/etc/hosts', lines.join) }
    end

    def know_all_names(*machines)
      machines.each { |machine| machine.write('/etc/hosts', Settings.hosts_file) }
    end

    def run_as_declared(machines, parameters)
      change('member_parameters' => parameters)
      note "puppet agent -t on #{names(machines)}"
      keep(cluster.run(machines))
    end

    # A server of its own, before anybody declares the machine as a member.
    def make_standalone(machine, statements)
      machine.run('bash', '-c', 'install -d /var/lib/galera-member && touch /var/lib/galera-member/released')
      machine.run('systemctl', 'start', Settings::MARIADB_UNIT)
      machine.run('mariadb', input: statements)
      machine.run('systemctl', 'stop', Settings::MARIADB_UNIT)
    end

    def held_data(machine)
      machine.try('find', '/var/lib/mysql', '-name', 'customers.*').out.lines.length
    end
  end
end

Lab::Scenario.define 'excluded-name-unresolved',
                     'an excluded member runs, and the others cannot resolve its name: they start no second cluster' do
  manual_runs
  fresh_cluster('member_parameters' => Lab::Scenario::BY_NAME)
  expect_ok run_together
  expect_whole
  others = [member(1), member(2)]
  keep_ledger do |ledger|
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    others.each { |machine| stop_database(machine) }
    forget_name(member(3), *others)
    decide('exclude', member(3), '--yes', losing: /there will be two clusters/)
    short = Lab::Scenario::BY_NAME.merge('wait' => Lab::Scenario::SHORT_WAIT)
    2.times do
      runs = run_as_declared(others, short)
      expect_ok runs
      said = runs.map(&:output).join
      expect said.match?(/cannot check whether a member is running at db3\.lab\.test \(it cannot be resolved/),
             "nobody says that the name is not resolved: #{said.lines.grep(/waiting/).join}"
    end
    note 'the name is resolved again'
    know_all_names(*others)
    said = run_as_declared(others, short).map(&:output).join
    expect said.include?('is already running'), "nobody sees db3: #{said.lines.grep(/waiting/).join}"
    states = cluster.members.map { |machine| component(machine) }
    expect states == [nil, nil, 'Primary'], "the members are #{states}, where only db3 may be Primary"
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    note 'db3 is heard again'
    run_as_declared(cluster.members, Lab::Scenario::BY_NAME)
    run_until_settled
  end
  expect_whole
end

Lab::Scenario.define 'ipv6',
                     'members at IPv6 addresses form a cluster, get all data from each other, and recover' do
  manual_runs
  fresh_cluster('more_packages' => %w[mariadb-backup])
  cluster.members.each do |machine|
    Lab::Network.give_ipv6(machine.name)
    parameters = { 'address' => Lab::Network.ipv6_address(machine.name), 'wsrep_sst_method' => 'mariabackup' }
    server.environment.write_node(machine.certname, 'member_parameters' => parameters)
  end
  expect_ok run_together
  expect_whole
  connections = member(1).run('ss', '-Htn', 'state', 'established', '( sport = :4567 or dport = :4567 )')
  expect connections.lines.length >= 2 && connections.lines.all? { |line| line.include?('[fd99::') },
         "members talk by other addresses: #{connections}"
  keep_ledger do |ledger|
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    note 'db3 comes with a new disk'
    cluster.renew([member(3).name], installed: true)
    Lab::Network.give_ipv6(member(3).name)
    @bootstraps = self.class.bootstraps(cluster.members)
    expect_ok run_agent(member(3))
    stop_one_after_another(ledger)
    boot(*cluster.members)
    expect_back(ledger, restarts: 1..1)
  end
ensure
  self.class.spoilt = true # what members run with is in files of their own
end

Lab::Scenario.define 'addresses-changed',
                     'members are declared by their names from now on: the others hear of it, and none is missed' do
  manual_runs
  with_ledger do |ledger|
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    change('member_parameters' => Lab::Scenario::BY_NAME)
    run_until_settled(rounds: 6)
    ledger.wait_for_rows(5)
  end
  expect_whole
  cluster.members.each do |machine|
    others = (cluster.members.map(&:certname) - [machine.certname]).sort
    told = machine.run('grep', '^wsrep_cluster_address', '/etc/mysql/mariadb.conf.d/80-galera.cnf')
    expect told.scan(/db\d\.lab\.test/).sort == others, "#{machine.name} looks for the others at #{told}"
  end
end
