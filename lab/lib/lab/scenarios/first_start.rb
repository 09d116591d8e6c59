# frozen_string_literal: true

# Settings with which mariadbd fails at the first start of a cluster.

module Lab
  # What these have in common.
  class Scenario
    MISSPELT = { 'max_conections' => 300 }.freeze

    private

    # Runs that fail, name the setting and start the server no more than once.
    def expect_named(runs, cause)
      said = runs.select { |run| run.output.include?(cause) }
      expect said.any?, "no run names #{cause}: #{runs.map { |run| run.output.lines.grep(/rror/).last }.join}"
      runs.each do |run|
        tries = run.output.lines.count { |line| line.match?(/Galera_bootstrap.*failed/) }
        expect tries <= 1, "#{run.name} tried to start the cluster #{tries} times"
      end
    end
  end
end

Lab::Scenario.define 'first-start-fails-late',
                     'the first start fails for a misspelt setting, then after Galera has begun: one try, no birth' do
  manual_runs
  fresh_cluster
  { 'max_conections' => Lab::Scenario::MISSPELT,
    'nowhere.sql' => { 'init_file' => '/nowhere.sql' } }.each do |cause, settings|
    change('member_parameters' => { 'wait' => Lab::Scenario::SHORT_WAIT,
                                    'override_options' => { 'mysqld' => settings } })
    expect_named(run_together, cause)
  end
  change({})
  expect_ok run_together
  expect_whole(restarts: 0..1)
end

Lab::Scenario.define 'settings-unwritable', 'the file of settings cannot be written: the grant is returned' do
  manual_runs
  fresh_cluster('member_parameters' => { 'wait' => Lab::Scenario::SHORT_WAIT })
  file = '/etc/mysql/mariadb.conf.d/80-galera.cnf'
  cluster.members.each { |machine| machine.run('mkdir', '-p', "#{file}/in-the-way") }
  expect_named(run_together, 'the bootstrap was skipped')
  cluster.members.each { |machine| machine.run('rm', '-r', file) }
  change({})
  expect_ok run_together
  expect_whole(restarts: 0..1)
end
