# frozen_string_literal: true

require_relative '../checks/changed_defaults'

module Lab
  # What these have in common.
  class Scenario
    private

    # The plain server needs Debian's packages.
    def expect_documented_defaults(machine)
      return if machine.platform.imitation

      complaints = ChangedDefaults.of(machine).complaints
      expect complaints.empty?, "#{machine.name}: #{complaints.join("\n")}"
    end

    # A server of their own, that nobody knows of, gets a row.
    def write_by_hand(machine)
      machine.run('bash', '-euc', <<~'SHELL')
        cd /tmp
        mariadbd --user=mysql --wsrep-on=OFF --wsrep-provider=none --skip-networking \
                 --socket=/tmp/by-hand --pid-file=/tmp/by-hand.pid &
        until mariadb --socket=/tmp/by-hand --execute 'DO 0' 2>/dev/null; do kill -0 $!; sleep 0.1; done
        mariadb --socket=/tmp/by-hand --execute "INSERT INTO shop.products VALUES (6, 'figs', 1)"
        kill "$(cat /tmp/by-hand.pid)"
        wait
      SHELL
    end

    # By the donors' journals, which name whom they sent it to.
    def whole_transfer?(joiner)
      address = Settings.address(joiner.name)
      cluster.members.any? do |machine|
        journal = machine.run('journalctl', '-u', Settings::MARIADB_UNIT, '--no-pager', '--output=cat')
        journal.lines.grep(/\bwsrep_sst_\w+ --role 'donor' --address '#{Regexp.escape(address)}/)
               .any? { |line| !line.include?('--bypass') }
      end
    end
  end
end

Lab::Scenario.define 'formation-one-state', 'the same snapshot everywhere: a whole transfer only to who changed it' do
  manual_runs
  fresh_cluster('member_parameters' => { 'wait' => 5 })
  stranger = member(3)
  server.environment.write_node(stranger.certname, 'member_kind' => 'galera::follower')
  expect_ok first = run_agent(stranger)
  expect first.output.match?(/waiting for/i), 'the first run of the follower does not say what it waits for'
  expect Lab::Status.wsrep(stranger).nil?, 'the follower runs a database although there is no leader'
  write_by_hand(stranger)
  [1, 2, 3].each { |number| expect_ok run_agent(member(number)) }
  expect_whole
  expect role_of(stranger).to_i.positive?, 'the follower has become the leader'
  whole = cluster.members.select { |machine| whole_transfer?(machine) }
  expect whole.map(&:name) == [stranger.name], "all of the state went to #{whole.map(&:name).join(', ')}"
  sums = cluster.members.map { |machine| Lab::Status.query(machine, 'CHECKSUM TABLE shop.products, shop.orders') }
  expect sums.uniq.one?, "the rows differ: #{sums}"
ensure
  declare
end

# formation-one-state has the order 1-2-3.
Lab::Scenario.define 'reverse-order', 'one agent run after another, as 3-2-1: one bootstrap' do
  manual_runs
  fresh_cluster
  cluster.members.reverse_each { |machine| expect_ok run_agent(machine) }
  expect_whole
  note 'who came first hears in its next run who else is there'
  expect_ok run_together
end

Lab::Scenario.define 'second-run', 'a second run on all members: exit codes 0, no change, no database stopped' do
  formed_cluster
  expect_second_run_changes_nothing
  expect_documented_defaults(member(1))
end
