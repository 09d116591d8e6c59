# frozen_string_literal: true

# A power cut loses what was not synced. Acknowledged rows and the module's own files must not be among that.

module Lab
  # What these have in common.
  class Scenario
    # What the module writes on a member and on the orchestrator's host, as patterns.
    MEMBER_FILES = %w[
      etc/mysql/mariadb.conf.d/*galera* etc/systemd/system/mariadb.service.d/* etc/systemd/system/**/galera-watch*
      usr/local/lib/galera/* usr/local/sbin/galera-watch var/lib/galera-member/**/* var/lib/galera-watch/*
      {var/cache/puppet,opt/puppetlabs/puppet/cache}/state/galera/* var/lib/mysql/galera-*
    ].freeze
    SERVER_FILES = %w[
      etc/plan-orchestrator/**/* etc/systemd/system/**/plan-orchestrator* usr/bin/{plan-orchestrator,planctl}
      usr/local/sbin/plan-orchestrator-certificates
    ].freeze

    private

    # Owner, mode and content of each, by path.
    def fingerprints(machine, patterns)
      Dir.glob(patterns, base: machine.disk).to_h do |path|
        file = File.join(machine.disk, path)
        stat = File.lstat(file)
        content = stat.file? ? "#{stat.size} bytes, #{Digest::SHA256.file(file).hexdigest[0, 8]}" : stat.ftype
        [path, "#{stat.uid}:#{stat.gid} #{stat.mode.to_s(8)} #{content}"]
      end
    end

    # Cuts the power. Returns a sentence for each file that is different afterwards.
    def files_lost_in_cut(machines, patterns)
      note "power cut on #{names(machines)}"
      machines.each { |machine| NetworkCard.new(machine.name).power_off }
      Machine.kill(machines)
      machines.flat_map do |machine|
        before = fingerprints(machine, patterns)
        unmatched = patterns.select { |pattern| Dir.glob(pattern, base: machine.disk).empty? }
        expect unmatched.empty?, "#{machine.name} has no #{unmatched.join(', ')}"
        machine.drive.lose_power
        machine.drive.mount
        differences(before, fingerprints(machine, patterns)).map { |text| "#{machine.name}: #{text}" }
      end
    end

    def differences(before, after)
      (before.to_a - after.to_a + (after.to_a - before.to_a)).map(&:first).uniq.map do |path|
        "/#{path} was #{before.fetch(path, 'absent')} and is #{after.fetch(path, 'absent')}"
      end
    end
  end
end

Lab::Scenario.define 'power-cut-loses-unsynced', 'a power cut sends no packet, and keeps synced files only' do
  manual_runs
  fresh_cluster
  orderly, *others = cluster.members
  cluster.members.each do |machine|
    machine.write('/root/by-lab', 'text')
    machine.run('sh', '-c', 'cd /root && printf text >synced && sync synced . && printf text >unsynced')
  end
  orderly.shut_down
  connect = 'exec 3<>/dev/tcp/puppet/8140; sleep inf &>/dev/null </dev/null &'
  others.first.run('bash', '-c', connect)
  cut(*others)
  probe = server.machine.try('curl', '--verbose', '--max-time', 2, others.first.address).err
  expect !probe.include?('refused'), 'a machine without power has refused a connection'
  boot(*cluster.members)
  peers = server.machine.run('ss', '-Htn', 'state', 'established', 'dst', others.first.address)
  expect !peers.empty?, 'a machine without power has closed its connection'
  kept = cluster.members.map { |machine| machine.run('sh', '-c', 'cd /root && grep -l text *').split }
  expect kept == [%w[by-lab synced unsynced], %w[by-lab synced], %w[by-lab synced]], "the members kept #{kept}"

  note 'new disks leave no loop device behind'
  fresh_cluster
  Lab::Shell.wait_until('one loop device for each machine', seconds: 10) do
    images = Lab::Shell.run('losetup', '--list', '--noheadings', '--output', 'BACK-FILE').lines
    images.count { |image| image.start_with?(Lab::Settings.path('machines/')) } == Lab::Machine.all_existing.length
  end
end

Lab::Scenario.define 'power-cut-with-binary-logs', 'power fails everywhere right after a commit: the row is there' do
  binary_logs = { 'override_options' => { 'mysqld' => { 'log_bin' => 'mysql-bin' } } }
  fresh_cluster('member_parameters' => binary_logs)
  expect_ok run_together
  expect_whole
  member(1).run('mariadb', '--execute', 'CREATE TABLE shop.paid (id INT PRIMARY KEY)')
  [1, 2].each do |id|
    cluster.members.each(&:sync)
    sql = Lab::Sql.new(member(1))
    # InnoDB flushes its log every second: the commit comes when the earlier work is flushed, and the cut at once.
    sql.query("DO SLEEP(3); INSERT INTO shop.paid VALUES (#{id})")
    cut(*cluster.members)
    sql.close
    boot(*cluster.members)
    wait_until_restored
    expect_whole(restarts: 0..1)
    found = cluster.members.map { |machine| Lab::Status.query(machine, 'SELECT COUNT(*) FROM shop.paid').to_i }
    expect found.all?(id), "#{id} rows were acknowledged, and the members have #{found}"
  end
