# frozen_string_literal: true

require_relative 'production_setup'
require_relative 'site_history'

module Lab
  # The production cluster, declared by the files of examples/production. It has one orchestrator with the default
  # store, which a SavedCluster can copy. The scenario `production` has the standby and PostgreSQL. Its database
  # machines have a SiteHistory.
  class ExampleSetup < ProductionSetup
    def declare(environment, settings: {})
      @settings = settings
      files = Environment.production_example
      site = YAML.safe_load(files.fetch('data/common.yaml')).fetch('galera::site')
      site['orchestrators'] = [Settings.certname(Settings::SERVER)]
      site.dig('override_options', 'mysqld').update(settings)
      first_level = { 'secrets::backup_key' => BACKUP['key'], 'galera::member::wait' => RUN_SECONDS,
                      'galera::site' => site }
      manifest = files.fetch('manifests/site.pp').gsub(/^ *postgresql\w* *=>.*\n/, '')
      manifest.sub!(/galera::haproxy .*:/) { |start| "#{start} read_bind => '#{READ_BIND}'" }
      environment.write_files(files.merge('manifests/site.pp' => manifest, 'data/secrets.yaml' => first_level.to_yaml))
    end

    def workload(random)
      SiteHistory.start_job(servers.first)
      super
    end

    private

    def furnish
      SiteHistory.give(replica, job: false)
      Shell.in_parallel(servers) { |machine| SiteHistory.give(machine, job: true) }
      super
    end
  end
end
