# frozen_string_literal: true

require_relative '../site/earlier_release'
require_relative 'site_of_last_release'

# Two releases of the module on one Puppet Server.
module Lab
  # What they need.
  class Scenario
    private

    # Without the admissions, which differ in each catalog
    def catalog_of(machine, environment = 'production')
      ssl = machine.disk + machine.platform.ssldir
      name = machine.certname
      host = "#{server.machine.certname}:8140"
      text = Shell.run('nsenter', "--net=#{Network.namespace_path(machine.name)}", 'curl', '--silent', '--noproxy', '*',
                       '--resolve', "#{host}:#{server.machine.address}", '--cacert', "#{ssl}/certs/ca.pem",
                       '--cert', "#{ssl}/certs/#{name}.pem", '--key', "#{ssl}/private_keys/#{name}.pem",
                       '--header', 'Accept: application/vnd.puppet.rich+json',
                       "https://#{host}/puppet/v3/catalog/#{name}?environment=#{environment}")
      catalog = JSON.parse(text.gsub(/"eyJ[\w.-]+"/, '"admission"'))
      expect catalog['resources'], "no catalog for #{machine.name} in #{environment}: #{catalog['message']}"
      catalog.slice('resources', 'edges')
    end

    # After a reload, the server has only the release of the first environment.
    def expect_independent_catalogs(*environments)
      found = environments.permutation.flat_map do |first, second|
        server.machine.run('systemctl', 'reload', 'puppetserver')
        [first, second, first].map do |name|
          [name, [server.machine, *cluster.members].map do |one|
                   catalog_of(one, name)
                 end]
        end
      end
      expect found.uniq.size == 2, "the catalogs depend on the order of #{environments.join(' and ')}"
      note "#{found.sum do |_, catalogs|
                catalogs.size
              end} catalogs of #{environments.join(' and ')} do not depend on the order"
    end

    def production_on_four_machines
      files = Environment.production_example.transform_values do |text|
        text.sub('/^db\d+', '/^db1').sub('/^proxy\d+', '/^db2').gsub('proxy2.', 'db2.').gsub('replica.', 'db3.')
      end
      secrets = { 'secrets::postgresql_password' => POSTGRESQL_PASSWORD, 'secrets::backup_key' => BACKUP_KEY }
      files.merge('data/secrets.yaml' => secrets.to_yaml)
    end

    def use_environment(machine, name)
      machine.run(*machine.puppet, 'config', 'set', '--section=agent', 'environment', name)
    end

    def move_in_turn(machines, environment, workload)
      machines.each do |machine|
        use_environment(machine, environment)
        expect_restarts_of_upgrade { expect_ok run_on([machine]) }
        workload.wait_for_rows(ROWS)
      end
      expect_site_at_work
    end

    def expect_one_member_upgraded
      versions = watcher_versions
      expect versions.count(Releases.last) == size - 1, "the members have the releases #{versions}"
    end

    # First for a setting that needs a restart, then by the command
    def restart_in_turn(site)
      site.change(server.environment, 'back_log' => 99)
      server.environment.copy_data('upgrade')
      expect_ok run_on(cluster.members)
      # The status is healthy between two turns, too.
      Shell.wait_until('all members to restart with the setting', seconds: PLANNED_SECONDS, every: 2) do
        asked_of_all('SELECT @@back_log').values.all?('99')
      end
      await_end_of_work
      before = database_pids.values
      planned('restart', '--yes')
      expect !database_pids.values.intersect?(before), 'the rolling restart has left a server out'
    end
  end

  Scenario.define 'releases-side-by-side', "a release in one environment has no effect on another one's catalogs" do
    fresh_cluster
    files = production_on_four_machines
    server.environment.branch('current', Release.find, files)
    server.environment.branch('last', EarlierRelease.last, files)
    cluster.members.each(&:request_certificate).each do |machine|
      machine.run(*machine.puppet, 'ssl', 'bootstrap')
      machine.run(*machine.puppet, 'facts', 'upload')
    end
    expect_independent_catalogs('last', 'current')
  ensure
    %w[current last].each { |name| server.environment.remove(name) }
  end

  Scenario.define 'upgrade-through-a-branch',
                  'the production site leaves the last release one node at a time, restarts halfway, and returns' do
    with_site_of_last_release do |site, machines|
      server.environment.branch('upgrade', Release.find)
      without_interruption(site) do |ledger|
        move_in_turn(machines.first(2), 'upgrade', ledger)
        expect_one_member_upgraded
        restart_in_turn(site)
        move_in_turn(machines.drop(2), 'upgrade', ledger)
        move_in_turn(machines.reverse, 'production', ledger)
      end
    ensure
      use_environment(server.machine, 'production')
      server.environment.remove('upgrade')
    end
  end
end