end

Lab::Scenario.define 'power-cut-after-member-run', "power fails right after a run: the module's files are all there" do
  manual_runs
  fresh_cluster(Lab::Scenario::BY_BACKUP)
  expect_ok keep(cluster.run(cluster.members))
  lost = files_lost_in_cut(cluster.members, Lab::Scenario::MEMBER_FILES)
  boot(*cluster.members)
  expect lost.empty?, lost.join("\n")
  expect_ok run_together
  expect_whole(restarts: 0..1)
end

# On ext4 any sync also saves the names of other files. That does not help /etc where /var is a file system of its own.
Lab::Scenario.define 'power-cut-with-separate-var', 'a run restores a drop-in, and the power fails: the file stays' do
  manual_runs
  formed_cluster
  machine = member(1)
  machine.run('rm', '/etc/systemd/system/mariadb.service.d/50-galera.conf')
  machine.run('sh', '-ec', <<~SHELL)
    for dir in /var/cache/puppet /var/lib/galera-member /var/lib/galera-watch; do
      mkdir -p /run/var$dir && cp -a $dir/. /run/var$dir && mount --bind /run/var$dir $dir
    done
  SHELL
  self.class.spoilt = true # its agent's state is lost
  machine.sync
  expect_ok keep([Lab::AgentRun.new(machine).call])
  lost = files_lost_in_cut([machine], Lab::Scenario::MEMBER_FILES.grep(/\Aetc/))
  boot(machine)
  expect lost.empty?, lost.join("\n")
end

Lab::Scenario.define 'power-cut-of-the-server', "the orchestrator's host loses power: its files and store are whole" do
  manual_runs
  formed_cluster
  server.machine.sync # Puppet's CA does not sync the certificates that it signs
  server.stop_orchestrator
  Dir.glob(Lab::Scenario::SERVER_FILES, base: server.machine.disk)
     .each { |path| FileUtils.rm_rf(File.join(server.machine.disk, path)) }
  server.machine.run('systemctl', 'daemon-reload')
  server.machine.sync
  expect_ok keep([Lab::AgentRun.new(server.machine).call])
  lost = files_lost_in_cut([server.machine], Lab::Scenario::SERVER_FILES)
  server.boot
  expect lost.empty?, lost.join("\n")

  note 'a member reports a later position, and the power fails again'
  member(1).run('mariadb', '--execute', 'CREATE OR REPLACE TABLE shop.later (id INT PRIMARY KEY)')
  stored = cluster_variables
  expect_ok keep([Lab::AgentRun.new(member(1)).call])
  reported = cluster_variables
  expect reported != stored, 'the run changed nothing in the store'
  cut(server.machine)
  server.boot
  expect cluster_variables == reported, "the store had #{reported} and has #{cluster_variables}"
  expect_second_run_changes_nothing
end

Lab::Scenario.define 'power-cut-in-table-swaps', 'power fails while RENAME swaps two tables: the cluster recovers' do
  formed_cluster(Lab::Scenario::BY_BACKUP)
  as_root(member(1), 'USE shop; CREATE TABLE a (id SERIAL PRIMARY KEY); CREATE TABLE b LIKE a')
  swap = 'RENAME TABLE a TO c, b TO a, c TO b; INSERT INTO a VALUES (NULL);'
  rows = 'SELECT (SELECT COUNT(*) FROM shop.a) + (SELECT COUNT(*) FROM shop.b)'
  [[member(3)], cluster.members].cycle(3) do |victims|
    keep_ledger do |ledger|
      wanted = as_root(member(1), rows).to_i + 50
      member(1).run('systemd-run', '--collect', '--unit=swaps', 'sh', '-c', "yes '#{swap}' | mariadb --force shop")
      Lab::Shell.wait_until('50 swaps', seconds: 120) { Lab::Status.query(member(1), rows).to_i >= wanted }
      cut(*victims)
      member(1).run('systemctl', 'stop', 'swaps') if victims.one?
      boot(*victims)
      expect_back_by_itself(ledger, restarts: 0..1)
      found = asked_of_all('SELECT COUNT(*) FROM shop.a UNION ALL SELECT COUNT(*) FROM shop.b')
      expect found.values.uniq.one? && as_root(member(1), rows).to_i >= wanted, "of #{wanted} rows, there are #{found}"
    end
  end
ensure
  self.class.spoilt = true
end
