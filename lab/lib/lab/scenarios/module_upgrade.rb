# frozen_string_literal: true

require 'tmpdir'

module Lab
  # Releases with other plans and programs.
  class Scenario
    # Where plans refer to actions
    NAME_LISTS = /^ *(?:action \w+ unless|shares|offers) ((?:.*,\n)*.*)/

    # Puts a release of this version, with other plan texts, on the server.
    def roll_out(version)
      Dir.mktmpdir { |dir| server.install_module(release_with_other_plans(version, dir)) }
    end

    # The release under test, whose plans have a variable and a queue more each, and another name for one action. Its
    # programs end with the version.
    def release_with_other_plans(version, dir)
      Shell.run('tar', '-C', dir, '-xzf', Release.find.path)
      plans = Dir.glob("#{dir}/*/plans/**/*.plan")
      expect !plans.empty?, 'the module has no plans to change'
      referenced = plans.flat_map { |plan| File.read(plan).scan(NAME_LISTS) }.join(' ').scan(/\w+/)
      plans.each { |plan| File.write(plan, other_plan(File.read(plan), version, referenced)) }
      Dir.glob("#{dir}/*/files/bin/{plan-orchestrator,galera-watch}").each do |program|
        File.write(program, version, mode: 'a')
        File.write("#{program}.sha256", "#{Digest::SHA256.file(program)}\n")
      end
      Shell.run('tar', '-C', dir, '-czf', "#{log_dir}/#{version}.tar.gz", *Dir.children(dir))
      Release.new("#{log_dir}/#{version}.tar.gz")
    end

    # Actions that others refer to keep their names. A plan cannot redeclare its parent's variable or queue.
    def other_plan(text, version, referenced)
      suffix = version.tr('.', '_')
      heir = text[/^plan ([\w:]+)[^{]* inherits galera::/, 1]
      added = [added_variable(version), *heir&.split('::')].join('_')
      additions = "\n  Integer $#{added} = 1\n  queue Integer also_#{added}\n"
      text.sub(/^plan [^{]*\{/) { |opening| opening + additions }
          .sub(/^ *action \K\w+/) { |name| referenced.include?(name) ? name : "#{name}_of_#{suffix}" }
    end

    def added_variable(version)
      "added_in_#{version.tr('.', '_')}"
    end

    # The members and the orchestrator run the plans of this version: each has the variable that it added. So do the
    # programs.
    def expect_release(version)
      ending = server.machine.run('sh', '-c', 'tail -c 20 /proc/$(systemctl show -P MainPID plan-orchestrator)/exe')
      expect ending.b.end_with?(version), "after the upgrade to #{version} the old orchestrator runs"
      name = added_variable(version)
      expect cluster_variables.key?(name), "the orchestrator's cluster has no variable #{name}"
      cluster.members.each do |machine|
        state = machine.run('sh', '-c', "cat #{machine.platform.statedir}/galera/*.json")
        expect state.include?(%("#{name}":)), "the state of #{machine.name} has no variable #{name}"
      end
    end

    # What a change of plans must not change: roles, conversations, the map, grants.
    def remembered
      members = cluster.status['members'].to_h do |member|
        [member['certname'], [member['role'], member['orchestrator']&.slice('incarnation', 'former_incarnations')]]
      end
      { 'members' => members, 'cluster' => cluster_variables.slice('map_number', 'grants', 'right', 'last_start') }
    end

    # What the block does leaves every mariadbd as it was, and the cluster with all that it remembered.
    def expect_nothing_lost(&)
      before = remembered
      expect_databases_untouched(&)
      after = remembered
      expect after == before, "what was remembered has changed: #{before} became #{after}"
      letters = cluster.status.dig('orchestrator', 'dead_letters')
      expect letters == [], "the orchestrator has dead letters: #{letters.inspect}"
      expect_whole
    end

    def orchestrator_run
      note "puppet agent -t on the orchestrator's host"
      keep([AgentRun.new(server.machine).call]).first
    end
  end
end

Lab::Scenario.define 'module-upgrade',
                     'another release, members first and then orchestrator first: no restart, and all rows are there' do
  manual_runs
  with_ledger do
    roll_out('0.1.901')
    note 'members first'
    expect_nothing_lost { expect_ok [*run_together, orchestrator_run, *run_together] }
    expect_release('0.1.901')

    roll_out('0.1.902')
    note 'orchestrator first'
    expect_nothing_lost { expect_ok [orchestrator_run, *run_together, orchestrator_run] }
    expect_release('0.1.902')

    note 'and back'
    server.install_module(Lab::Release.find)
    expect_nothing_lost { expect_ok [orchestrator_run, *run_together] }
  end
ensure
  server.install_module(Lab::Release.find)
end
