# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'rbconfig'
require_relative '../../galera/system/durable'
require_relative 'stored_catalog'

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
      # Ruby would otherwise spend a sixth of the run on collecting garbage while its heap grows.
      HEAP = %w[RUBY_GC_HEAP_INIT_SLOTS=1000000 RUBY_GC_MALLOC_LIMIT=32000000].freeze

      # +name+: of the file. +cluster+: gives the one that the process is in. +connection+: gives what the native engine
      # gets to reach the orchestrator.
      def initialize(host, name:, cluster:, connection:)
        @host = host
        @cluster = cluster
        @connection = connection
        @path = File.join(DIRECTORY, name)
        @directory = directory_of(@path)
      end

      def wanted?
        service && Puppet.run_mode.agent? && File.directory?(DIRECTORY)
      end

      # What the watcher's runs apply. It starts none while that is missing.
      def catalog
        StoredCatalog.new(@host, @directory)
      end

      # Where the watcher and agent runs record the orchestrator's store (native/transport/store_record.h).
      def store_file
        File.join(@directory, 'store')
      end

      # The orchestrators' URLs in the card that an earlier run wrote.
      def urls
        card = JSON.parse(File.read(@path))
        [card['orchestrator'], *card.dig('failover', 'standbys').to_a.map { |standby| standby['url'] }]
      rescue SystemCallError, JSON::ParserError => e
        Puppet.debug { "#{@path} has no orchestrators: #{e.message}" }
        []
      end

      def write
        update(@path, content)
        others.each { |path| delete(path) }
      end

      # The watcher passes this on to the orchestrator. +failed+: the reference of a resource, or nil.
      def note_run(noop:, failed:)
        return unless File.exist?(@path)

        FileUtils.mkdir_p(@directory, mode: 0o700)
        update(last_run, 'noop' => noop, 'failed' => failed)
      end

      def remove
        [@path, *others].each { |path| delete(path) }
      end

      private

      # The cards for the same service that processes under former titles have left.
      def others
        return [] unless wanted?

        paths = Dir.glob('*%5B*%5D.json', base: DIRECTORY).map { |name| File.join(DIRECTORY, name) } - [@path]
        paths.select { |path| File.binread(path).include?(%("service":#{service.to_json}).b) }
      end

      def delete(path)
        Galera::Durable.unlink(path)
        FileUtils.rm_rf(directory_of(path))
      end

      def directory_of(path)
        "#{path.delete_suffix('.json')}.d"
      end

      def update(file, data)
        text = JSON.generate(data)
        Galera::Durable.write(file, text, mode: 0o600) unless File.exist?(file) && File.binread(file) == text.b
      end

      def last_run
        File.join(@directory, 'last_run.json')
      end

      def content
        { 'format' => 1, 'process' => { 'certname' => Puppet[:certname], 'resource' => @host.identity.reference },
          'cluster' => @cluster.call, 'service' => service, 'agent' => agent }.merge(@connection.call)
      end

      # The first one that the plan takes over.
      def service
        _, name = (@host[:takes_over] || []).find { |type, _| type.to_s.casecmp?('service') }
        name && "#{name.to_s.delete_suffix('.service')}.service"
      end

      # These runs finish what `runtimeout` has interrupted, such as a copy of the data. Each step has its own limit.
      def agent
        options = ['--onetime', '--no-daemonize', '--no-splay', '--runtimeout=0', *catalog.agent_options, *identity]
        { 'command' => [*quickly, program, 'agent', *options], 'catalog' => catalog.path, 'last_run' => last_run,
          'run_lock' => Puppet[:agent_catalog_run_lockfile], 'disabled_lock' => Puppet[:agent_disabled_lockfile],
          'interval' => Puppet[:runinterval], 'daemon_can_wait' => true }
      end

      def quickly
        file = File.join(DIRECTORY, QUICK_AUTOLOAD)
        slow = SLOW_RUBIES.satisfied_by?(Gem::Version.new(RUBY_VERSION))
        return [] unless slow && File.exist?(file) && ruby_script?(program)

        ['/usr/bin/env', *HEAP, RbConfig.ruby, '--disable=did_you_mean', "-r#{file}"]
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
