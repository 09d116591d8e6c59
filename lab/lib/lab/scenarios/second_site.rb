# frozen_string_literal: true

require_relative '../outages/broken_share'

# docs/second-site.md, with two machines at each site.

module Lab
  # What these have in common.
  class Scenario
    SITE_SECONDS = 600

    private

    def second_site_guide
      Guide.new('docs/second-site.md', domain: Settings::DOMAIN)
    end

    # `site`: the machines that `db*` means. The block may change each command.
    def follow_site(heading, site = [])
      note "as documented: #{heading}"
      second_site_guide.steps(heading).each do |step|
        next declare_sites(step.text) if step.kind == 'puppet'

        Guide.commands(block_given? ? yield(step.text) : step.text).each do |command|
          await_archiving(command.line.split.last) if command.line.start_with?('puppet galera backup')
          await_status(/\A(?!.*was promoted)/m) if command.line.start_with?('puppet galera start')
          command.where == 'db*' ? expect_ok(run_on(site)) : type(command)
        end
      end
    end

    def declare_sites(text)
      text.start_with?('node') ? @nodes.concat(text.split(/^(?=node)/)) : @clusters << text.sub('=> 3', '=> 2')
      own = "node '#{server.machine.certname}' {\ninclude galera::orchestrator\n#{@clusters.join}}\n"
      manifest = [own, *@nodes].join.gsub("lookup('backup_key')", "'#{BACKUP_KEY}'")
      server.machine.write(server.environment.path(SITE), manifest)
    end

    def await_archiving(title)
      Shell.wait_until("#{title} to be healthy", seconds: SITE_SECONDS, every: 3) do
        server.machine.try(*server.machine.puppet, 'galera', 'status', title).ok?
      end
    end

    # Yields the first site's members and a Workload on them, when the replica db4 has caught up.
    def with_two_sites(values = {})
      self.size = 2
      fresh_cluster(values)
      self.class.spoilt = true
      empty_repository
      first = cluster.members
      cluster.renew(%w[db4], instead_of: [], installed: true)
      @nodes = []
      @clusters = ["galera::cluster { '#{Settings::CLUSTER}': cluster_size => 2 }\n"]
      follow_site('Set it up', cluster.members)
      yield first, Workload.new(first)
    end

    def await_replica(machine)
      Shell.wait_until("#{machine.name} to follow", seconds: SITE_SECONDS, every: 2) do
        health = machine.try('ruby', '-ropen-uri', '-e', 'print URI.open("http://127.0.0.1:9201/fresh").read')
        health.out.start_with?('following') && Status.query(machine, 'SELECT COUNT(*) FROM app.transactions').to_i > 10
      end
    end

    # Until the orchestrator knows that, too
    def await_ready_replica(machine)
      await_replica(machine)
      Shell.wait_until("#{machine.name} to be ready", seconds: SITE_SECONDS, every: 1) do
        metrics = server.machine.run('curl', '--silent', "#{ToldStatus::LOOPBACK}/metrics")
        metrics.match?(/_replica_ready\{.*"#{machine.certname}"\} 1$/)
      end
    end

    # The application moves with the site.
    def move_site(workload, replica, &)
      workload.keep do
        await_ready_replica(replica)
        follow_site('Move to the second site', &)
        note format('from the last write to the promoted server: %.0f s', Shell.now - workload.history.acknowledged_at)
      end
      continue_on(workload, [replica])
    end

    def continue_on(workload, machines)
      workload.machines = machines
      workload.keep { workload.wait_for_rows(ROWS) }
      expect_all_rows(workload)
    end

    def await_fences(machines)
      Shell.wait_until('the members to read the repository', seconds: SITE_SECONDS, every: 1) do
        machines.all? { |machine| machine.try('test', '-e', "/var/lib/galera-archive/#{BACKUP}/fence/armed").ok? }
      end
    end

    # A fake replica: the member writes the record of a promotion.
    def fake_promotion(machine)
      library = machine.run(*machine.puppet, 'config', 'print', 'libdir').strip
      machine.run('ruby', '-I', library, '-rpuppet', '-rpuppet_x/galera/backup/archiver', '-e', <<~RUBY)
        include PuppetX::Galera::Backup
        Sites::Records.new(Repository.new(Config.load('#{BACKUP}'))).add('promoted', 'fa4e')
      RUBY
    end

    def expect_fenced(machines)
      Shell.wait_until('a start to be refused', seconds: SITE_SECONDS, every: 2) do
        machines.any? { |machine| server_journal(machine).include?('this site refuses writes') }
      end
      expect machines.none? { |machine| Status.query(machine, 'SELECT 1') }, 'the old site has started'
    end
  end
end

Lab::Scenario.define 'second-site', 'a planned move to a replica, which grows into a cluster, and back again' do
  with_two_sites do |_, workload|
    move_site(workload, member(4))
    expect run_agent(member(4)).code.zero?, 'the old catalog has changed the promoted server'
    await_status(/the replica db4\S* was promoted/)
    start = server.machine.try(*server.machine.puppet, 'galera', 'start', Lab::Settings::CLUSTER)
    expect !start.ok? && start.err.include?('was promoted'), "`start` was not refused: #{start.to_a}"

    cluster.renew(%w[db5], instead_of: [member(2)], installed: true)
    @nodes.pop
    second = [member(4), member(5)]
    workload.keep { follow_site('Grow into a cluster', second) }
    continue_on(workload, second)

    follow_site('Bring the old site back')
    move_site(workload, member(1)) { |commands| commands.sub('cluster_1', 'cluster_2').gsub('db4', 'db1') }
  end
