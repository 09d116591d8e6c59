# frozen_string_literal: true

require 'fileutils'
require 'json'

require_relative '../machines/small_memory'

module Lab
  # The machines of the lab as a whole: what the commands of lab/lab do.
  class Cluster
    MEMBER_CONF = <<~CONF.freeze
      [main]
      server = #{Settings.certname(Settings::SERVER)}
      certname = %<certname>s
      keylength = 2048
    CONF

    # This fact costs each run 0.7 s of processor time: it reads all of Augeas' lenses to find that library's version.
    FACTER_CONF = "facts : { blocklist : [ \"augeas\" ] }\n"

    # A journal that survives a power cut: scenarios count in it.
    JOURNAL_CONF = "[Journal]\nStorage=persistent\n"

    # The root trees tell dpkg not to sync each file. As on a real machine, a package must survive a power cut.
    APT_CONF = %(DPkg::Post-Invoke { "sync --file-system /"; };\n)

    attr_reader :server
    # Is called with each machine that is about to be removed.
    attr_writer :before_removal

    def initialize
      @server = Server.new
    end

    def members
      others = [Settings::SERVER, *Settings::OTHER_HOSTS.keys]
      Machine.all_existing.reject { |machine| others.include?(machine.name) }
    end

    def member(name)
      short = name.delete_suffix(".#{Settings::DOMAIN}")
      found = Machine.all_existing.find { |machine| machine.name == short }
      return found if found

      raise Error, "there is no machine '#{name}' in this lab; there are: #{list(Machine.all_existing)}"
    end

    # The machines an argument names: one, or all members.
    def select(name)
      return [member(name)] unless name == 'all'
      raise Error, 'this lab has no members; make some with: lab up' if members.empty?

      members
    end

    # Makes and boots what is missing; what is there and runs is left alone. A cluster that is declared keeps its size.
    def up(count:, release: nil)
      names = Settings.member_names(count)
      trees = Roots.provide([server_root, *names.map { |name| member_root(name) }].uniq)
      forget_certificates unless server.machine.exist?
      Network.up_bridge
      make_server = -> { server.up(platform_of(Settings::SERVER), trees.fetch(server_root), release) }
      Shell.in_parallel([make_server, -> { up_members(names, trees) }], &:call)
      server.environment.write('cluster_size' => count)
      return if !release || server.up_to_date?

      Shell.step('server: orchestrator put in place by its own agent run') { server.apply_own_catalog }
    end

    # Members as new, and an orchestrator that knows nothing. The Puppet Server stays up, and the members keep their
    # certificates. So do those that are not made again now: the CA knows their names, and would give them no other.
    def fresh(count: members.length, installed: false)
      renew(Settings.member_names(count), instead_of: members, installed: installed)
      server.environment.write('cluster_size' => count)
      Shell.step('server: orchestrator as new') { server.forget_cluster }
    end

    # They go, with their disks, and have their certificates should they come again.
    def remove(machines)
      machines.select(&:exist?).each(&@before_removal) if @before_removal
      Shell.in_parallel(machines) { |machine| keep_certificate(machine) }
      Shell.in_parallel(machines, &:destroy)
    end

    # New disks for these members, which keep what `fresh` says; `instead_of`: who goes before. `installed`: a disk that
    # has MariaDB already.
    def renew(names, instead_of: names.map { |name| Machine.new(name) }, installed: false)
      roots = names.to_h { |name| [name, member_root(name, installed: installed)] }
      trees = Roots.provide(roots.values.uniq)
      Shell.step("members: #{names.length} with new disks") do
        remove(instead_of)
        machines = names.map { |name| Machine.new(name) }
        machines.each do |machine|
          create_member(machine, trees.fetch(roots[machine.name]))
          copy_plugins(machine)
        end
        machines.each(&:boot)
        machines.each(&:wait_until_booted)
        machines.each { |machine| start_database_at_boot(machine) } if installed
      end
    end

    # What members are made as from now on: names of platforms by member, and by 'all' for the others. What is there
    # stays what it is until `fresh`.
    def choose_platforms(chosen)
      Settings.make_state_dir
      File.write(platforms_file, JSON.generate(chosen))
    end

    # What a machine of this name is made as. What is chosen for all is for the members.
    def platform_of(name)
      chosen = File.exist?(platforms_file) ? JSON.parse(File.read(platforms_file)) : {}
      common = name == Settings::SERVER ? nil : chosen['all']
      Platform.named(chosen[name] || common || Platform::DEFAULT.name)
    end

    # Is every member what would be made now?
    def as_chosen?
      members.all? { |machine| machine.platform == platform_of(machine.name) }
    end

    def run(machines, *)
      AgentRun.together(machines, *)
    end

    def status
      Status.new(members, server).collect
    end

    # Of the histories that the members are in; nil is among them when one does not answer.
    def state_uuids
      members.map { |machine| Status.wsrep(machine)&.fetch('wsrep_cluster_state_uuid', nil) }.uniq
    end

    def down
      Machine.all_existing.each(&:destroy)
      forget_certificates
      FileUtils.rm_f([platforms_file, spoilt_file])
      %w[client bridge].each { |name| Network.down(name) }
    end

    # It exists while scenarios must not reuse the cluster that is up.
    def spoilt_file
      Settings.path('spoilt')
    end

    private

    # A server that is there stays what it is: it is made with the lab.
    def server_root
      wanted = platform_of(Settings::SERVER)
      return Roots.server(wanted) if !server.machine.exist? || server.machine.platform == wanted

      raise Error, "the server is #{server.machine.platform.name}; make another by: lab down"
    end

    def member_root(name, installed: false)
      "#{platform_of(name).name}#{Roots::INSTALLED if installed}"
    end

    def up_members(names, trees)
      machines = names.map { |name| Machine.new(name) }
      Shell.step("members: #{list(machines)} booted") do
        made, there = machines.reject(&:running?).partition { |machine| !machine.exist? }
        made.each { |machine| create_member(machine, trees.fetch(member_root(machine.name))) }
        [*made, *there].each(&:boot)
        made.each(&:wait_until_booted)
        there.each(&:wait_until_usable) # their databases may wait for others
      end
    end

    def create_member(machine, root)
      platform = platform_of(machine.name)
      machine.create(platform, root,
                     "#{platform.confdir}/puppet.conf" => format(MEMBER_CONF, certname: machine.certname),
                     "#{File.dirname(platform.confdir)}/facter/facter.conf" => FACTER_CONF,
                     SmallMemory.option_file(platform) => SmallMemory::OPTIONS,
                     '/etc/apt/apt.conf.d/lab-sync' => APT_CONF,
                     '/etc/systemd/journald.conf.d/lab.conf' => JOURNAL_CONF)
      copy(certificates(machine.name), ssl_directory(machine)) if File.directory?(certificates(machine.name))
    end

    # As after an installation by the catalog, which holds the server before its package comes: from the next boot on.
    def start_database_at_boot(machine)
      wanted = File.join(machine.disk, 'etc/systemd/system/multi-user.target.wants')
      FileUtils.mkdir_p(wanted)
      FileUtils.ln_sf("/usr/lib/systemd/system/#{Settings::MARIADB_UNIT}", wanted)
      machine.sync
    end

    # From its first words with the CA on, a member is known there by this key.
    def private_key?(machine)
      File.file?(File.join(ssl_directory(machine), 'private_keys', "#{machine.certname}.pem"))
    end

    def keep_certificate(machine)
      copy(ssl_directory(machine), certificates(machine.name)) if private_key?(machine)
    end

    def ssl_directory(machine)
      File.join(machine.disk, machine.platform.ssldir)
    end

    # The first pluginsync would download them one by one, for half a minute. The demo shows that it does.
    def copy_plugins(machine)
      plugins = File.join(server.machine.disk, Settings::ENVIRONMENT_DIR, 'modules/galera/lib')
      copy(plugins, File.join(machine.disk, machine.platform.plugindir)) if File.directory?(plugins)
    end

    # Where a member's certificates are kept while it has no disk.
    def certificates(*name)
      Settings.path('certificates', *name)
    end

    # They and the saved clusters are good for one CA only, which is made and removed with the server.
    def forget_certificates
      FileUtils.rm_rf([certificates, Settings.path('saved')])
    end

    def copy(source, target)
      FileUtils.rm_rf(target)
      FileUtils.mkdir_p(File.dirname(target))
      FileUtils.cp_r(source, target, preserve: true)
    end

    def platforms_file
      Settings.path('platforms.json')
    end

    def list(machines)
      machines.empty? ? 'none' : machines.map(&:name).join(', ')
    end
  end
end
