# frozen_string_literal: true

require 'json'
require 'rbconfig'

module PuppetX
  module Plan
    # What the watcher of this node (galera-watch) must know of a process: which service it looks at, whom it tells, and
    # how an agent run is started here. It reads each new card by itself. Nodes without a watcher lack the directory.
    class WatchCard
      DIRECTORY = '/var/lib/galera-watch'
      # Settings that say which agent this is, where they come from the command line: whoever runs it again needs them.
      IDENTITY = %i[confdir config codedir vardir rundir logdir ssldir server masterport serverport ca_server
                    certname].freeze
      # Makes runs quicker with some releases of Ruby; the class galera::watcher installs it.
      QUICK_AUTOLOAD = 'quick_autoload.rb'
      SLOW_RUBIES = Gem::Requirement.new('>= 3.1', '< 3.2.3')

      # +name+: of the file. +cluster+: gives the one that the process is in. +connection+: gives what the native engine
      # gets to reach the orchestrator.
      def initialize(host, name:, cluster:, connection:)
        @host = host
        @cluster = cluster
        @connection = connection
        @path = File.join(DIRECTORY, name)
      end

      def write
        return unless service && Puppet.run_mode.agent? && File.directory?(File.dirname(@path))

        text = JSON.generate(content)
        return if File.exist?(@path) && File.binread(@path) == text.b

        temporary = "#{@path}.new"
        File.open(temporary, File::WRONLY | File::CREAT | File::TRUNC, 0o600) do |file|
          file.write(text)
          file.fsync
        end
        File.rename(temporary, @path)
        File.open(File.dirname(@path), &:fsync)
      end

      def remove
        File.unlink(@path)
      rescue Errno::ENOENT
        nil # there was none
      end

      # The names of other cards for the same service, which processes under former titles have left.
      def others
        return [] unless service && Puppet.run_mode.agent?

        names = Dir.glob('*%5B*%5D.json', base: DIRECTORY) - [File.basename(@path)]
        names.select { |name| File.binread(File.join(DIRECTORY, name)).include?(%("service":#{service.to_json}).b) }
      end

      private

      def content
        { 'format' => 1, 'process' => { 'certname' => Puppet[:certname], 'resource' => @host.identity.reference },
          'cluster' => @cluster.call, 'service' => service, 'agent' => agent }.merge(@connection.call)
      end

      # The first one that the plan takes over.
      def service
        _, name = (@host[:takes_over] || []).find { |type, _| type.to_s.casecmp?('service') }
        name && "#{name.to_s.delete_suffix('.service')}.service"
      end

      def agent
        { 'command' => [*quickly, program, 'agent', '--onetime', '--no-daemonize', '--no-splay', *identity],
          'run_lock' => Puppet[:agent_catalog_run_lockfile], 'disabled_lock' => Puppet[:agent_disabled_lockfile],
          'interval' => Puppet[:runinterval], 'daemon_can_wait' => !manages_daemon? }
      end

      def manages_daemon?
        @host.catalog.resources.any? { |one| one.type == :service && one[:name].delete_suffix('.service') == 'puppet' }
      end

      def quickly
        file = File.join(DIRECTORY, QUICK_AUTOLOAD)
        slow = SLOW_RUBIES.satisfied_by?(Gem::Version.new(RUBY_VERSION))
        return [] unless slow && File.exist?(file) && ruby_script?(program)

        [RbConfig.ruby, '--disable=did_you_mean', "-r#{file}"]
      end

      # Some packages have a shell script in its place.
      def ruby_script?(file)
        File.open(file, &:readline).match?(/\A#!.*\bruby/)
      rescue SystemCallError, EOFError
        false
      end

      # The one of this very Ruby; there may be others on the path.
      def program
        own = [RbConfig::CONFIG['bindir'], Gem.bindir].map { |directory| File.join(directory, 'puppet') }
        own.find { |file| File.executable?(file) } || Puppet::Util.which('puppet') || own.first
      end

      def identity
        known = IDENTITY.select { |name| Puppet.settings.valid?(name) && Puppet.settings.set_by_cli?(name) }
        known.map { |name| "--#{name}=#{Puppet[name]}" }
      end
    end
  end
end
