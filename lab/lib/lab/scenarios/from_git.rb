# frozen_string_literal: true

require_relative '../site/module_repository'

# The module from Git, as r10k takes it.

module Lab
  # What these have in common.
  class Scenario
    REPOSITORY = '/srv/git/puppet-galera.git'

    private

    # Expects that no machine gets a catalog. Returns the Puppetfile lines that the errors recommend.
    def expect_source_refused(*machines)
      told = machines.map do |machine|
        run = run_agent(machine, '--no-usecacheonfailure') # else one that gets no catalog applies the last one
        expect run.code == 1, "the run of #{run.name} ended with #{run.code} (#{run.meaning}), with the module's source"
        run.output[/mod 'galera', git: 'URL', ref: '\w+'/]
      end
      expect told.all? && told.uniq.one?, "the runs do not say what to write into the Puppetfile: #{told}"
      told.first
    end
  end
end

Lab::Scenario.define 'from-git', 'the module from Git by r10k: the source is refused, a release forms a cluster' do
  manual_runs
  fresh_cluster
  Lab::ModuleRepository.publish(Lab::Release.find, File.join(server.machine.disk, Lab::Scenario::REPOSITORY))
  url = "file://#{Lab::Scenario::REPOSITORY}"
  server.install_by_r10k("mod 'galera', git: '#{url}', ref: '#{Lab::ModuleRepository::SOURCE}'")
  line = expect_source_refused(server.machine, member(1))

  note "the Puppetfile as the runs say it: #{line}"
  server.install_by_r10k(line.sub('URL', url))
  server.apply_own_catalog
  expect_ok run_together
  expect_whole
ensure
  server.reinstall_module(Lab::Release.find)
end
