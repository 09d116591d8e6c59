# frozen_string_literal: true

require_relative '../clients/balanced_client'
require_relative '../site/proxy_host'

# Two hosts with galera::haproxy, and the writer that the members choose for them.

module Lab
  # What these have in common.
  class Scenario
    private

    attr_reader :proxies

    def with_proxies
      expect_ok run_together
      ProxyHost.provide(cluster) do |hosts|
        @proxies = hosts
        yield
      end
    end

    def start_proxies
      server.apply_own_catalog
      expect Status.query(member(1), "CREATE OR REPLACE USER #{BalancedClient::ACCOUNT}"), 'no account was created'
      runs = run_on(proxies.map(&:machine))
      expect_ok runs
      expect runs.none? { |run| run.output.include?('Warning') }, 'the run on a proxy warns'
    end

    # nil if the connection fails
    def member_behind(proxy, *options)
      result = Shell.try(*BalancedClient.new(proxy).command, '--connect-timeout=45', *options,
                         '--execute=SELECT @@wsrep_node_name')
      expect !result.err.include?("system error: #{Errno::ETIMEDOUT::Errno}"), "#{proxy.machine.name} let a client hang"
      result.out[/\S+/]
    end

    # Returns the member on which both proxies agree. A connection that is on its way to a failed one is closed.
    def await_writer(other_than: nil)
      names = nil
      Shell.wait_until('both proxies to agree on a writer', seconds: REPAIR_SECONDS, every: 0.5) do
        names = proxies.map { |proxy| member_behind(proxy) }.uniq
        names.size == 1 && ![nil, other_than&.certname].include?(names.first)
      end
      cluster.member(names.first).tap { |machine| note "the writer is #{machine.name}" }
    end

    def expect_writer(machine)
      names = proxies.map { |proxy| member_behind(proxy) }
      expect names.uniq == [machine.certname], "the proxies lead to #{names}, and not to #{machine.name}"
    end

    # Both commands run on the writer: the first must move it, and the second must not bring it back.
    def expect_writer_to_move(fault, repair)
      old = await_writer
      note "on #{old.name}: #{fault}"
      old.run('sh', '-c', fault)
      new = await_writer(other_than: old)
      old.run('sh', '-c', repair)
      await_report_of_watcher(old, '"writer":"candidate"')
      expect_writer new
    end

    def await_report_of_watcher(machine, text)
      Shell.wait_until("the watcher of #{machine.name} to report #{text}", seconds: REPAIR_SECONDS, every: 0.5) do
        machine.run('sh', '-c', 'cat /run/galera-watch/*.status').include?(text)
      end
    end

    def expect_filtered_member_to_stay_out
      machine = await_writer
      machine.write('/etc/mysql/conf.d/filter.cnf', "[mysqld]\nbinlog_ignore_db = mysql\n")
      machine.run('systemctl', 'restart', Settings::MARIADB_UNIT)
      await_writer(other_than: machine)
      await_report_of_watcher(machine, 'leaves out the schema mysql')
    end

    def expect_proxy_to_need_access
      run = run_on([proxies.first.machine]).first
      expect !run.ok? && run.output.include?("'authorization' of galera::orchestrator"), 'the run names no cause'
      expect Status.query(member(1), "SHOW TABLES IN mysql LIKE 'galera_writer'").strip.empty?,
             'the table is there before anybody has asked for a writer'
    end

    # HAProxy checks the last member last, and prefers the first.
    def expect_switchover_and_restart_of_proxy
      planned('switchover', '--yes') if await_writer.name == 'db3'
      planned('switchover', 'db3', '--yes')
      await_status(/\A\S+ healthy/, /^  writer: db3/, /\A(?!.*notice)/m)
      proxies.first.systemctl('restart')
      expect_writer member(3)
    end

    def expect_proxy_to_keep_its_members
      change(ProxyHost::VALUES.merge('proxy_parameters' => { 'connect_wait' => 60 }))
      client_session(BalancedClient.new(proxies.first)) do |session, writer|
        run = run_on([proxies.first.machine]).first
        expect run.code == 2 && run.output.include?('it keeps those that it has'), 'the run does not warn, or fails'
        expect ask_session(session, 'SELECT 1;') == '1', 'the reload closed a connection'
        expect_writer writer
      end
    end

    def expect_readers_and_removal
      [{ 'read_bind' => '0.0.0.0:3307' }, { 'ensure' => 'absent' }].zip(proxies) do |parameters, proxy|
        server.environment.write_node(proxy.machine.certname, 'proxy_parameters' => parameters)
      end
      codes = Array.new(2) { run_on(proxies.map(&:machine)).map(&:code) }
      expect codes == [[2, 2], [0, 0]], "the runs on the proxies ended with #{codes}"
      readers = Array.new(9) { member_behind(proxies.first, '--port=3307') }.uniq
      expect readers.all? && readers.size == 2, "readers reach #{readers}"
      expect !proxies.last.machine.try('systemctl', 'is-active', ProxyHost::UNIT).ok?, 'the removed proxy runs'
    end
  end
end

Lab::Scenario.define 'writer', 'two proxies agree on the writer, also without an orchestrator' do
  formed_cluster
  change(Lab::ProxyHost::VALUES)
  with_proxies do
    expect_proxy_to_need_access
    start_proxies
    expect_switchover_and_restart_of_proxy
    server.stop_orchestrator
    expect_proxy_to_keep_its_members
    expect_writer_to_move('touch /var/tmp/clustercheck.disabled', 'rm /var/tmp/clustercheck.disabled')
    %w[read_only wsrep_desync].each do |name|
      expect_writer_to_move(*%w[ON OFF].map { |value| "mariadb -e 'SET GLOBAL #{name} = #{value}'" })
    end
    expect_writer_to_move(*%w[add del].map { |verb| "ip route #{verb} blackhole 10.99.0.4/30" }) # to the proxies
    expect_writer_to_move("systemd-run --unit=lock mariadb -e 'FLUSH TABLES WITH READ LOCK; DO SLEEP(600)'",
                          'systemctl stop lock')
    expect_writer_to_move('pkill -KILL -x mariadbd', 'systemctl start mariadb')
    expect_filtered_member_to_stay_out
    server.start_orchestrator
    expect_readers_and_removal
    await_status(/reached by proxy1/, /\A(?!.*proxy2)/m)
  end
  expect_whole
end
