# frozen_string_literal: true

require 'fileutils'
require 'shellwords'
require_relative '../system/durable'

module PuppetX
  module Galera
    module Rolling
      # Makes a package upgrade wait for the turn. The scripts of Debian's packages ask policy-rc.d before they stop or
      # restart a service. Ours refuses for the rolling services, and records the start that has to be replaced.
      class Packages
        POLICY = '/usr/sbin/policy-rc.d'
        ASKING_PROGRAM = '/usr/bin/deb-systemd-invoke'
        UNITS = '/lib/systemd/system'
        MARK = '# Written by galera::rolling_service.'
        HOOKS = '/etc/needrestart/restart.d'
        # needrestart finds the old program after an upgrade, and runs this instead of restarting the unit of that name.
        HOOK = <<~SH
          #!/bin/sh
          #{MARK}
          DPKG_MAINTSCRIPT_PACKAGE=needrestart #{POLICY} "${0##*/}" restart
          [ $? = 101 ] || exec systemctl restart -- "${0##*/}"
        SH

        # +reference+: of the `galera_rolling_service`, as Puppet's `resourcefile` lists it
        def initialize(service, reference)
          @service = service
          @entry = "#{reference.downcase}\n"
        end

        def hold_restarts
          unit = @service.unit
          return if unit.nil? || !File.exist?(ASKING_PROGRAM) || foreign?(POLICY)

          FileUtils.mkdir_p(folder, mode: 0o750)
          write(File.join(folder, "#{unit}.held"), @entry, 0o600)
          Puppet.notice("Wrote #{POLICY}, so that package upgrades take turns") if write(POLICY, script, 0o755)
          hook = File.join(HOOKS, unit)
          write(hook, HOOK, 0o755) if File.directory?(HOOKS) && !foreign?(hook)
        end

        # The service may have left the catalog, so its unit's name is not known.
        def release
          held = Dir.glob('*.held', base: folder).map { |name| File.join(folder, name) }
          own, others = held.partition { |path| File.read(path, encoding: 'UTF-8') == @entry }
          scripts = own.map { |path| File.join(HOOKS, File.basename(path, '.held')) }
          scripts << POLICY if own.any? && others.empty?
          FileUtils.rm_f(scripts.reject { |path| foreign?(path) })
          FileUtils.rm_f(own + own.map { |path| path.sub(/held\z/, 'requested') })
        end

        # systemd's id of the last start that a package wanted to replace
        def requested
          path = File.join(folder, "#{@service.unit}.requested")
          File.read(path)[/\h{32}/] if File.exist?(path)
        end

        # Whether the running process is older than its package
        def upgraded?
          request = requested
          (!request.nil? && request == @service.invocation) || unit_replaced?
        end

        private

        # A site's own policy tells us nothing. But dpkg replaces the unit's file in each upgrade.
        def unit_replaced?
          unit = @service.unit if foreign?(POLICY)
          return false unless unit

          file = File.join(UNITS, unit.sub(/@.*\./, '@.'))
          File.exist?(file) && (@service.started_at..Time.now).cover?(File.ctime(file))
        end

        def foreign?(script)
          File.symlink?(script) || (File.exist?(script) && !File.binread(script).include?(MARK))
        end

        def folder
          File.join(Puppet[:statedir], 'galera', 'rolling')
        end

        def script
          settings = "folder=#{folder.shellescape}\ncatalog=#{Puppet[:resourcefile].shellescape}\n"
          "#!/bin/sh\n#{MARK}\n#{settings}\n#{File.read("#{__dir__}/policy-rc.sh")}"
        end

        # Returns whether the file has changed.
        def write(path, content, mode)
          return false if File.exist?(path) && File.binread(path) == content.b

          Durable.write(path, content, mode: mode)
          true
        end
      end
    end
  end
end
