# frozen_string_literal: true

# What users make of it: plans of their own, and the tools of a Puppet Server.

module Lab
  # What these have in common.
  class Scenario
    SHOP = 'shop_1'
    TIERS = %w[database application client].freeze
    PAGE = '/var/lib/shop.page'
    REBOOT_MODULE = 'examples/modules/reboot'
    SCHEDULED_SHUTDOWN = '/run/systemd/shutdown/scheduled'

    # One machine for each tier, from the lowest, that never ran an agent; and the shop in the orchestrator.
    def fresh_shop(wait: 120)
      fresh_cluster('shop' => SHOP, 'shop_wait' => wait)
      TIERS.each_with_index do |tier, at|
        server.environment.write_node(member(at + 1).certname, 'shop_tier' => tier)
      end
      server.apply_own_catalog
      TIERS.each_index.map { |at| member(at + 1) }
    end

    def expect_served(client)
      page = client.try('cat', PAGE).out.strip
      expect page == 'apples 3, says db1, says db2', "the client got the page '#{page}'"
    end

    # The module and site.pp of docs/own-clusters.md, where db1 and the others are the nodes. Returns the wanted kernel.
    def declare_reboots
      Dir.glob('**/*.{pp,plan}', base: File.join(Settings.project_dir, REBOOT_MODULE)).each do |file|
        source = File.join(Settings.project_dir, REBOOT_MODULE, file)
        server.machine.write(server.environment.path("modules/reboot/#{file}"), File.binread(source))
      end
      shown = Guide.new('docs/own-clusters.md', domain: Settings::DOMAIN).steps('Declaring it').last.text
      server.machine.write(server.environment.path('manifests/site.pp'), shown.sub('/^web', '/^db'))
      shown[/kernel => '(.*)'/, 1]
    end

    # Containers share the host's kernel, so a fact stands in for the reboot.
    def fake_reboot(machine, kernel)
      expect machine.try('test', '-e', SCHEDULED_SHUTDOWN).ok?, "#{machine.name} is not about to reboot in its turn"
      others = (cluster.members.map(&:name) - [machine.name]).map { |name| Machine.new(name) }
      early = others.select { |other| other.try('test', '-e', SCHEDULED_SHUTDOWN).ok? }
      expect early.empty?, "#{names(early)} would reboot together with #{machine.name}"
      machine.run('shutdown', '-c')
      machine.write('/etc/facter/facts.d/kernel.txt', "kernelrelease=#{kernel}\n")
    end

    def expect_nothing_to_change(runs)
      codes = runs.map(&:code)
      expect codes == [0, 0, 0], "exit codes of the runs that follow are #{codes}, not all 0"
    end

    def expect_waits(run, tier)
      expect_ok run
      said = run.output.match?(/waiting for an? #{tier} of the shop #{SHOP}/)
      expect said, "the run of #{run.name} does not say that it waits for the #{tier}"
    end
  end
end

Lab::Scenario.define 'three-tier', 'a plan of a module of its own: each tier waits for the one below, in any order' do
  manual_runs
  database, application, client = fresh_shop(wait: 5)
  note 'the wrong way round'
  expect_waits run_agent(client), 'application'
  expect_waits run_agent(application), 'database'
  [database, application, client].each { |machine| expect_ok run_agent(machine) }
  expect_served client
  expect_nothing_to_change run_together
  expect_reports('unchanged')

  _, _, client = fresh_shop
  note 'at the same time'
  runs = run_together
  expect_ok runs
  expect runs.map(&:code) == [2, 2, 2], "not every machine came to be by its first run: #{runs.map(&:code)}"
  expect_served client
  server.environment.write('cluster_size' => Lab::Scenario::MEMBERS)
end

Lab::Scenario.define 'own-clusters', 'docs/own-clusters.md: nodes reboot one after the other' do
  manual_runs
  fresh_cluster
  kernel = declare_reboots
  server.apply_own_catalog
  expect_ok keep(cluster.run([member(1)]))
  cluster.members.each_with_index do |machine, at|
    fake_reboot(machine, kernel)
    expect_ok keep(cluster.run(cluster.members[at, 2]))
  end
  expect_nothing_to_change keep(cluster.run(cluster.members))
  known = server.machine.run('planctl', 'orchestrator', 'members', 'www')
  expect cluster.members.all? { |machine| known.include?(machine.certname) }, "the orchestrator knows only #{known}"
ensure
  server.machine.run('rm', '-rf', server.environment.path('modules/reboot'))
  declare
  server.apply_own_catalog
end
