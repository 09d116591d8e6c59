# frozen_string_literal: true

# The cluster comes back while the Puppet Server's host, and with it the orchestrator, stays off.

module Lab
  # What these have in common.
  class Scenario
    EMERGENCY_START = 'puppet galera emergency_start'
    CACHED_RUN = 'puppet agent --onetime --no-daemonize --verbose --use_cached_catalog'

    private

    # Returns its output. `code`: the exit codes that it may have.
    def emergency_command(machine, line, code: [0])
      note "#{machine.name}: #{line.gsub(/:[\w.]{60,}/, ':…')}"
      result = machine.try('bash', '-c', "cd; #{line}")
      output = result.err + result.out
      File.write(File.join(log_dir, 'commands.log'), "#{machine.name}# #{line}\n#{output}\n", mode: 'a')
      expect code.include?(result.status), "#{line} ended with #{result.status}: #{output}"
      result.out
    end

    def printed_line(machine, command)
      emergency_command(machine, command).lines.last.chomp
    end

    # The commands of each step of the page
    def emergency_steps
      steps = Guide.new('docs/emergency-start.md', domain: Settings::DOMAIN).steps('Start the cluster')
      steps.map { |step| Guide.commands(step.text).map(&:line) }
    end

    # The page's db3 stands for the member that the second step names. Yields after the first step.
    def follow_emergency_page
      (prepare,), (compare,), (start,), joins = emergency_steps
      lines = cluster.members.to_h { |machine| [machine.name.sub('db', 'LINE'), printed_line(machine, prepare)] }
      yield
      starter = named_starter(emergency_command(member(1), compare.gsub(/LINE\d/, lines), code: [0, 2]))
      line = printed_line(starter, start.gsub(/LINE\d/, lines))
      others = cluster.members.reject { |machine| machine.name == starter.name }
      others.zip(joins) { |machine, join| emergency_command(machine, join.sub('LINE', line)) }
    end

    def named_starter(output)
      name = output[/(\S+) starts the cluster/, 1] || output[/No known risk.* and (\S+) has the newest data/, 1]
      expect name, "no member is named that may start the cluster: #{output}"
      cluster.member(name)
    end

    def expect_logs_to_name_emergency_start(machine)
      output = machine.try('sh', '-c', "#{CACHED_RUN} 2>&1").out
      expect output.include?(EMERGENCY_START), "the agent run does not name the command: #{output}"
      Shell.wait_until('the watcher to name the command', seconds: NOTICED_SECONDS, every: 1) do
        machine.run('journalctl', '--no-pager', '-u', 'galera-watch').include?(EMERGENCY_START)
      end
    end

    # By the agent runs that watchers start. `grants`: how many there were before the outage.
    def expect_takeover(grants)
      Shell.wait_until('the orchestrator to take the cluster over', seconds: REPAIR_SECONDS, every: 2) do
        known = cluster_variables
        known['emergency_starts']&.any? && Status.whole?(cluster.members) &&
          known['nodes'].values.all? { |node| node.dig('report', 'local_state') == 'Synced' && !node['unproven'] }
      end
      expect cluster_variables.fetch('grants') == grants, 'the orchestrator has given another grant'
      expect_whole(restarts: 1..1)
    end

    def left_out_rows(machine)
      Status.query(machine, 'SELECT COUNT(*) FROM shop.left_out').to_i
    end

    def kept_copy?(machine)
      kept_copies_of(machine).any?
    end
  end
end

Lab::Scenario.define 'emergency-start', "the Puppet Server's host stays off: an operator starts the cluster" do
  with_ledger do |ledger|
    ledger.wait_for_rows(Lab::Scenario::ROWS)
    grants = cluster_variables.fetch('grants')
    without_server(*cluster.members) do
      forget_views # or Galera would come back by itself
      boot(*cluster.members)
      follow_emergency_page { expect_logs_to_name_emergency_start(member(2)) }
      expect_together
      ledger.wait_for_rows(Lab::Scenario::ROWS)
    end
    expect_takeover(grants)
    ledger.wait_for_rows(Lab::Scenario::ROWS)
  end
end

Lab::Scenario.define 'emergency-start-alone', 'members with newer rows miss an emergency start, and are replaced' do
  formed_cluster
  start = Lab::Scenario::EMERGENCY_START
  first, second, third = cluster.members
  first.run('mariadb', '--execute', 'CREATE OR REPLACE TABLE shop.left_out (id INT PRIMARY KEY)')
  grants = cluster_variables.fetch('grants')
  self.class.spoilt = true # members keep copies of their data
  without_server do
    first.run('systemctl', 'stop', Lab::Settings::MARIADB_UNIT)
    second.run('mariadb', '--execute', 'INSERT INTO shop.left_out VALUES (1)')
    [second, third].each(&:shut_down)

    emergency_command(first, "#{start} --prepare")
    output = emergency_command(first, "#{start} --yes", code: [2])
    risks = output[/--accept (\S+)/, 1]
    expect risks&.split(',')&.sort == [second, third].map { |one| "missing:#{one.certname}" }, "other risks: #{output}"
    line = printed_line(first, "#{start} --yes --accept #{risks}")
    # Beyond the position of the others, or Galera would not let them rejoin by themselves.
    first.run('mariadb', '--execute', "CREATE OR REPLACE TABLE shop.later (id INT PRIMARY KEY AUTO_INCREMENT);
                                       #{'INSERT INTO shop.later VALUES ();' * 20}")

    boot(second)
    wait_for_component(second, 'Primary')
    expect left_out_rows(second) == 1, 'db2 has not rejoined with its own row'
    emergency_command(second, "puppet galera emergency_join #{line}", code: [2])
    emergency_command(second, "puppet galera emergency_join #{line} --accept data:#{second.certname}")
    expect left_out_rows(second).zero? && kept_copy?(second), 'db2 has its own row, or no copy of it'
  end
  boot(third)
  expect_takeover(grants)
  expect left_out_rows(third).zero? && kept_copy?(third), 'db3 has its own row, or no copy of it'
end
