# frozen_string_literal: true

# Changed settings: those that need no restart, those that do, and those that the server refuses.

require 'yaml'

module Lab
  # What these have in common.
  class Scenario
    # mariadbd --help accepts it.
    FAILS_AT_START = { 'max_connections' => 250, 'init_file' => '/etc/mysql/site.sql' }.freeze

    private

    def change_options(options)
      change('member_parameters' => { 'override_options' => options })
    end

    # A section of docs/settings.md. The lab's own manifest gets the `override_options` of the manifest there.
    def follow_settings(heading)
      note "as documented: #{heading}"
      Guide.new('docs/settings.md', domain: Settings::DOMAIN).steps(heading).each do |step|
        next take(step) if step.kind == 'console'

        change_options(YAML.safe_load(step.text[/override_options => (.*),$/, 1].gsub(' =>', ':')))
      end
    end

    def expect_in_files(text, machines = cluster.members, there: true)
      wrong = machines.reject { |machine| machine.run('cat', PLAN_OPTION_FILE).include?(text) == there }
      expect wrong.empty?, "the option file of #{names(wrong)} #{there ? 'lacks' : 'has'} '#{text}'"
    end

    def expect_failed_with(runs, text)
      silent = runs.reject { |run| !run.ok? && run.output.include?(text) }
      expect silent.empty?, "the run of #{names(silent)} does not fail with '#{text}'"
    end
  end
end

Lab::Scenario.define 'settings', 'docs/settings.md to the letter: at once, in turn, and refused' do
  manual_runs
  with_ledger do |ledger|
    ledger.wait_for_rows(10)
    expect_databases_untouched { follow_settings('Without a restart') }
    expect_everywhere 'SELECT @@max_connections, @@long_query_time', /\A300\t2\.0+\z/
    expect_in_files 'max_connections = 300'
    expect_second_run_changes_nothing

    before = database_pids
    follow_settings('With a restart')
    expect_restarted_by_turns(before)
    expect_everywhere 'SELECT @@max_connections, @@back_log, @@long_query_time', /\A400\t200\t10\.0+\z/

    follow_settings('If the server refuses a setting')
    expect_failed_with(expect_databases_untouched { run_together }, 'mariadbd does not accept max_conections')
    expect_in_files 'max_conections', there: false
    cut(member(3))
    boot(member(3))
    wait_until_whole
    expect_everywhere 'SELECT @@max_connections', /\A400\z/

    note 'corrected, with an option of the library and a secret of a client'
    change_options('mysqld' => { 'back_log' => 200, 'wsrep_provider_options' => 'gcs.fc_limit=64' },
                   'mysqldump' => { 'password' => 'apples' })
    expect_ok(expect_databases_untouched { run_together })
    expect_everywhere 'SELECT @@max_connections, @@wsrep_provider_options', /\A151\t.*gcs\.fc_limit = 64;/
    expect_in_files 'password = apples'
    expect_whole
  end
end

Lab::Scenario.define 'settings-fail-at-start',
                     'a server does not start with a setting: the member starts without it, also after an outage' do
  manual_runs
  failure = 'did not start with the change of init_file'
  with_ledger do |ledger|
    ledger.wait_for_rows(10)
    change_options('mysqld' => Lab::Scenario::FAILS_AT_START)
    expect_failed_with([run_agent(member(3))], failure)
    wait_until_whole
    expect_in_files 'init_file', there: false
    expect_in_files 'max_connections = 250', [member(3)]
    expect_failed_with(expect_databases_untouched { [run_agent(member(3))] }, failure)

    note 'an outage, after which db1 has the newest data, and meets such a setting when it bootstraps'
    change_options('mysqld' => Lab::Scenario::FAILS_AT_START.merge('init_file' => '/etc/mysql/other.sql'))
    stop_one_after_another(ledger, cluster.members.reverse)
    boot(*cluster.members)
    expect_failed_with(run_together, failure)
    wait_until_whole
    expect_in_files 'init_file', there: false
    ledger.wait_for_rows(5)

    change_options('mysqld' => Lab::Scenario::FAILS_AT_START.slice('max_connections'))
    expect_ok(expect_databases_untouched { run_together })
    expect_everywhere 'SELECT @@max_connections', /\A250\z/
    expect_whole(restarts: 1..2)
  end
end
