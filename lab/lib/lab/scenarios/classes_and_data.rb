# frozen_string_literal: true

require_relative '../site/storage_servers'

# Sites that assign classes, and keep all else in Hiera.
module Lab
  # What they need.
  class Scenario
    CLASSIFIER = <<~SHELL
      #!/bin/sh
      case $1 in
        puppet.*) echo '{ classes: [galera::clusters], parameters: { tier: production } }' ;;
        db1.*) echo '{ classes: [galera::member, galera::backups], parameters: { tier: production } }' ;;
        db2.*) echo '{ classes: [galera::member, galera::backups], parameters: { tier: staging } }' ;;
        proxy1.*) echo '{ classes: [galera::proxies], parameters: { tier: production } }' ;;
      esac
    SHELL
    TIERED_HIERA =
      "{ version: 5, hierarchy: [{ name: site, data_hash: yaml_data, paths: ['%{::tier}.yaml', common.yaml] }] }"
    TIER_KEYS = { production: 'the key of production', staging: 'the key of staging' }.freeze

    private

    def with_classifier
      server.machine.write('/usr/local/bin/classify', CLASSIFIER)
      server.machine.run('chmod', '755', '/usr/local/bin/classify')
      configure_server("node_terminus = exec\nexternal_nodes = /usr/local/bin/classify\n")
      yield
    ensure
      configure_server('')
      declare
    end

    def configure_server(lines)
      server.machine.write('/etc/puppet/puppet.conf', Server::PUPPET_CONF + lines)
      server.machine.run('systemctl', 'reload', 'puppetserver')
    end

    # Production is in common.yaml, where staging sees it, too.
    def declare_tiers(title: Settings::CLUSTER, key: TIER_KEYS[:production])
      site = { 'cluster' => title, 'monitors' => [], 'proxies' => ['Proxy*.lab.test'],
               'repository' => { 'url' => Settings::REPOSITORY, 'key' => key } }
      clusters = { title => { 'cluster_size' => 1, 'adopt' => title != Settings::CLUSTER },
                   'staging' => { 'cluster_size' => 1 } }
      staging = { 'galera::member::cluster' => 'staging',
                  'galera::backups::instances' => { 'nightly' => { 'key' => TIER_KEYS[:staging] } } }
      common = { 'galera::site' => site, 'galera::clusters::instances' => clusters }
      server.environment.write_files('hiera.yaml' => TIERED_HIERA, 'manifests/site.pp' => '',
                                     'data/staging.yaml' => staging.to_yaml, 'data/common.yaml' => common.to_yaml)
    end

    def expect_keys_in_catalogs(wanted)
      wanted.each do |machine, tiers|
        text = JSON.generate(catalog_of(machine))
        found = TIER_KEYS.keys.select { |tier| text.include?(TIER_KEYS[tier]) }
        expect found == tiers, "the catalog of #{machine.name} has the keys of #{found}"
      end
    end

    def expect_backup(title, *options)
      result = galera('backup', title, *options)
      expect result.ok?, "the backup of #{title} has failed: #{result.out}#{result.err}"
    end

    def expect_working_key_to_stay
      declare_tiers(key: 'a key with a typo in it')
      run = run_on([member(1)]).first
      expect !run.ok? && run.output.include?('keeps its present key'), 'the run has taken a wrong key'
      expect_backup(Settings::CLUSTER)
    end

    def expect_whole_rename(proxy)
      declare_tiers(title: 'renamed')
      expect_ok [orchestrator_run, *run_on([member(1)]), *run_on([proxy.machine])]
      units = proxy.machine.run('systemctl', 'list-units', '--plain', '--no-legend', 'galera-haproxy-*')
      expect units.match?(/\Agalera-haproxy-renamed.* running .*\n\z/), "the proxy has these units: #{units}"
      expect_proxy_to_serve(proxy)
      expect_backup('renamed')
      advice = member(1).run(*member(1).puppet, 'galera', 'backups')[/'puppet (galera backups .*)'/, 1]
      expect advice && member(1).run(*member(1).puppet, *advice.split).include?(complete_backups.first),
             'nothing leads to the backups from before the rename'
    end

    def expect_proxy_to_serve(proxy)
      as_root(member(1), "CREATE OR REPLACE USER #{BalancedClient::ACCOUNT}")
      client = BalancedClient.new(proxy, statement: 'DO 0')
      client.keep { client.wait_for_answers(3) }
    end

    # Only the timer's own service has the restrictions.
    def back_up_by_unit(title)
      status = -> { work_status(member(1), "backup-#{title}") }
      Shell.wait_until("a verified backup '#{title}'", seconds: PLANNED_SECONDS, every: 2) do
        expect !status.call['error'], "the backup '#{title}' has failed: #{status.call['error']}"
        member(1).run('systemctl', 'start', "galera-backup-#{title}.service")
        status.call.dig('repository', 'verified')
      end
    end

    def await_archives(titles, seqno)
      Shell.wait_until("position #{seqno} to be archived", seconds: PLANNED_SECONDS, every: 1) do
        titles.all? { |title| work_status(member(1), "archive-#{title}").dig('archived', 'seqno').to_i >= seqno }
      end
    end

    def rehearse_by_unit(title)
      expect_backup(Settings::CLUSTER, '--title', title)
      Shell.wait_until("a rehearsal of '#{title}'", seconds: PLANNED_SECONDS, every: 10) do
        member(1).run('systemctl', 'start', "galera-rehearsal-#{title}.service")
        work_status(member(1), "rehearsal-#{title}").dig('results', 'passed')
      end
    end
  end

  Scenario.define 'classes-and-data', 'production and staging by an ENC alone; a wrong key, and a new title' do
    self.size = 2
    fresh_cluster
    self.class.spoilt = true
    empty_repository
    with_classifier do
      ProxyHost.provide(cluster, %w[proxy1]) do |(proxy)|
        declare_tiers
        expect_ok [orchestrator_run, *run_on(cluster.members), *run_on([proxy.machine])]
        expect_proxy_to_serve(proxy)
        [Settings::CLUSTER, 'staging'].each { |title| expect_backup(title) }
        expect_keys_in_catalogs(member(1) => [:production], member(2) => [:staging], proxy.machine => [],
                                server.machine => [])
        expect_working_key_to_stay
        expect_whole_rename(proxy)
      end
    end
  end

  Scenario.define 'restricted-units', 'the units back up, archive and rehearse with a folder, S3 and SFTP' do
    self.size = 1
    empty_repository
    StorageServers.run do |repositories|
      backups = repositories.transform_values { |one| one.merge('key' => Scenario::BACKUP_KEY, 'binlogs' => true) }
      fresh_cluster('galera::member::cluster' => Settings::CLUSTER, 'galera::backups::instances' => backups)
      self.class.spoilt = true
      server.environment.write_files('manifests/site.pp' => <<~PUPPET)
        node /^puppet/ { galera::cluster { '#{Settings::CLUSTER}': cluster_size => 1 } }
        node default { include galera::backups }
      PUPPET
      expect_ok run_together
      as_root(member(1), 'CREATE DATABASE till; CREATE TABLE till.payments (id SERIAL PRIMARY KEY)')
      first = backups.keys.to_h { |title| [title, back_up_by_unit(title).fetch('id')] }
      as_root(member(1), 'INSERT INTO till.payments VALUES (), (), ()')
      rehearse_by_unit('s3')
      seqno = last_committed
      await_archives(backups.keys, seqno)
      first.each do |title, id|
        as_root(member(1), 'DELETE FROM till.payments')
        planned('restore', '--title', title, '--backup', id, '--until-seqno', seqno, '--yes')
        expect_everywhere 'SELECT COUNT(*) FROM till.payments', /\A3\z/
      end
    end
  ensure
    declare
  end
end
