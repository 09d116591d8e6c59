# frozen_string_literal: true

require_relative '../machines/next_debian'

# Major upgrades with Debian's real packages, from MariaDB 10.11 to 11.8, as docs/upgrades.md describes them.

module Lab
  # What these have in common.
  class Scenario
    OLD_RELEASE = '10.11'
    NEW_RELEASE = '11.8'
    UPGRADE_SECONDS = 900
    CHECK_BEFORE = 'Check before a major upgrade'
    UPGRADE_PACKAGE = 'Upgrade the package'
    UPGRADE_SYSTEM = 'Upgrade the operating system'
    GO_BACK = 'Go back'

    private

    # A cluster on Debian 12 with the workload, whose members can reach the packages of Debian 13.
    def with_next_debian(parameters = {}, &)
      expect self.class.platforms.empty?, 'this scenario needs members on Debian 12'
      @upgrade_parameters = parameters
      formed_cluster(parameters.empty? ? {} : { 'member_parameters' => parameters })
      NextDebian.offer(cluster.members)
      keep_ledger(ledger: Workload.new(cluster.members), &)
    ensure
      self.class.spoilt = true
    end

    def upgrade_steps(heading)
      Guide.new('docs/upgrades.md', domain: Settings::DOMAIN).steps(heading)
    end

    # The page speaks of db1. Its manifests only set package_ensure, which the lab's own manifest looks up.
    def follow_upgrade(heading, machine = member(1))
      note "as documented: #{heading}"
      upgrade_steps(heading).each do |step|
        next declare_package(step.text[/package_ensure => '(.+)'/, 1]) if step.kind == 'puppet'

        Guide.commands(step.text.gsub('db1', machine.name)).each { |command| type_beside_watchers(command) }
      end
    end

    def declare_package(version, more = {})
      change({ 'member_parameters' => @upgrade_parameters.merge('package_ensure' => version).compact }.merge(more))
    end

    # The status has exit code 2 while a member restarts.
    def type_beside_watchers(command)
      case command.line
      when AGENT then expect_ok run_on(machines_at(command.where))
      when 'systemctl reboot' then reboot(*machines_at(command.where))
      when 'puppet galera status' then note await_status(/\A#{Settings::CLUSTER}: /)
      else type(command)
      end
    end

    def offer_new_release(*machines)
      Shell.in_parallel(machines) do |machine|
        machine.run('sh', '-c', 'sed -i s/bookworm/trixie/ /etc/apt/sources.list && apt-get update')
      end
    end

    def upgrade_by_hand(*machines)
      offer_new_release(*machines)
      Shell.in_parallel(machines) { |machine| machine.run('apt-get', 'install', 'mariadb-server') }
    end

    # As after a crash during DDL
    def stop_for_full_transfer(machine)
      stop_database(machine)
      machine.run('sed', '-i', 's/^seqno:.*/seqno: -1/', '/var/lib/mysql/grastate.dat')
      machine.run('install', '--owner=mysql', '/dev/null', '/var/lib/mysql/galera-needs-transfer')
    end

    # Of the running server, and of its system tables: 11.8 has a new column in mysql.servers.
    def releases_of(machine)
      query = 'SELECT VERSION(), COUNT(*) FROM information_schema.columns ' \
              "WHERE table_schema = 'mysql' AND table_name = 'servers' AND column_name = 'Options'"
      version, new_columns = Status.query(machine, query).to_s.chomp.split("\t")
      [version.to_s[/\A\d+\.\d+/], new_columns == '1' ? NEW_RELEASE : OLD_RELEASE]
    end

    # One release for each member. An older member with newer tables would have got mariadb-upgrade's statements.
    def expect_releases(*wanted)
      found = cluster.members.map { |machine| releases_of(machine) }
      expect found == wanted.zip(wanted), "servers and system tables have #{found}, not #{wanted}"
      upgraded = cluster.members.zip(wanted).select { |_, release| release == NEW_RELEASE }.map(&:first)
      unfinished = upgraded.reject { |machine| upgrade_info(machine).to_s.start_with?(NEW_RELEASE) }
      expect unfinished.empty?, "mariadb-upgrade has not finished on #{names(unfinished)}"
    end

    # Empty while mariadb-upgrade of the new release runs; nil before.
    def upgrade_info(machine)
      File.read(File.join(machine.disk, 'var/lib/mysql/mariadb_upgrade_info'))
    rescue Errno::ENOENT
      nil
    end

    def await_upgrade_of(*machines)
      Shell.wait_until("#{names(machines)} to be upgraded", seconds: UPGRADE_SECONDS, every: 1) do
        machines.all? { |machine| upgrade_info(machine).to_s.start_with?(NEW_RELEASE) }
      end
    end

    def await_one_release
      await_status(/\A\S+ healthy/, /\A(?!.*(different releases|mariadb-upgrade))/m)
    end

    # Fails if, during the block, another member is away while one runs mariadb-upgrade.
    def expect_turns_to_cover_upgrades
      over = false
      watch = Thread.new do
        sizes = []
        sizes << size_during_upgrade until over
        sizes.compact
      end
      yield
      over = true
      expect watch.value.uniq == [size], "during mariadb-upgrade the component had #{watch.value.uniq} members"
    ensure
      over = true
    end

    def size_during_upgrade
      sleep Firmware::POLL
      busy = cluster.members.find { |machine| upgrade_info(machine) == '' } or return
      # The upgraded server may still replay the views from before its return, so the others are asked.
      found = cluster.members.reject { |other| other.name == busy.name }.map { |other| component_size(other) }.min
      found if upgrade_info(busy) == ''
    end

    # Galera may have joined it by itself, or the upgraded member may have been unable to admit it.
    def upgrade_if_advised
      text = await_status(/\A\S+ healthy|if \S.* cannot join, upgrade MariaDB there/)
      stuck = cluster.members.reject { |machine| component(machine) == 'Primary' }
      return if text.match?(/\A\S+ healthy/)

      run_on(stuck)
      refused = stuck.reject { |machine| component(machine) == 'Primary' }
      return if refused.empty?

      note "as the status advises: MariaDB is upgraded on #{names(refused)}"
      upgrade_by_hand(*refused)
      expect_ok run_on(refused)
    end

    # Debian's patch releases decide whether the protocols differ, so Galera's own log says what to expect.
    def refused_by_protocol?(machine)
      refused = -> { server_journal(machine).include?('Group requested appl_proto_ver') }
      Shell.wait_until("#{machine.name} to join or be refused", seconds: UPGRADE_SECONDS, every: 2) do
        component(machine) == 'Primary' || refused.call
      end
      refused.call
    end

    # The run and the status name the way out, and systemd no longer disturbs the others with further starts.
    def expect_advice_to_upgrade(machine)
      note await_status(/#{machine.certname} was refused.*\n +next: upgrade MariaDB and Galera there/)
      expect run_agent(machine).output.include?('upgrade MariaDB and Galera here'), "#{machine.name} names no way out"
      Shell.wait_until("#{machine.name} to be kept stopped", seconds: UPGRADE_SECONDS, every: 1) do
        !machine.try('test', '-e', '/var/lib/galera-member/released').ok?
      end
    end
  end
end

old = Lab::Scenario::OLD_RELEASE
new = Lab::Scenario::NEW_RELEASE

Lab::Scenario.define 'upgrade-system', 'from Debian 12 to 13, member by member, while the workload runs' do
  with_next_debian do |workload|
    transfers = full_transfers
    follow_upgrade(Lab::Scenario::CHECK_BEFORE)
    cluster.members.each_with_index do |machine, index|
      follow_upgrade(Lab::Scenario::UPGRADE_SYSTEM, machine)
      expect_releases(*([new] * (index + 1)), *([old] * (size - index - 1)))
      workload.wait_for_rows(5)
    end
    note "members are #{agents.join('; ')}"
    note "there were #{full_transfers - transfers} full state transfers"
    await_one_release
  end
end

Lab::Scenario.define 'upgrade-package', 'a refused setting stops a major upgrade; without it, members go in turn' do
  with_next_debian do |workload|
    offer_new_release(*cluster.members)
    removed = '/etc/mysql/conf.d/removed.cnf'
    member(1).write(removed, "[mysqld]\nmax_tmp_tables = 32\n")
    declare_package('latest')
    run = expect_databases_untouched { run_agent(member(1)) }
    expect !run.ok? && run.output.include?('does not start with the setting max_tmp_tables'), 'it was not refused'
    member(1).run('rm', removed)

    expect_turns_to_cover_upgrades do
      follow_upgrade(Lab::Scenario::UPGRADE_PACKAGE)
      await_upgrade_of(*cluster.members)
      await_one_release
    end
    expect_releases(new, new, new)
    workload.wait_for_rows(5)
    expect_ok(expect_databases_untouched { run_together }) # those that went first still list their donors by release
    expect_second_run_changes_nothing
  end
end

# With a large gcache, an emptied member would install the lab's snapshot again and need no full transfer.
Lab::Scenario.define 'upgrade-turned-back', 'two members are upgraded, and go back with the data of the third' do
  with_next_debian('wsrep_provider_options' => 'gcache.size=1M') do |workload|
    upgraded = [member(1), member(2)]
    offer_new_release(*upgraded)
    follow_upgrade(Lab::Scenario::UPGRADE_PACKAGE)
    await_upgrade_of(*upgraded)
    note await_status(/\A\S+ healthy/, /11\.8 on db[12]\S+ db[12]/, /go back to 10\.11, with the data of db3/)
    expect_releases(new, new, old)

    transfers = full_transfers
    upgraded.each do |machine|
      follow_upgrade(Lab::Scenario::GO_BACK, machine)
      donor = server_journal(machine).scan(/\(#{machine.certname}\) requested state .* Selected \S+ \((.*?)\)/).last
      expect releases_of(cluster.member(donor.first)) == [old, old], "#{donor.first} was the donor"
      expect machine.try('test', '-e', '/var/lib/mysql-11.8/ibdata1').ok?, 'the newer data was not kept'
      workload.wait_for_rows(5)
    end
    expect full_transfers == transfers + 2, "there were #{full_transfers - transfers} full state transfers, not 2"
    expect_releases(old, old, old)
    await_one_release
  end
end

Lab::Scenario.define 'upgrade-outages', 'a second member dies in an upgrade; all lose power in mariadb-upgrade' do
  with_next_debian do |workload|
    first = member(1)
    planned('maintenance', first.certname, 'on', '--reason', 'upgrade', '--yes')
    upgrade_by_hand(first)
    first.sync # the lab's dpkg syncs nothing
    cut(member(2))
    await_status(/db2\S+ is silent.*\n +next: check that the machine runs/)
    boot(member(2))
    await_status(/: maintenance/)
    workload.wait_for_rows(20)

    at_the_moment(-> { upgrade_info(first) == '' }, -> { cut(*cluster.members) }) do
      planned('maintenance', first.certname, 'off', '--yes', '--timeout', '0')
      await_power_off(first)
    end
    boot(*cluster.members)
    upgrade_if_advised
    await_upgrade_of(first)
    note await_status(/\A\S+ healthy/, /\A(?!.*mariadb-upgrade)/m)
    expect releases_of(first) == [new, new], "db1 and its system tables have #{releases_of(first)}"
    workload.wait_for_rows(20)
  end
end

Lab::Scenario.define 'upgrade-locked-out', 'after an outage only the upgraded member has the newest data' do
  with_next_debian do |workload|
    upgraded, *older = cluster.members
    upgrade_by_hand(upgraded)
    expect_ok run_agent(upgraded)
    stop_one_after_another(workload, [*older, upgraded])
    boot(*cluster.members)

    refused = older.select { |machine| refused_by_protocol?(machine) }
    note "Galera has refused #{refused.size} of the older members"
    refused.each { |machine| expect_advice_to_upgrade(machine) }
    workload.wait_for_rows(20)
    upgrade_by_hand(*older)
    expect_ok run_on(older)
    await_one_release
    expect_releases(new, new, new)
    workload.wait_for_rows(5)
  end
end

{ 'rsync' => {}, 'mariabackup' => { 'wsrep_sst_method' => 'mariabackup' } }.each do |method, parameters|
  Lab::Scenario.define "upgrade-#{method}", "full transfers with #{method}: from an older release, not a newer one" do
    with_next_debian(parameters) do |workload|
      upgrade_by_hand(member(1))
      expect_ok run_agent(member(1))
      expect_releases(new, old, old)

      transfers = full_transfers
      stop_for_full_transfer(member(1))
      expect_ok run_agent(member(1))
      expect full_transfers == transfers + 1, 'db1 has not copied the data of an older member'
      expect_releases(new, old, old)

      upgrade_by_hand(member(2))
      expect_ok run_agent(member(2))
      stop_for_full_transfer(member(3))
      expect run_agent(member(3)).output.include?("install the others' release here"), 'db3 names no way out'
      await_status(/no way back.*if db3\S+ cannot join, upgrade MariaDB there/)
      upgrade_by_hand(member(3))
      expect_ok run_agent(member(3))
      expect_releases(new, new, new)
      workload.wait_for_rows(5)
    end
  end
end
