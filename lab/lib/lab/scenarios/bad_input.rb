# frozen_string_literal: true

# What goes wrong around a member's run, and what the member must make of it.
module Lab
  # What several of these have in common.
  class Scenario
    # What a held start of the database reads until it is let go, and the folder of the drop-in by which it does.
    HOLD = '/run/hold-start'
    HOLD_UNIT = "/run/systemd/system/#{Settings::MARIADB_UNIT}.d".freeze

    # A member that is not yet in its cluster must say so in one failed resource, and do all else in its catalog.
    def expect_only_host_failed(run, saying:, applied: '90-extra.cnf')
      expect [4, 6].include?(run.code), "the run ended with #{run.code} (#{run.meaning}), not with failures"
      errors = run.output.lines.grep(/^(?:.*: )?Error: /)
      expect errors.any? { |line| line.match?(saying) }, "no error says #{saying.inspect}: #{errors.join}"
      expect run.output.include?("#{applied}]/ensure: defined"), 'the rest of the catalog was not applied'
      expect_no_dead_letters [run]
    end

    def expect_types_to_be_generated
      said = server.machine.run('puppet', 'generate', 'types', '--environment', 'production')
      missing = Dir.glob('*.rb', base: File.join(Settings.project_dir, 'lib/puppet/type')).reject do |file|
        server.machine.try('test', '-s', server.environment.path(".resource_types/#{file.sub(/rb\z/, 'pp')}")).ok?
      end
      expect missing.empty?, "not generated: #{missing.join(', ')}: #{said}"
    end

    def expect_run_to_warn_without_orchestrator
      server.stop_orchestrator
      run = expect_databases_untouched { run_agent(member(1)) }
      expect run.output.match?(/^Warning: .*orchestrator/i), 'no warning tells that the orchestrator cannot be reached'
      expect run.seconds < 60, "the run took #{run.seconds.round} s: it waited for the orchestrator, with all in place"
      server.start_orchestrator
      expect_ok [run, run_agent(member(1))]
      expect_whole
    end

    # Runs the first member's agent and kills it (-9) at the first line that matches: one the agent says, or one that
    # mariadbd says meanwhile.
    def kill_agent_at(moment, agent: nil, mariadbd: nil)
      machine = member(1)
      killed = false
      kill = lambda do |line, pattern|
        next if killed || !pattern&.match?(line)

        killed = machine.try('pkill', '-KILL', '-f', 'puppet agent').ok?
      end
      run = while_following(machine, Settings::MARIADB_UNIT, ->(line) { kill.call(line, mariadbd) }) do
        run_agent(machine, '--evaltrace') { |line| kill.call(line, agent) }
      end
      expect killed, "the agent could not be killed at #{moment}: its run ended with #{run.code} (#{run.meaning})"
      expect run.code == 128 + Signal.list['KILL'], "the killed agent ended with #{run.code} (#{run.meaning})"
      note "killed at #{moment}"
    end

    # Starts of the database in the block take until the block is over. (They last half a second, and the journal hands
    # over its lines four times a second: a run was at its end before it could be killed.)
    def holding_starts(machine)
      machine.run('bash', '-c', <<~SHELL)
        mkfifo #{HOLD}
        mkdir -p #{HOLD_UNIT}
        printf '[Service]\nExecStartPost=+/bin/cat #{HOLD}\n' > #{HOLD_UNIT}/90-hold.conf
        systemctl daemon-reload
      SHELL
      yield
    ensure
      machine.run('bash', '-c', <<~SHELL)
        timeout 60 bash -c 'echo > #{HOLD}'
        rm -r #{HOLD} #{HOLD_UNIT}/90-hold.conf
        systemctl daemon-reload
      SHELL
    end

    # Hands each new line of the unit's journal to on_line, from before the block begins until it has ended.
    def while_following(machine, unit, on_line)
      name = "follow-#{unit}"
      journal = IO.popen(machine.inside('bash', '-c', 'exec -a "$0" journalctl -f -n 0 -o cat -u "$1"', name, unit))
      reader = Thread.new { journal.each_line(&on_line) }
      yield
    ensure
      machine.try('pkill', '-f', name)
      reader&.join
      journal&.close
    end
  end

  Scenario.table 'first-runs', 'first runs that cannot succeed say why, and the cluster forms afterwards' do
    setup do
      manual_runs
      fresh_cluster
      run_rows { change('member_parameters' => { 'wait' => 10 }) }
      change({})
      expect_ok run_together
      expect_whole
      expect_run_to_warn_without_orchestrator
    end

    # The first three rows need a member's very first run, so each has its own member.
    row 'no-orchestrator', 'one resource fails, and the rest of the catalog is applied' do
      server.stop_orchestrator
      expect_only_host_failed run_agent(member(1)), saying: /#{Settings::ORCHESTRATOR_PORT}/
      server.start_orchestrator
    end

    row 'no-library', 'the same without the native library, which `puppet generate types` does not need' do
      server.machine.run('mv', library = server.environment.path('modules/galera/lib/puppet_x/galera/native'), '/root')
      expect_types_to_be_generated
      # The snapshot needs the library, too, and the site's option file comes after it.
      expect_only_host_failed run_agent(member(2)), saying: /plan_engine\.so/, applied: '50-galera.conf'
    ensure
      server.machine.run('rm', '-rf', server.environment.path('.resource_types'))
      server.machine.run('mv', '/root/native', library)
      server.machine.run('systemctl', 'reload', 'puppetserver') # it has cached the generated types
    end

    row 'unknown-cluster', 'a member of an undeclared cluster names those that are declared' do
      change('cluster' => 'cluster_that_nobody_declared', 'member_parameters' => { 'wait' => 10 })
      expect_only_host_failed run_agent(member(3)), saying: /cluster_that_nobody_declared.*#{Settings::CLUSTER}/
      cluster.renew([member(3).name], installed: true) # it has stored the wrong name
    end

    row 'include-missing', "my.cnf does not include the cluster's settings: no server starts outside of it" do
      change('member_parameters' => { 'wait' => Scenario::SHORT_WAIT })
      leave_out_include(*cluster.members)
      runs = run_together
      started = asked_of_all('SELECT @@wsrep_on').reject { |_, answer| answer.empty? }
      expect started.empty?, "servers were started, with wsrep_on #{started}"
      expect runs.any? { |run| run.output.match?(Scenario::NOT_READ) },
             "no run says which file is not read: #{runs.map(&:output).join}"
      put_include_back(*cluster.members)
    end
  end
