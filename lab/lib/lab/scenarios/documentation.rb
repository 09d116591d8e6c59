# frozen_string_literal: true

# What the documentation tells people to do, done to the letter on real machines.

module Lab
  # What these have in common.
  class Scenario
    SITE = 'manifests/site.pp'
    AGENT = 'puppet agent -t'
    ADOPTION = 'Take over a cluster that runs already'
    FROM_ONE_SERVER = 'From one server to a cluster'
    # What a restart of the server may take, with all that has to be known before and after it.
    OUTAGE_SECONDS = 15
    ORCHESTRATOR_FILES = %w[/etc/systemd/system/plan-orchestrator* /usr/bin/plan-orchestrator /usr/bin/planctl
                            /usr/local/sbin/plan-orchestrator-certificates /etc/plan-orchestrator
                            /var/lib/plan-orchestrator].join(' ').freeze
    COMPILERS = %w[cc gcc g++ clang rustc].join(' ').freeze

    private

    # A Puppet Server that never heard of the module, and members with nothing but their agent. The release lies where
    # the README has it copied to.
    def clean_machines
      self.from_nothing = true
      fresh_cluster
      self.class.runs_with = { 'site' => 'as in the documentation' } # nobody else goes on with this cluster
      remove_orchestrator
      remove_module
      copy_release(Release.find)
    end

    def remove_orchestrator
      server.stop_orchestrator
      server.machine.try('systemctl', 'stop', 'plan-orchestrator-certificates')
      server.machine.run('sh', '-c', "rm -rf #{ORCHESTRATOR_FILES}; userdel plan-orchestrator; systemctl daemon-reload")
    end

    # `puppet module install` puts it into the first directory of modules.
    def remove_module
      places = %w[modules site-modules].map { |directory| server.environment.path("#{directory}/galera") }
      server.machine.run('rm', '-rf', *places)
      server.machine.write(server.environment.path(SITE), '')
      server.machine.run('systemctl', 'reload', 'puppetserver')
    end

    def copy_release(release)
      server.machine.write("/root/#{release.file_name}", File.binread(release.path))
    end

    # `happens`: what happens before a block of the section, by its number from 0 on, and after all of them.
    # Its key `without` lists the prompts of machines that this site does not have.
    def follow(guide, heading, happens = {})
      note "as documented: #{heading}"
      guide.steps(heading).each_with_index do |step, index|
        happens[index]&.call
        take(step, happens.fetch(:without, []))
      end
      happens[:after]&.call
    end

    def take(step, without = [])
      if step.kind == 'console'
        Guide.commands(step.text).each { |command| type(command) unless without.include?(command.where) }
      elsif step.file
        server.machine.write(server.environment.path(step.file), step.text)
      else
        put_into_site(step.text)
      end
    end

    def put_into_site(shown)
      site = server.environment.path(SITE)
      server.machine.write(site, Guide.put_into(server.machine.run('cat', site), shown))
    end

    # What is typed in a clone was done when the release was made.
    def type(command)
      return if command.where == 'clone'

      machines = machines_at(command.where)
      return expect_ok(run_on(machines)) if command.line == AGENT

      note "#{names(machines)}: #{command.line}"
      machines.each { |machine| machine.run('bash', '-c', "cd; #{command.line}") }
    end

    def machines_at(where)
      case where
      when 'puppet' then [server.machine]
      when 'db*' then cluster.members.select(&:running?)
      when 'proxy*' then ProxyHost::NAMES.map { |name| Machine.new(name) }
      when 'replica' then [Machine.new(where)]
      else [cluster.member(where)]
      end
    end

    def expect_no_compiler
      able = [server.machine, *cluster.members].reject do |machine|
        machine.try('sh', '-c', "which #{COMPILERS}").out.empty?
      end
      expect able.empty?, "there is a compiler on #{names(able)}"
    end

    # The README's steps. Between its two blocks of commands it has the reader copy the manifest of its example.
    def set_up
      follow(readme, 'Setup', 1 => -> { take(example) })
    end

    def install_module
      take(readme.steps('Setup').first)
    end

    # The manifest that the README begins with.
    def example
      readme.steps('Example').first
    end

    # All members that run are one cluster.
    def expect_together
      running = cluster.members.select(&:running?)
      expect Status.whole?(running), "#{running.map(&:name).join(', ')} run, and are not one cluster of their own"
    end

    # As before for all who come after: module, orchestrator and catalog are the lab's.
    def back_to_usual
      remove_module
      declare
      server.reinstall_module(Release.find)
      server.apply_own_catalog
    end

    def readme
      Guide.new('README.md', domain: Settings::DOMAIN)
    end

    def how_to
      Guide.new('docs/how-to.md', domain: Settings::DOMAIN)
    end

    # Power goes on all, each with newer data than the one before; then it is back on these, who have the newest.
    def outage_and_return(ledger, returning)
      gone = cluster.members.reject { |machine| returning.map(&:name).include?(machine.name) }
      stop_one_after_another(ledger, gone + returning)
      boot(*returning)
    end

    # As somebody has it who never had a cluster.
    def server_in_service(machine)
      machine.run('apt-get', '-q', '-y', 'install', 'mariadb-server')
      machine.run('mariadb', input: File.read(File.join(Environment.source_dir, Environment::SNAPSHOT)))
    end

    def remove_module_and_machine(machine)
      guide = Guide.new('docs/files.md', domain: Settings::DOMAIN)
      ["Delete the module's files", 'Remove the module from a member'].each { |heading| follow(guide, heading) }
      machine.run('systemctl', 'start', Settings::MARIADB_UNIT)
      expect as_root(machine, 'SELECT @@wsrep_on') == '0', 'its server is not independent'
      cluster.remove([machine])
    end

    # Of this version, with other plans and programs.
    def copy_other_release
      Dir.mktmpdir { |dir| copy_release(release_with_other_plans(Release.find.version, dir)) }
    end

    # Another machine of that name, whose agent has no certificate.
    def new_machine(machine)
      cluster.renew([machine.name], installed: true)
      @bootstraps = self.class.bootstraps(cluster.members)
      machine.run('rm', '-rf', machine.platform.ssldir)
    end
  end
