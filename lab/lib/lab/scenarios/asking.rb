# frozen_string_literal: true

# How a member asks its own database server, and where it finds the reason of a failed start.

module Lab
  # What the parts of it have in common.
  class Scenario
    # What people put there for their own sessions. Each of these changes or prevents the client's output.
    SESSION_SETTINGS = <<~CONFIG
      [mysql]
      tee = /root/session.log
      table
      verbose
      html
      vertical
      safe-updates
      init-command = nonsense
      an-option-of-another-release = 1
      [client]
      host = 127.0.0.1
    CONFIG
    OPTION_FILE = '/root/.my.cnf'
    # Beside the cluster's own configuration, as Enterprise Linux has it from the beginning.
    LOG_SETTING = '/etc/mysql/mariadb.conf.d/95-log.cnf'
    LOG_FILE = '/var/log/mysql/error.log'

    private

    def write_option_files(text)
      cluster.members.each { |machine| machine.write(OPTION_FILE, text, mode: 0o600) }
    end

    def remove_option_files
      cluster.members.each { |machine| machine.run('rm', '-f', OPTION_FILE) }
    end

    # For the time of the block, on all members.
    def with_root_password
      alter = 'ALTER USER root@localhost IDENTIFIED'
      member(1).run('mariadb', '--execute', "#{alter} BY '#{Sql::ROOT_PASSWORD}'")
      yield
    ensure
      login = ['--no-defaults', "--password=#{Sql::ROOT_PASSWORD}"]
      member(1).run('mariadb', *login, '--execute', "#{alter} VIA unix_socket")
      remove_option_files
    end
  end
end

Lab::Scenario.define 'client-settings', "settings for root's own sessions change nothing in a run" do
  manual_runs
  formed_cluster
  write_option_files(Lab::Scenario::SESSION_SETTINGS)
  begin
    expect_second_run_changes_nothing
    traces = cluster.members.select { |machine| File.exist?(File.join(machine.disk, 'root/session.log')) }
    expect traces.empty?, "#{names(traces)} wrote our queries to the log of root's sessions"
  ensure
    remove_option_files
  end
end

Lab::Scenario.define 'root-password-unknown', 'a run that may not ask the server says so at once, and how to mend it' do
  manual_runs
  formed_cluster
  expect_ok run_together # an earlier scenario may have left messages for the members
  with_root_password do
    run = run_agent(member(1))
    expect run.output.match?(/root cannot log in .*password.*#{Lab::Scenario::OPTION_FILE}/),
           'the run does not name the missing password, nor the file for it'
    expect [4, 6].include?(run.code), "it ended with #{run.code} (#{run.meaning}), not with a failure"
    expect run.seconds < 60, "it took #{run.seconds.round} s: it waited for what only an operator can change"
    write_option_files("[client]\npassword = '#{Lab::Sql::ROOT_PASSWORD}'\n")
    codes = run_together.to_h { |one| [one.name, one.code] }
    expect codes.values.all?(&:zero?), "with the password the exit codes are #{codes}, not all 0"
  end
  expect_whole
end

Lab::Scenario.define 'reason-in-the-log-file', 'a start fails, and only the log file says why: the run quotes it' do
  manual_runs
  formed_cluster
  machine = member(3)
  stop_database(machine)
  machine.run('install', '-d', '-o', 'mysql', '-g', 'mysql', File.dirname(Lab::Scenario::LOG_FILE))
  machine.write(Lab::Scenario::LOG_SETTING, <<~CONFIG)
    [mysqld]
    log_error = #{Lab::Scenario::LOG_FILE}
    init_file = /nowhere.sql
  CONFIG
  cause = %r{Can't .* file '/nowhere\.sql'}
  begin
    run = run_agent(machine)
    journal = machine.run('journalctl', '--no-pager', '--output=cat', '-u', Lab::Settings::MARIADB_UNIT)
    expect !journal.match?(cause), 'the journal has the reason, too: this shows nothing'
    expect run.output.match?(cause), 'the run does not say why the server did not start'
  ensure
    machine.run('rm', Lab::Scenario::LOG_SETTING)
  end
  expect_ok run_agent(machine)
  expect_whole
end

Lab::Scenario.define 'reason-read-late', 'journald reads why a start failed only after the unit has failed' do
  formed_cluster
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
