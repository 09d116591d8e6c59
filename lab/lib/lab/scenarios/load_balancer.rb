# frozen_string_literal: true

require_relative '../clients/balanced_client'

# Clients behind HAProxy, as docs/load-balancers.md describes it.

module Lab
  # What these have in common.
  class Scenario
    HOOK = 'echo $GALERA_ACTION $GALERA_NODE_NAME >> /root/hooks'
    BALANCED = WATCHED.merge('galera::watcher::health_port' => 9200,
                             'member_parameters' => { 'drain_command' => HOOK, 'undrain_command' => HOOK }).freeze
    # Until Galera or the watcher notices, three checks, and a busy host
    CUT_SECONDS = 20
    # What the client says instead of "Lost connection", since servers offer TLS by default
    CUT_WITH_TLS = 'TLS/SSL error: unexpected eof'

    private

    def behind_haproxy
      formed_cluster
      change(BALANCED)
      expect_ok run_together
      expect Status.query(member(1), <<~SQL), 'the account could not be created'
        CREATE OR REPLACE DATABASE lb; CREATE TABLE lb.notes (id INT PRIMARY KEY);
        CREATE OR REPLACE USER #{BalancedClient::ACCOUNT}; GRANT ALL ON lb.* TO #{BalancedClient::ACCOUNT}
      SQL
      proxy = Haproxy.new(server.machine, cluster.members, log_dir)
      proxy.keep do
        await_status(/writer: db/) # until the first one is chosen, HAProxy may try a member that it has not checked
        yield proxy
      end
    end

    # Yields a session after these statements, and the member that has it.
    def client_session(client, statements = '')
      IO.popen(client.command, 'r+', err: %i[child out]) do |session|
        yield session, cluster.member(ask_session(session, "#{statements} SELECT @@wsrep_node_name;"))
      end
    end

    def ask_session(session, statements)
      session.puts(statements)
      expect session.wait_readable(NOTICED_SECONDS), "no answer to #{statements}"
      session.gets.to_s.chomp
    end

    def sessions_on(machine)
      Integer(Status.query(machine, "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE DB = 'lb'"))
    end

    # One session is idle, and one is in a transaction, until the drain has closed the first.
    def expect_open_transaction_to_finish(client)
      client_session(client, 'USE lb;') do |_idle, machine|
        client_session(client, 'USE lb; BEGIN; INSERT INTO notes VALUES (1);') do |writing, _|
          yield
          Shell.wait_until('the idle session to be closed', seconds: REPAIR_SECONDS, every: 0.5) do
            sessions_on(machine) < 2
          end
          answer = ask_session(writing, 'COMMIT; SELECT COUNT(*) FROM notes;')
          expect answer == '1', "the open transaction did not survive the drain: #{answer}"
        end
      end
    end

    def expect_hooks_once
      cluster.members.each do |machine|
        hooks = machine.run('sh', '-c', 'cat /root/hooks; rm /root/hooks').lines(chomp: true)
        wanted = %w[drain undrain].map { |action| "#{action} #{machine.certname}" }
        expect hooks == wanted, "the hooks of #{machine.name} wrote #{hooks}"
      end
    end

    # The member has just failed. The session must end, and the next one reach another member.
    def expect_clients_to_leave(client, session, machine)
      began = Shell.now
      session.puts('DO SLEEP(100);')
      expect session.wait_readable(CUT_SECONDS), "the session on #{machine.name} has not ended"
      answer = session.read
      expect answer.include?(CUT_WITH_TLS), "the session on #{machine.name} ended with: #{answer}"
      note format('its session ended after %<seconds>.1f s', seconds: Shell.now - began)
      client_session(client) { |_, other| expect other.name != machine.name, "#{machine.name} still gets clients" }
    end
  end
end

Lab::Scenario.define 'load-balancer', 'members restart by turns behind HAProxy: no client notices' do
  behind_haproxy do |proxy|
    client = Lab::BalancedClient.new(proxy)
    before = database_pids
    client.keep do
      client.wait_for_answers(20)
      expect_open_transaction_to_finish(client) { planned('restart', '--yes', '--timeout', '0') }
      await_end_of_work
      client.wait_for_answers(20)
    end
    note client.to_s
    expect_restarted_by_turns(before)
    expect client.failures.empty?, "attempts failed: #{client}"
    expect_hooks_once

    note 'HAProxy takes the clients off a member that is frozen or cut off'
    client_session(client) do |session, machine|
      signal_database(machine, 'STOP')
      expect_clients_to_leave(client, session, machine)
    ensure
      signal_database(machine, 'CONT')
    end
    wait_until_restored
    client_session(client) do |session, machine|
      others = cluster.members.reject { |other| other.name == machine.name }
      split([machine], others) { expect_clients_to_leave(client, session, machine) }
    end
    wait_until_restored
  end
  expect_whole
end
