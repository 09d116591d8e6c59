# frozen_string_literal: true

require 'yaml'

module Lab
  # The Puppet Server's host: a real Puppet Server with its own CA, r10k, and (by its own agent run) the orchestrator.
  class Server
    FORGE_DIR = '/srv/forge'
    FORGE_PORT = 8090
    R10K_CACHE = '/var/cache/r10k'
    INSTALLED = '/srv/forge/installed'
    # What the server's own catalog was made from when it was last applied.
    APPLIED = '/srv/forge/applied'
    # Puppet writes them; the lab only needs to know where they are. The same on each platform that has a server.
    SSL_DIR = Platform::DEFAULT.ssldir
    START_ATTEMPTS = 3
    REPORTS_DIR = '/var/lib/puppetserver/reports'
    ORCHESTRATOR_UNIT = 'plan-orchestrator.service'
    ORCHESTRATOR_SOCKET = 'plan-orchestrator.socket'
    ORCHESTRATOR_STATE = '/var/lib/plan-orchestrator'

    PUPPET_CONF = <<~CONF.freeze
      [main]
      server = #{Settings.certname(Settings::SERVER)}
      certname = #{Settings.certname(Settings::SERVER)}
      keylength = 2048
      [server]
      autosign = true
      reports = store
    CONF
    # Quick to start and small, for a handful of agents: one JRuby, the first compiler only. What that made has room, or
    # it would be thrown away and made again all the time.
    JAVA_ARGS = '-Xms256m -Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m ' \
                '-XX:+UseTransparentHugePages -Djruby.logger.class=com.puppetlabs.jruby_utils.jruby.Slf4jLogger'
    # On a busy host, the package's five minutes end each start before it is through, and systemd begins another.
    START_LIMIT = "[Service]\nTimeoutStartSec=30min\n"
    R10K_CONF = <<~CONF.freeze
      ---
      cachedir: #{R10K_CACHE}
      forge:
        baseurl: http://127.0.0.1:#{FORGE_PORT}
    CONF
    FORGE_UNIT = <<~UNIT.freeze
      [Unit]
      Description=Module forge of the lab
      [Service]
      ExecStart=/usr/bin/ruby #{FORGE_DIR}/forge.rb #{FORGE_DIR} #{FORGE_PORT}
      [Install]
      WantedBy=multi-user.target
    UNIT

    attr_reader :machine, :environment

    def initialize
      @machine = Machine.new(Settings::SERVER)
      @environment = Environment.new(machine)
    end

    # Makes and starts what is not there or not running. The module, if one is given, goes in before the Puppet Server
    # starts where it can: it then need not be reloaded.
    def up(platform, root, release = nil)
      create(platform, root) unless machine.exist?
      unless machine.running?
        machine.boot
        machine.wait_until_booted
      end
      machine.run('systemctl', 'enable', '--now', '--quiet', 'lab-forge')
      install_module(release) if release
      Shell.step('server: Puppet Server started') { start_puppet_server } unless running?
      machine.sync
    end

    # After a power cut.
    def boot
      machine.boot
      machine.wait_until_booted
      start_puppet_server
    end

    # It gets a new CA if the block has removed its certificates.
    def without_puppet_server
      machine.run('systemctl', 'stop', 'puppetserver')
      yield
    ensure
      start_puppet_server
    end

    # Debian's unit now and then fails at once, when its ExecStartPost looks before the user was switched.
    def start_puppet_server
      machine.run('puppetserver', 'ca', 'setup') unless machine.try('test', '-d', "#{SSL_DIR}/certs").ok?
      START_ATTEMPTS.times do
        return if machine.try('systemctl', 'start', 'puppetserver').ok?
      end
      journal = machine.try('journalctl', '-u', 'puppetserver', '-n', '20', '--no-pager').out
      raise Error, "the Puppet Server does not start:\n#{journal}"
    end

    def running?
      machine.running? && machine.try('systemctl', 'is-active', '--quiet', 'puppetserver').ok?
    end

    # Publishes the archive on the lab's forge, and lets r10k install it from a Puppetfile that names it.
    def install_module(release)
      return Shell.say('server: the release is installed already') if installed?(release)

      machine.write("#{FORGE_DIR}/#{release.file_name}", File.binread(release.path))
      install_by_r10k("mod '#{release.author}/#{release.module_name}', '#{release.version}'", known_as: release.digest)
    end

    # From a Puppetfile with this line. r10k knows a release by its version alone: a rebuilt one of the same version is
    # not to be taken for the old.
    def install_by_r10k(line, known_as: line)
      machine.run('rm', '-rf', R10K_CACHE, environment.path('modules/galera'))
      environment.write_puppetfile(line)
      Shell.step("server: r10k installed #{line}") do
        machine.run('r10k', 'puppetfile', 'install', '--config', '/etc/r10k.yaml',
                    '--puppetfile', environment.path('Puppetfile'), '--moduledir', environment.path('modules'))
      end
      machine.write(INSTALLED, known_as)
      machine.sync
      forget_compiled_code
    end

    # As it was released, whatever was done to what is there.
    def reinstall_module(release)
      machine.write(INSTALLED, '')
      install_module(release)
    end

    # The orchestrator and its cluster, by the server's own agent run.
    def apply_own_catalog
      declared = what_is_declared
      machine.write(APPLIED, '')
      run = AgentRun.new(machine).call
      return machine.write(APPLIED, declared) if run.ok?

      raise Error, "the agent run on #{machine.certname} failed (exit code #{run.code}): see its output above"
    end

    # Throws away what the orchestrator has stored. Where something else is declared than before, the server's own agent
    # run puts it in place. `restore`: a directory from `save_store`, which it continues with.
    def forget_cluster(restore: nil)
      stop_orchestrator
      machine.run('find', ORCHESTRATOR_STATE, '-mindepth', '1', '-delete')
      Shell.run('cp', '-aT', restore, File.join(machine.disk, ORCHESTRATOR_STATE)) if restore
      machine.sync
      applied?(what_is_declared) ? start_orchestrator : apply_own_catalog
    end

    def save_store(target)
      stop_orchestrator
      Shell.run('cp', '-aT', File.join(machine.disk, ORCHESTRATOR_STATE), target)
    ensure
      start_orchestrator
    end

    # With its socket: else the next agent that connects would start it.
    def stop_orchestrator
      machine.run('systemctl', 'stop', ORCHESTRATOR_SOCKET, ORCHESTRATOR_UNIT)
    end

    # Whatever became of it before: one that was killed often is not started by systemd any more.
    def start_orchestrator
      machine.try('systemctl', 'reset-failed', ORCHESTRATOR_UNIT, ORCHESTRATOR_SOCKET)
      machine.run('systemctl', 'start', ORCHESTRATOR_UNIT)
    end

    def restart_orchestrator
      machine.run('systemctl', 'restart', ORCHESTRATOR_UNIT)
    end

    # systemd starts it again.
    def kill_orchestrator
      machine.try('systemctl', 'kill', '-s', 'KILL', ORCHESTRATOR_UNIT)
    end

    # The last report of a member as the report processor "store" wrote it, one file a minute; nil when there is none.
    # Plain hashes and arrays: the classes that Puppet has for the parts are left out.
    def last_report(certname)
      file = Dir.glob(File.join(machine.disk, REPORTS_DIR, certname, '*.yaml')).max or return nil

      YAML.safe_load(File.read(file).gsub(/ !ruby\S+/, ''), permitted_classes: [Symbol, Time], aliases: true)
    end

    # Whether its own agent run would have nothing to do
    def up_to_date?
      applied?(what_is_declared) && machine.try('systemctl', 'is-active', '--quiet', ORCHESTRATOR_UNIT).ok?
    end

    def what_is_declared
      "#{environment.digest} #{installed_release}"
    end

    def revocations
      machine.run('cat', '/etc/puppet/puppetserver/ca/ca_crl.pem')
    end

    def installed_release
      machine.try('cat', INSTALLED).out if machine.running?
    end

    private

    def applied?(declared)
      machine.try('cat', APPLIED).out == declared
    end

    def create(platform, root)
      machine.create(platform, root,
                     '/etc/puppet/puppet.conf' => PUPPET_CONF, '/etc/r10k.yaml' => R10K_CONF,
                     '/etc/systemd/system/lab-forge.service' => FORGE_UNIT,
                     '/etc/systemd/system/puppetserver.service.d/lab.conf' => START_LIMIT,
                     '/etc/facter/facter.conf' => Cluster::FACTER_CONF,
                     "#{FORGE_DIR}/forge.rb" => File.read(File.join(Settings.project_dir, 'lab/server/forge.rb')))
      edit('/etc/default/puppetserver') { |text| text.sub(/^JAVA_ARGS=.*$/, "JAVA_ARGS=\"#{JAVA_ARGS}\"") }
      edit('/etc/puppet/puppetserver/conf.d/puppetserver.conf') do |text|
        text.sub(/^ *#max-active-instances: .*$/, '    max-active-instances: 1')
      end
      edit('/etc/puppet/puppetserver/conf.d/webserver.conf') { |text| text.sub('{', "{\n    gzip-enable: false") }
      environment.write({})
    end

    def edit(path)
      before = File.read(File.join(machine.disk, path))
      after = yield before
      raise Error, "#{path} of the server is not as the lab knows it" if before == after

      machine.write(path, after)
    end

    def installed?(release)
      machine.try('cat', INSTALLED).out == release.digest
    end

    # Types and functions written in Ruby stay loaded in the JRuby instances; a reload makes new ones.
    def forget_compiled_code
      return unless running?

      Shell.step('server: Puppet Server reloaded') { machine.run('systemctl', 'reload', 'puppetserver') }
    end
  end
end
