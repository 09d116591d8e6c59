# frozen_string_literal: true

# What needs systemd, Puppet or machines of their own. spec/proxy has the other faults of proxies.
module Lab
  # What these have in common.
  class Scenario
    FLOATING_ADDRESS = '10.99.0.100'
    LOCKING = 'BEGIN; REPLACE jobs VALUES (1);'

    private

    def expect_transaction_to_survive(command)
      application_session(LOCKING) do |session, writer|
        writer.try('systemctl', '--no-block', *command.split)
        answer = ask_session(session, 'DO SLEEP(3); COMMIT; SELECT 1;')
        expect answer == '1', "systemctl #{command} has cut a short transaction: #{answer}"
        await_writer(other_than: writer)
        Shell.wait_until('the server to stop', seconds: NOTICED_SECONDS) { !Status.whole?(cluster.members) }
      end
      wait_until_restored
      expect_no_faults
    end

    def expect_stop_in_spite_of_long_work
      application_session(LOCKING) do |_, writer|
        Shell.step('a restart beside a transaction that never ends') do
          writer.run('timeout', 90, 'systemctl', 'restart', Settings::MARIADB_UNIT)
        end
      end
      expect_no_faults
    end

    def expect_blind_proxy_to_follow
      planned('switchover', 'db3', '--yes') # the last by name
      blind = proxies.last.tap(&:sign_off).machine
      blind.run('sh', '-c', "ip rule add dport 9200 blackhole && rm /var/lib/#{ProxyHost::UNIT}/writer")
      expect_ok run_on([blind])
      expect_writer member(3)
      await_status(/degraded.*open the members' health port for proxy2/m)
      blind.run(*%w[ip rule del dport 9200 blackhole])
      await_status(HEALTHY_WITH_PROXIES)
    end

    def start_keepalived
      text = File.read(File.join(Settings.project_dir, Haproxy::PAGE))[/^global_defs.*?(?=^```)/m]
      proxies.map(&:machine).each do |machine|
        machine.run('apt-get', '-qq', 'install', 'keepalived')
        machine.write('/etc/keepalived/keepalived.conf', text.sub('192.0.2.10', FLOATING_ADDRESS))
        machine.run('systemctl', 'restart', 'keepalived')
      end
    end

    def await_address(among = proxies)
      Shell.wait_until('a proxy to have the address', seconds: NOTICED_SECONDS, every: 0.5) do
        among.find { |proxy| proxy.machine.run('ip', 'address').include?(FLOATING_ADDRESS) }
      end
    end

    # The second session needs the lock of the first.
    def expect_address_to_move_without(unit)
      holder = await_address
      application_session("CREATE TABLE IF NOT EXISTS jobs (id INT PRIMARY KEY); #{LOCKING}",
                          "--host=#{FLOATING_ADDRESS}") do
        holder.machine.run('systemctl', 'stop', unit)
        await_address(proxies - [holder])
        application_session(LOCKING, "--host=#{FLOATING_ADDRESS}") do |session, _|
          expect_session(session, 'a new session')
        end
      end
      holder.machine.run('systemctl', 'start', unit)
    end

    def expect_full_proxy_in_status_log_and_metrics
      holder = await_address
      client = BalancedClient.new(holder, "--host=#{FLOATING_ADDRESS}")
      sessions = Array.new(5) { IO.popen(client.command, 'r+') }
      await_status(/degraded.*new clients of #{holder.machine.certname} wait/m)
      await_journal(holder.machine, ProxyHost::UNIT, /client=#{server.machine.address}:\d+ port=writer member=db/)
      metrics = Shell.run(*holder.inside, 'curl', '--noproxy', '*', "http://#{holder.address}:8405/metrics")
      expect metrics.include?('haproxy_frontend_current_sessions{proxy="writer"} 5'), 'the metrics lack the sessions'
    ensure
      sessions&.each(&:close)
    end
  end

  Scenario.define 'proxy-hosts', 'a proxy without health ports, one address with keepalived, and a full proxy' do
    behind_proxies do
      await_status(Scenario::HEALTHY_WITH_PROXIES)
      expect_blind_proxy_to_follow
      member(1).run('mariadb', '--execute', PooledClients::SCHEMA)
      parameters = { 'bind' => "#{Scenario::FLOATING_ADDRESS}:3306", 'metrics_bind' => '*:8405',
                     'log_connections' => true, 'max_connections' => 5 }
      change(ProxyHost::VALUES.merge('proxy_parameters' => parameters))
      expect_ok run_on(proxies.map(&:machine))
      start_keepalived
      ['keepalived', ProxyHost::UNIT].each { |unit| expect_address_to_move_without(unit) }
      expect_full_proxy_in_status_log_and_metrics
    end
  end
end
