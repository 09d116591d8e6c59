# frozen_string_literal: true

require 'fileutils'
require_relative '../mariadb/unit'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # What is left on a machine of the old site that is now declared as a replica.
      class FormerMember
        UNITS = '/etc/systemd/system'
        # The replica uses the certificate for clients, and the rules of AppArmor and SELinux.
        STATE = '/var/lib/galera-member/{*,tls/*}'
        SHARED = %w[tls clients.pem apparmor galera_member.cil].freeze

        def initialize(host)
          @host = host
          @service = host.config.service
          @dropin = "#{UNITS}/#{@service}.service.d/50-galera.conf"
        end

        def present?
          File.exist?(@dropin)
        end

        def check_stopped
          return unless present? && Unit.new(@service).active?

          raise AdvisedError.new('this node still runs as a member of a cluster',
                                 "if the cluster can do without it, run 'systemctl stop #{@service}'")
        end

        # The data stays, and its server cannot start before a seed has moved it aside.
        def remove
          return unless present?

          check_stopped
          Durable.write(Host::BARRIER, '')
          units = Dir.glob("#{UNITS}/galera-{watch,archive-*,backup-*,rehearsal-*}.{timer,service}")
          systemctl('disable', '--now', *units.map { |path| File.basename(path) }) if units.any?
          Unit.new(@service).stop(patience: Unit::LATE_PATIENCE)
          FileUtils.rm_rf([*units, *settings, *state])
          Durable.unlink(@dropin)
          systemctl('daemon-reload')
        end

        private

        def settings
          directory = @host.setting('option_directory')
          own = @host.config.replica.fetch('member_file', "#{directory}/80-galera.cnf")
          Dir.glob(["#{directory}/70-galera-binlogs*.cnf", "#{own.delete_suffix('.cnf')}{,-sst}.cnf",
                    "#{File.dirname(@dropin)}/{zz-galera,60-galera-fence-*}.conf",
                    "/etc/needrestart/{conf.d/galera-member.conf,restart.d/#{@service}.service}"]) +
            (Backup::Config.names - [Host::CONFIG]).map { |name| Backup::Config.path(name) }
        end

        def state
          Dir.glob(STATE).reject { |path| SHARED.include?(File.basename(path)) } +
            ['/var/lib/galera-watch', '/var/lib/galera-archive', File.join(@host.config.agent_statedir, 'galera')]
        end

        def systemctl(*arguments)
          result = Unit.systemctl(*arguments, timeout: Unit::STOP_PATIENCE)
          raise AdvisedError, "systemctl #{arguments.first} has failed: #{result.complaint}" unless result.ok?
        end
      end
    end
  end
end