end

Lab::Scenario.define 'how-to', 'the README and docs/how-to.md to the letter, while rows are written' do
  manual_runs
  clean_machines
  expect_no_compiler
  set_up
  expect_together
  keep_ledger do |ledger|
    happens = {
      'Add a member' => { 0 => -> { cluster.renew(%w[db4], instead_of: [], installed: true) } },
      'Take a member out' => { after: -> { remove_module_and_machine(member(4)) } },
      'Upgrade this module' => { 0 => -> { copy_other_release }, without: %w[standby proxy* replica] },
      'Recover after an outage of all members' => { 0 => -> { outage_and_return(ledger, cluster.members) },
                                                    1 => -> { outage_and_return(ledger, [member(1), member(2)]) } },
      'Replace a machine' => { 0 => -> { new_machine(member(3)) } }
    }
    (how_to.headings - [Lab::Scenario::ADOPTION, Lab::Scenario::FROM_ONE_SERVER]).each do |heading|
      follow(how_to, heading, happens.fetch(heading, {}))
      expect_together
    end
    follow(Lab::Guide.new('docs/trying-plans.md', domain: Lab::Settings::DOMAIN), 'Run a plan on a node')
    expect_together
  end
ensure
  back_to_usual
end

Lab::Scenario.define 'how-to-adopt', 'a cluster made by hand is taken over as docs/how-to.md says it' do
  manual_runs
  clean_machines
  cluster_by_hand('shop')
  install_module
  keep_ledger { follow(how_to, Lab::Scenario::ADOPTION) }
  expect_everywhere 'SELECT @@have_ssl', /\AYES\z/
ensure
  back_to_usual
end

Lab::Scenario.define 'how-to-from-one-server', 'a server in service becomes a cluster as docs/how-to.md says it' do
  manual_runs
  clean_machines
  server_in_service(member(1))
  install_module
  ledger = Lab::Ledger.new(cluster.members)
  ledger.keep do
    follow(how_to, Lab::Scenario::FROM_ONE_SERVER)
    ledger.wait_for_rows(Lab::Scenario::ROWS)
  end
  expect_together
  expect_all_rows(ledger)
  expect ledger.longest_gap < Lab::Scenario::OUTAGE_SECONDS, "the server was away for too long: #{ledger}"
  expect Lab::Status.query(member(3), 'SELECT COUNT(*) FROM shop.products').to_s.strip == '5', 'its data is not on db3'
ensure
  back_to_usual
end
