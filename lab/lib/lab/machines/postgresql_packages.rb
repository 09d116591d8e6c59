# frozen_string_literal: true

require 'fileutils'
require_relative 'debian_packages'

module Lab
  # PostgreSQL and its client library, for machines on Debian 12.
  module PostgresqlPackages
    PLATFORM = Platform.named('debian12')
    REPOSITORY = '/srv/postgresql'
    SOURCES = '/etc/apt/sources.list'
    USUAL_SOURCES = "#{SOURCES}.usual".freeze

    module_function

    def path
      installed = Roots.provide([PLATFORM.name]).fetch(PLATFORM.name)
      DebianPackages.once("#{installed}-postgresql", installed: installed, from: PLATFORM,
                                                     command: %w[install postgresql])
    end

    # Makes them the machine's only source of packages.
    def offer(machine)
      raise Error, "#{machine.name} must be #{PLATFORM.name} for this scenario" unless machine.platform == PLATFORM

      Shell.run('cp', '-rT', path, File.join(machine.disk, REPOSITORY))
      machine.run('cp', '--no-clobber', SOURCES, USUAL_SOURCES)
      machine.write(SOURCES, "deb [trusted=yes] file:#{REPOSITORY} ./\n")
      machine.run('apt-get', '-qq', '--no-list-cleanup', 'update')
    end

    # Later scenarios must show that an orchestrator with SQLite needs no libpq.
    def withdraw(machine)
      return unless File.exist?(File.join(machine.disk, USUAL_SOURCES))

      machine.run('dpkg', '--purge', 'libpq5')
      machine.run('rm', '-rf', REPOSITORY)
      machine.run('mv', USUAL_SOURCES, SOURCES)
    end
  end
end
