# frozen_string_literal: true

require_relative '../site/module_repository'

# What the workflow publishes for a tag, as r10k takes it.

module Lab
  # What these have in common.
  class Scenario
    # The web server of the lab's Forge offers what is in this directory.
    REPOSITORY = '/srv/forge/puppet-galera'

    private

    # Machines that have neither the module nor a compiler, and the README's manifest. Returns the release's notes.
    def publish_for_clean_machines(url)
      clean_machines
      expect_no_compiler
      take(example)
      ModuleRepository.new(File.join(server.machine.disk, REPOSITORY), url).publish(Release.find)
    end

    def expect_cluster_from(puppetfile)
      server.install_by_r10k(puppetfile)
      take(readme.steps('Setup').last)
      expect_together
    end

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
  url = "file://#{Lab::Scenario::REPOSITORY}"
  publish_for_clean_machines(url)
  server.install_by_r10k("mod 'galera', git: '#{url}.git', ref: '#{Lab::ModuleRepository::SOURCE}'")
  line = expect_source_refused(server.machine, member(1))

  note "the Puppetfile as the runs say it: #{line}"
  expect_cluster_from line.sub('URL', "#{url}.git")
ensure
  back_to_usual
end

Lab::Scenario.define 'from-archive', "the flat archive by r10k, as a release's notes say it, forms a cluster" do
  manual_runs
  notes = publish_for_clean_machines("http://127.0.0.1:#{Lab::Server::FORGE_PORT}/v3/files/puppet-galera")
  expect_cluster_from notes[/^mod 'galera', type: 'tarball',[^`]+/].chomp
ensure
  back_to_usual
end