end

Lab::Scenario.define 'agent-killed', 'kill -9 of an agent, again and again, in the middle: the next run goes on' do
  manual_runs
  fresh_cluster
  kill_agent_at 'a resource of the catalog', agent: /Db_snapshot_install\[shop\]: Starting to evaluate/
  kill_agent_at 'the first batch of the plan', agent: %r{File\[/etc/mysql/.*galera\.cnf\]/ensure: }
  holding_starts(member(1)) do
    kill_agent_at 'the start of the cluster', mariadbd: /#{Lab::Scenario::BOOTSTRAP_LINE}/
  end
  given = cluster_variables['grants']
  expect_ok run_together
  expect_whole
  expect cluster_variables['grants'] == given, 'another grant was given: the one that was used was taken for unused'
end

Lab::Scenario.define 'orchestrator-killed', 'kill -9 of the orchestrator in the middle: nothing lost, nothing twice' do
  manual_runs
  fresh_cluster
  note 'puppet agent -t on all members, the orchestrator killed whenever one of them gets on'
  lock = Mutex.new
  kills = 0
  kill = lambda do |line|
    next unless line.match?(/Package\[galera\]|Db_snapshot_install|Event\[install_complete\]|Galera_/)

    lock.synchronize do
      server.kill_orchestrator
      kills += 1
    end
  end
  keep(Lab::Shell.in_parallel(cluster.members) { |machine| Lab::AgentRun.new(machine).call(&kill) })
  expect kills.positive?, 'the orchestrator was never killed'
  server.start_orchestrator
  expect_ok run_together
  expect_whole
end
