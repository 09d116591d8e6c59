# frozen_string_literal: true

Lab::Scenario.define 'pause', 'a paused cluster is left alone, and catches up when it is resumed' do
  with_ledger do |ledger|
    file = '/etc/mysql/mariadb.conf.d/80-galera.cnf'
    edited = -> { member(1).run('cat', file).include?('edited by hand') }
    tuned = -> { member(1).run('mariadb', '-Ne', 'SELECT @@max_connections').strip == '321' }
    starts = server_starts
    planned('stop', '--yes', '--noop')
    note planned('pause', '--reason', 'repairs', '--yes', '--timeout', '2m')

    note 'an edited option file, changed settings, and a stopped server'
    member(1).run('sh', '-c', "echo '# edited by hand' >> #{file}")
    change_options({ 'mysqld' => { 'max_connections' => 321 } })
    stop_database(member(3))
    runs = run_together
    expect_ok runs
    expect runs.all? { |run| run.output.match?(/is paused by \S+: repairs/) }, "no word of it: #{runs.first.output}"
    expect edited.call, 'the option file was written'
    expect !tuned.call, 'the setting was applied'
    note await_status(/: degraded/, /notice: the cluster is paused/)
    expect planned('start', exit_code: 1).include?('is paused'), 'a start is refused for another reason'
    expect server_starts == starts, 'a server was started'

    note planned('resume', '--yes', '--timeout', '2m')
    expect_back_by_itself(ledger, restarts: 0..0)
    Lab::Shell.wait_until('the setting and the option file', seconds: 90, every: 2) { tuned.call && !edited.call }
    await_end_of_work
    expect server_starts.first(2) == starts.first(2), 'a running server was restarted'

    note 'all servers stop during a pause, and recover when its time is over'
    planned('pause', '--yes', '--timeout', '2m')
    starts = server_starts
    cluster.members.each do |machine|
      ledger.wait_for_rows(5)
      stop_database(machine)
    end
    expect_ok run_agent(member(3))
    note await_status(/: down/, /notice: the cluster is paused/)
    expect server_starts == starts, 'a server was started'
    planned('pause', '--for', '5s', '--yes')
    expect_back_by_itself(ledger, restarts: 1..1)
  end
end
