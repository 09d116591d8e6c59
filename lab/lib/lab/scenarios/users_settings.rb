# frozen_string_literal: true

# What users give to `override_options`, and the my.cnf that they have: the database reads it as they said it, and
# nothing of that puts a member out of its cluster, or its traffic into the clear.
module Lab
  # What the parts of it have in common.
  class Scenario
    MY_CNF = '/etc/mysql/my.cnf'
    # As puppetlabs-mysql writes its end, unless told otherwise.
    WITHOUT_OURS = "[client]\nport = 3306\n\n!includedir /etc/mysql/conf.d/\n"
    NOT_READ = %r{does not read /etc/mysql/mariadb\.conf\.d/80-galera\.cnf.*/etc/mysql/my\.cnf includes only}
    TRICKY = { 'a' => ' blanks ', 'b' => 'C:\new', 'c' => %q(it's "so" # really), 'd' => 'là', 'e' => '"in quotes"',
               'f' => '[x]=!;' }.freeze
    USERS_OPTIONS = {
      'mysqld' => { 'wsrep_provider_options' => '"gcache.size=256M"', 'replicate-ignore-db' => %w[a b], 'nice' => nil,
                    'skip-name-resolve' => true, 'max_connections' => '222', 'binlog_format' => 'row' },
      'client' => { 'password' => 'Passw#ord' },
      'tricky' => TRICKY
    }.freeze

    # As a unit of the user's own does it, behind the back of start-mariadbd.
    START_OUTSIDE = <<~SHELL.freeze
      set -e
      unit=/run/systemd/system/#{Settings::MARIADB_UNIT}.d
      mkdir -p "$unit"
      printf '[Service]\nExecStart=\nExecStart=/usr/sbin/mariadbd --wsrep-on=OFF\n' > "$unit/zzz-own.conf"
      systemctl daemon-reload
      systemctl restart #{Settings::MARIADB_UNIT}
      mariadb --execute 'CREATE DATABASE outside'
      rm "$unit/zzz-own.conf"
      systemctl daemon-reload
    SHELL

    # As the message has it.
    EMPTY_DATADIR = <<~SHELL
      set -e
      mv /var/lib/mysql /var/lib/mysql.saved
      install -d -o mysql -g mysql /var/lib/mysql
      mariadb-install-db --user=mysql
    SHELL

    private

    def leave_out_include(*machines)
      machines.each do |machine|
        machine.run('bash', '-c', "mv #{MY_CNF} #{MY_CNF}.whole && printf '%s' \"$1\" > #{MY_CNF}", 'sh', WITHOUT_OURS)
      end
    end

    def put_include_back(*machines)
      machines.each { |machine| machine.run('mv', '-f', "#{MY_CNF}.whole", MY_CNF) }
    end

    # The answer of one statement on each member, by its name.
    def asked_of_all(statement)
      cluster.members.to_h { |machine| [machine.name, Status.query(machine, statement).to_s.strip] }
    end

    def expect_everywhere(statement, pattern)
      answers = asked_of_all(statement)
      expect answers.values.all? { |answer| answer.match?(pattern) },
             "#{statement} is #{answers}, not #{pattern.inspect}"
    end

    def expect_read_as_given(machine)
      found = machine.run('my_print_defaults', 'client', 'tricky').b.lines(chomp: true)
      given = USERS_OPTIONS['client'].merge(TRICKY, 'e' => 'in quotes')
      wanted = given.map { |name, value| "--#{name}=#{value}".b }
      expect found == wanted, "#{machine.name} reads #{found - wanted}, not #{wanted - found}"
    end
  end

  Scenario.table 'kept-out', 'a server that does not fit the cluster stays out of it, and keeps its data' do
    setup do
      manual_runs
      run_rows { formed_cluster }
    end

    row 'include-vanishes', 'my.cnf of a living member loses its include: no server starts outside of the cluster' do
      keep_ledger do |ledger|
        ledger.wait_for_rows(Scenario::ROWS)
        leave_out_include(member(1))
        note 'somebody restarts db1'
        member(1).try('timeout', 120, 'systemctl', 'restart', Settings::MARIADB_UNIT)
        expect component(member(1)).nil?, 'the server of db1 runs outside of the cluster'
        ledger.wait_for_rows(Scenario::ROWS)
        declare('member_parameters' => { 'wait' => Scenario::SHORT_WAIT })
        run = run_agent(member(1))
        expect run.output.match?(Scenario::NOT_READ), "the run does not say which file is not read: #{run.output}"
        put_include_back(member(1))
        declare
        expect_ok run_agent(member(1))
        expect_whole
      end
    end

    row 'ran-outside', 'a member was started without Galera: it is stopped, and the rows that it alone has are kept' do
      keep_ledger([member(2), member(3)]) do |ledger|
        ledger.wait_for_rows(Scenario::ROWS)
        member(1).run('bash', '-c', Scenario::START_OUTSIDE)
        run = run_agent(member(1))
        expect run.output.match?(/ran without Galera.*save the data that you need/), 'the run does not say what to do'
        expect component(member(1)).nil?, 'the server of db1 still takes writes'
        expect File.directory?("#{member(1).disk}/var/lib/mysql/outside"), 'what was written there is gone'
        member(1).run('bash', '-c', Scenario::EMPTY_DATADIR)
        expect_ok run_agent(member(1))
        expect_whole
      end
    end

    row 'wrong-cluster-name',
        "a user's own file names another cluster: nothing is restarted or started until it is taken out" do
      keep_ledger do |ledger|
        ledger.wait_for_rows(10)
        short = { 'wait' => Scenario::SHORT_WAIT }
        server.environment.write_node(member(3).certname, 'extra_settings' => 'wsrep_cluster_name = another',
                                                          'member_parameters' => short)
        run = expect_databases_untouched { run_agent(member(3)) }
        says = /wsrep_cluster_name = 'another', but .* overridden in .*90-extra\.cnf/
        expect run.output.match?(says) && !run.ok?, "the run of db3 does not fail with the name: #{run.meaning}"
        cut(member(3))
        boot(member(3))
        run = run_agent(member(3))
        expect component(member(3)) != 'Primary', 'db3 is in a cluster'
        expect run.output.match?(says), "the run of db3 does not say so: #{run.output}"
        note 'the name is taken out'
        server.environment.write('cluster_size' => Scenario::MEMBERS)
        expect_ok run_agent(member(3))
        expect_whole
      end
    ensure
      server.environment.write('cluster_size' => Scenario::MEMBERS)
    end

    row 'standalone-data', 'a server with a table in its own schema, in `test` or in `mysql`' do
      cluster.renew([member(2).name], installed: true)
      @bootstraps = self.class.bootstraps(cluster.members) # without those that the lost disk told of
      keep_ledger([member(1), member(3)]) do |ledger|
        { 'mine' => 'CREATE DATABASE mine;', 'test' => 'DROP DATABASE mine; CREATE DATABASE IF NOT EXISTS test;',
          'mysql' => 'DROP DATABASE test;' }.each do |schema, first|
          make_standalone(member(2), "#{first} CREATE TABLE #{schema}.customers (id INT PRIMARY KEY);")
          run = run_in_vain(member(2)).first
          expect run.output.match?(/it has data that was never in a cluster/),
                 "db2 does not say what it has: #{run.output.lines.grep(/waiting/).join}"
          expect held_data(member(2)).positive? && component(member(2)).nil?, 'the table is gone, or db2 has joined'
        end
        note 'it is made empty, but for the folder of binary logs that is left'
        member(2).run('bash', '-c', <<~SHELL)
          systemctl stop mariadb
          mv /var/lib/mysql /var/lib/mysql.old && mariadb-install-db --user=mysql >/dev/null
          install -d -o mysql -g mysql /var/lib/mysql/binlog
          printf '\\376bin' > /var/lib/mysql/binlog/mysql-bin.000001
        SHELL
        expect_ok run_agent(member(2))
        ledger.wait_for_rows(5)
      end
      expect_whole
    end
  end
end

Lab::Scenario.define 'users-settings',
                     "the user's settings are in force to the letter, beside those of TLS, and none displaces these" do
  manual_runs
  fresh_cluster('member_parameters' => { 'override_options' => Lab::Scenario::USERS_OPTIONS })
  expect_ok run_together
  expect_whole
  expect_everywhere 'SELECT @@wsrep_provider_options', /gcache\.size = 256M.*socket\.ssl = YES/m
  expect_everywhere 'SELECT @@max_connections, @@skip_name_resolve, @@binlog_format', /\A222\t1\tROW\z/
  expect_everywhere "SHOW GLOBAL VARIABLES LIKE 'replicate_ignore_db'", /a,b/
  cluster.members.each { |machine| expect_read_as_given(machine) }
  mode = member(1).run('stat', '--format=%a %U:%G', '/etc/mysql/mariadb.conf.d/80-galera.cnf').strip
  expect mode == '640 root:mysql', "the file with a password is of mode #{mode}"
  expect_second_run_changes_nothing

  note 'a setting that no cluster can have'
  options = Lab::Scenario::USERS_OPTIONS
  declare('member_parameters' => {
            'override_options' => options.merge('mysqld' => options['mysqld'].merge('innodb_autoinc_lock_mode' => 1))
          })
  run = expect_databases_untouched { run_agent(member(1)) }
  says = 'innodb_autoinc_lock_mode = 1 in [mysqld] is not used: Galera needs 2'
  expect run.output.include?(says) && !run.ok?, "the run does not fail with '#{says}': #{run.meaning}"
  declare('member_parameters' => { 'override_options' => options })
  expect_ok run_agent(member(1))
  expect_whole
end
