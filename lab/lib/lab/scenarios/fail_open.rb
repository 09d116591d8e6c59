# frozen_string_literal: true

require_relative '../outages/module_fault'

# The module's parts fail or work, and applications behind galera::haproxy go on.
module Lab
  # What these have in common.
  class Scenario
    HEALTHY_WITH_PROXIES = /\A\S+ healthy.*reached by proxy1\S+ proxy2/m

    private

    def expect_traffic_during(kind, machines, status)
      note "#{kind} on #{names(machines)}"
      ModuleFault.new(kind, machines).during do
        await_status(status)
        expect_unnoticed
        yield if block_given?
      end
      await_status(HEALTHY_WITH_PROXIES)
      expect_unnoticed
    end

    def expect_new_processes_to_agree(writer)
      proxies.zip(%w[reload restart]) { |proxy, verb| proxy.systemctl(verb) }
      expect_writer writer
      @clients.end_period # the restart has cut sessions
    end

    def expect_fallback_after_stop_of(writer)
      writer.run('systemctl', 'stop', Settings::MARIADB_UNIT)
      expect await_writer(other_than: writer).name == 'db1', 'the fallback is not the first member'
      writer.run('systemctl', 'start', Settings::MARIADB_UNIT)
      expect_writer member(1)
    end

    def expect_closed_port_to_move_writer
      writer = await_writer
      rule = %w[to 10.99.0.4/30 sport 3306 blackhole]
      writer.run('ip', 'rule', 'add', *rule)
      await_status(/#{writer.certname} has a port for clients that proxy1\S+ proxy2\S+ cannot reach/)
      await_writer(other_than: writer)
      expect planned('switchover', writer.certname, exit_code: 1).include?('cannot be the writer'), 'it is a candidate'
    ensure
      writer&.run('ip', 'rule', 'del', *rule)
    end

    def expect_port_checks_to_block_nobody
      writer = await_writer
      check = "for n in {1..110}; do head -c 1 </dev/tcp/#{proxies.first.address}/3306; done >/dev/null"
      Shell.run(*proxies.first.inside, 'bash', '-c', check)
      expect_writer writer
    end

    def health_answer(machine, request)
      machine.run('bash', '-c', 'exec 3<>/dev/tcp/127.0.0.1/9200; printf %s "$0" >&3; cat <&3', request)
    end

    def expect_careful_health_port(machine)
      expect !health_answer(machine, '').include?('node is synced'), "a late request passes for the writer's answer"
      machine.run('install', '--owner=nobody', '/dev/null', '/var/tmp/clustercheck.disabled')
      expect health_answer(machine, "GET /\n").include?('200 OK'), 'any account can disable the member'
      users = Status.query(machine, "SELECT USER FROM information_schema.PROCESSLIST WHERE COMMAND = 'Sleep'").split
      expect users.count('galera_watch').between?(2, 3), "the watcher polls as #{users}"
    ensure
      machine.run('rm', '-f', '/var/tmp/clustercheck.disabled')
    end

    def expect_locking_dump_to_finish
      Status.query(member(1), 'GRANT RELOAD ON *.* TO pooled')
      application_session('SET wsrep_sync_wait = 0; FLUSH TABLES WITH READ LOCK;', '--port=3307') do |session, _|
        expect ask_session(session, 'SELECT SLEEP(25);') == '0', 'the dump was cut'
      end
      expect_unnoticed
    end

    def expect_rebuild_to_spare_writer
      writer = cluster.member(member(3).run('my_print_defaults', '--mysqld')[/sst_donor=([^,]+)/, 1])
      planned('switchover', writer.certname, '--yes')
      expect_no_faults
      planned('rebuild', 'db3', '--discard', '--yes')
      donor = server_journal(member(3)).scan(/Selected \S+ \((\S+?)\)/).last.first
      expect donor != writer.certname, 'the writer was the donor'
      expect_unnoticed
    end
  end

  Scenario.define 'fail-open', "watchers, their logins and their table fail: the proxies' clients do not notice" do
    behind_proxies do
      await_status(Scenario::HEALTHY_WITH_PROXIES)
      planned('switchover', 'db3', '--yes') # the last by name
      all = cluster.members
      with_clients do
        expect_traffic_during(:hung_watchers, [member(3)], /degraded.*go to a fallback member/m)
        expect_traffic_during(:dead_watchers, all, /\A\S+ unknown/) { expect_new_processes_to_agree(member(3)) }
        expect_traffic_during(:root_password, all, %r{\A\S+ unknown.*/root/\.my\.cnf.*writer: db3}m)
        expect_traffic_during(:refused_login, all, %r{\A(?!\S+ down).*denies its watcher.*/root/\.my\.cnf.*fallback}m)
        expect_traffic_during(:locked_probe, all, /\A\S+ unknown.*locked/m)
        expect_traffic_during(:dropped_table, all, Scenario::HEALTHY_WITH_PROXIES)
      end
      ModuleFault.new(:dead_watchers, all).during { expect_fallback_after_stop_of(member(3)) }
      await_status(Scenario::HEALTHY_WITH_PROXIES)
      expect_closed_port_to_move_writer
      proxies.each { |proxy| proxy.systemctl('stop') }
      await_status(/degraded.*no proxy checks the members/m)
    end
  end
end
