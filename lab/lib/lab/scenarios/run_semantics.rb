# frozen_string_literal: true

# What an agent's run does with a member of a cluster, as spec/situations has it for a run without a server: here with
# one that compiles, keeps the reports and can be down, and with a database that must run on as the process it is.
module Lab
  # What the parts of it have in common.
  class Scenario
    # Each leaves every mariadbd alone, changes nothing, and says so in a report that the server gets.
    QUIET_RUNS = [
      %w[--noop], %w[--tags galera::host], %w[--tags event], %w[--tags service], %w[--skip_tags galera::host],
      %w[--evaltrace], %w[--use_cached_catalog]
    ].freeze

    def expect_quiet_run(machine, arguments)
      before = report_of(machine)
      run = expect_databases_untouched { run_agent(machine, *arguments) }
      what = "puppet agent -t #{arguments.join(' ')}"
      expect run.code.zero?, "#{what} ended with #{run.code} (#{run.meaning})"
      report = report_of(machine)
      expect report['transaction_uuid'] != before['transaction_uuid'], "#{what}: no report on the server"
      expect report['status'] == 'unchanged', "#{what}: its report says #{report['status']}"
    end

    def report_of(machine)
      server.last_report(machine.certname)
    end

    # The member keeps nothing of what its plan did, and has a catalog that stops the database unless the plan runs it.
    def expect_untouched_without_memory(machine)
      machine.run('find', "#{machine.platform.statedir}/galera", '-type', 'f', '-delete')
      expect_quiet_run(machine, %w[--tags service])
      expect_quiet_run(machine, %w[--skip_tags galera::host])
      expect_ok(expect_databases_untouched { run_agent(machine) })
      expect_quiet_run(machine, [])
    end

    # As the daemon runs it, which `-t` does not: with the catalog of the last run.
    DAEMONS_RUN = %w[puppet agent --onetime --no-daemonize --detailed-exitcodes --verbose --color=false
                     --logdest=console].freeze

    def expect_quiet_run_without_server(machine)
      server.machine.run('systemctl', 'stop', 'puppetserver')
      run = expect_databases_untouched { machine.try(*DAEMONS_RUN) }
      said = run.out + run.err
      expect run.ok?, "a run with a cached catalog ended with #{run.status}: #{said}"
      expect said.include?('Using cached catalog'), "the run does not say that its catalog is a cached one: #{said}"
    ensure
      server.machine.run('systemctl', 'start', 'puppetserver')
    end

    # A run when it starts, one more when it is asked for; and it ends with all that it started.
    def expect_daemon(machine)
      seen = report_of(machine)['transaction_uuid']
      daemon = [machine.platform.puppet, 'agent', '--no-daemonize', '--runinterval=3600']
      machine.run('systemd-run', '--unit=agent', *daemon)
      seen = expect_next_report(machine, seen, 'the daemon')
      machine.run('systemctl', 'kill', '--kill-whom=main', '--signal=USR1', 'agent')
      expect_next_report(machine, seen, 'the daemon, asked by USR1,')
    ensure
      machine.run('systemctl', 'stop', 'agent')
      expect machine.try('pgrep', '-f', 'puppet agent').out.empty?, 'an agent outlived its daemon'
    end

    def expect_next_report(machine, seen, who)
      Shell.wait_until("a report of #{who}", seconds: 120, every: 1) { report_of(machine)['transaction_uuid'] != seen }
      report = report_of(machine)
      expect report['status'] == 'unchanged', "#{who} reported #{report['status']}"
      report['transaction_uuid']
    end
  end

  Scenario.table 'member-runs', 'agent runs on a member of a formed cluster' do
    setup do
      manual_runs
      run_rows { formed_cluster }
    end

    row 'every-way', 'a member runs its agent in every way there is, and its database runs on' do
      machine = member(2)
      expect_quiet_run(machine, [])
      Scenario::QUIET_RUNS.each { |arguments| expect_quiet_run(machine, arguments) }
      note 'all that the member remembers of its plan is lost'
      expect_untouched_without_memory(machine)
      note 'the server is down'
      expect_quiet_run_without_server(machine)
      note 'the agent as a daemon'
      expect_databases_untouched { expect_daemon(machine) }
      expect_second_run_changes_nothing
    end

    row 'client-settings', "settings for root's own sessions change nothing in a run" do
      write_option_files(Scenario::SESSION_SETTINGS)
      begin
        expect_second_run_changes_nothing
        traces = cluster.members.select { |machine| File.exist?(File.join(machine.disk, 'root/session.log')) }
        expect traces.empty?, "#{names(traces)} wrote our queries to the log of root's sessions"
      ensure
        remove_option_files
      end
    end

    row 'stolen-certificate', 'who has but a certificate of the CA gets 403, and the audit a line' do
      stolen = StolenCertificate.new(server.machine, member(3), "web#{Time.now.to_i}.#{Settings::DOMAIN}")
      stolen.steal
      begin
        codes = []
        expect_databases_untouched do
          attempts_with(stolen, member(1)).each do |what, (attempt, code)|
            answer = attempt.call
            expect answer == [403, code], "#{what}: the answer was #{answer}, not 403 #{code}"
            codes << code
            expect refusals(stolen.certname) == codes,
                   "#{what}: the audit has #{refusals(stolen.certname)}, not #{codes}"
            note "#{what}: 403 #{code}, and a line in the audit"
          end
        end
        known = cluster.status['orchestrator']['members'].keys
        expect known.sort == cluster.members.map(&:certname).sort, "the orchestrator knows #{known}"
        expect_second_run_changes_nothing
      ensure
        stolen.give_back
      end
    end

    row 'plan-mistake', 'the server refuses a catalog whose plan has a mistake, with file and line' do
      machine = member(1)
      with_mistake_in_plan(machine) do
        # Else an agent that gets no catalog applies the last one.
        run = expect_databases_untouched { run_agent(machine, '--no-usecacheonfailure') }
        expect run.code == 1, "the run ended with #{run.code} (#{run.meaning}), though its plan has a mistake"
        expect run.output.match?(Scenario::TOLD), "the run does not quote the mistake: #{run.output}"

        without_planctl do
          note 'no planctl runs on the server: the member finds the mistake'
          run = run_agent(machine, '--no-usecacheonfailure')
          expect [4, 6].include?(run.code), "the run ended with #{run.code} (#{run.meaning}), not with failures"
          expect run.output.match?(Scenario::TOLD), "the run does not quote the mistake: #{run.output}"
          log = server.machine.run('cat', Scenario::SERVER_LOG)
          expect log.include?('the plan shop::tier was not checked'), 'the log of the server does not say so'
        end
      end
      expect_ok run_agent(machine)
      expect_whole
    end

    row 'root-password-unknown', 'a run whose login is denied fails at once, and its error names the fix' do
      expect_ok run_together # an earlier row or scenario may have left messages for the members
      with_root_password do
        run = run_agent(member(1))
        expect run.output.match?(/root cannot log in .*password.*#{Scenario::OPTION_FILE}/),
               'the run does not name the missing password, nor the file for it'
        expect [4, 6].include?(run.code), "it ended with #{run.code} (#{run.meaning}), not with a failure"
        expect run.seconds < 60, "it took #{run.seconds.round} s: it waited for what only an operator can change"
        write_option_files("[client]\npassword = '#{Sql::ROOT_PASSWORD}'\n")
        codes = run_together.to_h { |one| [one.name, one.code] }
        expect codes.values.all?(&:zero?), "with the password the exit codes are #{codes}, not all 0"
      end
      expect_whole
    end

    row 'reason-in-the-log-file', 'a start fails, and only the log file says why: the run quotes it' do
      machine = member(3)
      stop_database(machine)
      machine.run('install', '-d', '-o', 'mysql', '-g', 'mysql', File.dirname(Scenario::LOG_FILE))
      machine.write(Scenario::LOG_SETTING, <<~CONFIG)
        [mysqld]
        log_error = #{Scenario::LOG_FILE}
        init_file = /nowhere.sql
      CONFIG
      cause = %r{Can't .* file '/nowhere\.sql'}
      begin
        run = run_agent(machine)
        journal = machine.run('journalctl', '--no-pager', '--output=cat', '-u', Settings::MARIADB_UNIT)
        expect !journal.match?(cause), 'the journal has the reason, too: this shows nothing'
        expect run.output.match?(cause), 'the run does not say why the server did not start'
      ensure
        machine.run('rm', Scenario::LOG_SETTING)
      end
      expect_ok run_agent(machine)
      expect_whole
    end

    row 'reason-read-late', 'journald reads why a start failed only after the unit has failed' do
      machine = member(3)
      unit = '/etc/systemd/system/fails.service'
      machine.write(unit, <<~UNIT)
        [Service]
        Type=oneshot
        ExecStart=/bin/sh -c 'echo the reason; exit 1'
      UNIT
      machine.run('systemctl', 'daemon-reload')
      begin
        machine.run('systemctl', 'kill', '--signal=STOP', 'systemd-journald')
        expect !machine.try('systemctl', 'start', 'fails').ok?, 'the unit has started'
      ensure
        machine.run('systemctl', 'kill', '--signal=CONT', 'systemd-journald')
      end
      quoted = machine.run('ruby', '-I', machine.run('puppet', 'config', 'print', 'libdir').chomp, '-e', <<~RUBY)
        require 'puppet'
        require 'puppet_x/galera/mariadb/unit'
        unit = PuppetX::Galera::Unit.new('fails')
        puts unit.journal(10, unit.look.invocation)
      RUBY
      machine.run('systemctl', 'reset-failed', 'fails')
      machine.run('rm', unit)
      expect quoted == "the reason\n", "the module finds #{quoted.inspect} in the journal"
    end
  end
end