end

Lab::Scenario.define 'site-lost', 'a site and its Puppet Server lose power, and stay down after a forced promotion' do
  with_two_sites do |first, workload|
    workload.keep do
      await_replica(member(4))
      await_fences(first)
      cut(server.machine, *first)
    end
    follow_site('After the loss of the first site')
    kept = as_root(member(4), 'SELECT COUNT(*), (SELECT SUM(balance) FROM app.accounts) FROM app.transactions').split
    note "the replica has #{kept.first} of #{workload.rows} acknowledged transactions"
    expect kept.last == '0', 'the replica has a part of a transaction'
    as_root(member(4), 'CREATE USER till@localhost; GRANT INSERT ON app.* TO till@localhost')
    member(4).run('mariadb', '--user=till', '--execute', 'INSERT INTO app.transactions VALUES (-1)')

    server.boot
    boot(*first)
    first.each { |machine| expect_fenced([machine]) }
    await_status(/the replica db4\S* was promoted/)
    expect_fenced(first)
  end
end

Lab::Scenario.define 'fence-of-two-releases', 'members of two releases recover, and stay down after a promotion' do
  server.install_module(Lab::EarlierRelease.last)
  with_two_sites('galera::watcher::health_port' => 9200) do |first, workload|
    workload.keep { await_replica(member(4)) }
    await_fences(first)
    server.install_module(Lab::Release.find)
    expect_ok [orchestrator_run, *run_on([member(2)])]
    first.each do |blind|
      note "a power cut, and #{blind.name} lacks the repository"
      Lab::BrokenShare.unmounted([blind]) do
        await_status(/could not start the cluster after an outage/)
        cut(*first)
        boot(*first)
        Lab::Shell.wait_until('a recovery', seconds: Lab::Scenario::SITE_SECONDS) { Lab::Status.whole?(first) }
      end
      await_status(/\A(?!.*could not start the cluster after an outage)/m)
    end
    versions = first.map { |one| one.run('/usr/local/sbin/galera-watch', '--version')[/[\d.]+/] }
    expect versions.uniq.size == 2, "the members have the releases #{versions}"
    expect_all_rows(workload)

    cut(server.machine, *first)
    follow_site('After the loss of the first site')
    server.boot
    boot(*first)
    first.each { |machine| expect_fenced([machine]) }
  end
ensure
  server.boot unless server.machine.running?
  server.install_module(Lab::Release.find)
end

Lab::Scenario.define 'site-restored', 'the cluster is restored: the replica follows, and keeps its data' do
  with_two_sites do |first, workload|
    workload.keep { await_replica(member(4)) }
    planned('restore', '--yes')
    as_root(first.first, 'CREATE DATABASE later; CREATE TABLE later.one (id INT PRIMARY KEY) SELECT 1 AS id')
    Lab::Shell.wait_until('db4 to have the restored data', seconds: Lab::Scenario::SITE_SECONDS, every: 3) do
      Lab::Status.query(member(4), 'SELECT id FROM later.one').to_i == 1
    end
    expect as_root(member(4), 'SHOW DATABASES') == as_root(first.first, 'SHOW DATABASES'), 'db4 has other schemas'
    status = member(4).try(*member(4).puppet, 'galera', 'replica').out
    expect status.include?('[data_kept]'), "the replica says: #{status}"
  end
end

Lab::Scenario.define 'site-move-undone', 'a start by the override; a demotion is taken back, and then a promotion' do
  with_two_sites do |first, workload|
    workload.keep { await_ready_replica(member(4)) }
    member(4).run('systemctl', 'stop', 'galera-replica')
    Lab::BrokenShare.unmounted(first) do
      cut(*first)
      boot(*first)
      override = await_status(/waits with its start.*\n.*'touch /)[/'(touch .*?)'/, 1]
      first.each { |machine| machine.run('sh', '-c', override) }
      await_status(/\A\S+ healthy/, /the replica db4\S* no longer reports/)
    end
    expect planned('demote', '--yes', exit_code: 1).include?('no replica is ready'), 'a dead replica was not named'
    member(4).run('systemctl', 'start', 'galera-replica')
    await_ready_replica(member(4))
    await_status(/\A(?!.*cannot archive)/m)
    planned('demote', '--yes')
    await_status(/the cluster was demoted/)
    planned('start')
    continue_on(workload, first)

    follow_site('After the loss of the first site')
    await_status(/down.*\n *this site refuses writes/)
    follow_site('Take a move back')
    continue_on(workload, first)
    await_replica(member(4))
  end
end

Lab::Scenario.define 'promotion-stops-site', 'without `fenced`, all stop and stay down, also one without the share' do
  cluster_with_backups({ 'binlogs' => true, 'replicas' => true })
  self.class.spoilt = true
  scheduled_backup
  await_fences(cluster.members)
  blind = member(1)
  Lab::BrokenShare.unmounted([blind]) do
    fake_promotion(member(2))
    await_status(/the replica db2\S* was promoted/)
    cut(*cluster.members)
    boot(*cluster.members)
    expect_fenced([member(2), member(3)])
    run_together
    expect cluster.members.none? { |machine| Lab::Status.query(machine, 'SELECT 1') }, 'the old site has started'
  end
  member(2).run(*member(2).puppet, 'galera', 'promote', '--undo', '--force', '--yes')
  await_status(/was stopped by the promotion of db2/)
  planned('start')
  wait_until_restored
end
