# frozen_string_literal: true

require_relative '../site/site_certificate'

# docs/production.md on empty machines, with the files of examples/production.
module Lab
  # What it needs.
  class Scenario
    private

    def deploy_production_example
      secrets = { 'secrets::postgresql_password' => POSTGRESQL_PASSWORD, 'secrets::backup_key' => BACKUP_KEY }
      server.environment.write_files(Environment.production_example.merge('data/secrets.yaml' => secrets.to_yaml))
    end

    # Returns the file of the site's CA.
    def prepare_production_machines(proxies)
      remove_orchestrator
      empty_repository
      prepare_postgresql_host
      PostgresqlPackages.offer(server.machine)
      proxies.each(&:offer_packages)
      authority = SiteCertificate.issue(File.join(log_dir, 'site'))
      own = SiteCertificate.issue(File.join(log_dir, Settings.certname('replica')), authority,
                                  names: proxies.map { |one| one.machine.certname }, addresses: proxies.map(&:address))
      SiteCertificate.install([*cluster.members, Machine.new('replica')], own)
      "#{authority}.pem"
    end
  end

  Scenario.define 'production', 'examples/production: the doctor finds nothing, and both proxies take writes' do
    self.from_nothing = true
    with_other_hosts('standby', 'pg', 'replica', *ProxyHost::NAMES) do
      fresh_cluster
      proxies = ProxyHost::NAMES.map { |name| ProxyHost.new(Machine.new(name)) }
      @site_ca = prepare_production_machines(proxies)
      deploy_production_example
      guide = Guide.new('docs/production.md', domain: Settings::DOMAIN)
      follow guide, 'Declare the site'
      wait_until_archiving
      create_till
      proxies.each { |proxy| pay_at(proxy.machine) }
      follow guide, 'Rehearse a restore', 1 => -> { wait_until_archived }
      note await_status(/\A\S+ healthy/, /rehearsed +\d{4}/, /following, lag \d+ s$/, /standby orchestrator: \w+\./)
      follow guide, 'Run the doctor'
    end
  end
end
