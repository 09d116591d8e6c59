# frozen_string_literal: true

# The sizes that new members choose.
module Lab
  # What these have in common.
  class Scenario
    SIZES = 'SELECT @@innodb_buffer_pool_size >> 20, @@innodb_log_file_size >> 20, @@wsrep_slave_threads, ' \
            "REGEXP_SUBSTR(@@wsrep_provider_options, '(?<=gcache.size = )[0-9]+')"

    private

    def new_members_with(megabytes:, values: {})
      Disk.with_gigabytes(24) { fresh_cluster(values) }
      self.class.spoilt = true
      cluster.members.each { |machine| SmallMemory.show(machine, megabytes) }
    end

    def limit_service(machine, *settings)
      machine.write("/etc/systemd/system/#{Settings::MARIADB_UNIT}.d/limits.conf", ['[Service]', *settings].join("\n"))
      machine.run('systemctl', 'daemon-reload')
    end

    # Of the members in order: buffer pool, redo log, applier threads and gcache
    def expect_sizes(*wanted)
      found = asked_of_all(SIZES).values.map { |row| row.split.map(&:to_i) }
      expect found == wanted, "the sizes are #{found}, not #{wanted}"
    end

    def expect_start_with_less_memory(machine)
      SmallMemory.show(machine, 1024)
      machine.run('systemctl', 'restart', Settings::MARIADB_UNIT)
      journal = machine.run('journalctl', '-u', Settings::MARIADB_UNIT)
      expect journal.include?('memory has shrunk to 1024 MB'), 'the start does not explain its smaller pool'
    end
  end

  Scenario.define 'sizes', 'new members size themselves once, give way to the user, and start with less memory' do
    manual_runs
    new_members_with(megabytes: 3072)
    limit_service(member(2), 'MemoryMax=2G')
    member(3).write(SmallMemory.option_file(member(3).platform), "[server]\ninnodb-log-file-size = 64M\n")
    expect_ok run_together
    complete_address_lists
    chosen = [[1024, 384, 1, 384], [512, 256, 1, 384], [1024, 64, 1, 384]]
    expect_sizes(*chosen)

    SmallMemory.show(member(1), 8192)
    expect_second_run_changes_nothing
    expect_databases_untouched do
      change('member_parameters' => { 'override_options' => { 'mysqld' => { 'wsrep_slave_threads' => 3 } } })
      run_until_settled
      expect_everywhere('SELECT @@wsrep_slave_threads', /\A3\z/)
      change({})
      run_until_settled
    end

    note 'db3 loses its state directory'
    member(3).run('rm', '-r', '/var/lib/galera-member')
    run_until_settled
    member(3).run('systemctl', 'restart', Settings::MARIADB_UNIT)

    member(1).run('sh', '-c', 'systemctl stop mariadb && rm /var/lib/mysql/grastate.dat') # a donor has another redo log
    expect_start_with_less_memory(member(1))
    expect_sizes([128, 384, 1, 384], *chosen.drop(1))
  end

  Scenario.define 'small-members', 'members with 1 GB of memory form a cluster, back it up and rehearse a restore' do
    new_members_with(megabytes: 1024, values: backup_values(Scenario::ARCHIVING.merge('rehearse_every' => '1m')))
    cluster.members.each { |machine| SmallMemory.enforce(machine, 1024) }
    empty_repository
    peak = SmallMemory.peak(cluster.members) do
      run_until_settled
      wait_until_archiving
      as_root(member(1), 'CREATE DATABASE big; USE big; CREATE TABLE t (id INT PRIMARY KEY, n INT, text TEXT)')
      30.times do |part|
        as_root(member(1), "USE big; INSERT INTO t SELECT #{part}0000 + seq, 0, REPEAT('a', 999) FROM seq_1_to_10000")
      end
      planned('backup')
      as_root(member(1), 'UPDATE big.t SET n = 1 WHERE id % 50 = 0')
      archived_backup
      rehearse(/rehearsed +\d{4}.* to /)
    end
    note "the processes of a member had up to #{peak} MB"
    events = cluster.members.map { |machine| Cgroup.new(machine.name).memory_events }
    note "at the limit: #{events}"
    expect events.any? { |one| one[:reclaims].positive? }, 'no member has reached its limit: is it enforced?'
    expect events.all? { |one| one[:kills].zero? }, 'the kernel has killed a process for lack of memory'
  end
end
