# frozen_string_literal: true

require_relative '../mariadb/installed_version'
require_relative '../system/parameters'
require_relative '../mariadb/server'
require_relative '../upgrade/upgrade_check'

module PuppetX
  module Galera
    # The result of `puppet galera check_upgrade`.
    module UpgradeReport
      module_function

      def of(release, service)
        Parameters.check_service(service)
        to = Release.parse(release) or
          raise ArgumentError, "the release must be a version of MariaDB, such as 11.8, not #{release.inspect}"
        server = Server.new(service)
        from = Release.parse(InstalledVersion.ask(server.command.program)) or
          raise Puppet::Error, 'MariaDB is not installed on this node: run the command on a member'
        check = UpgradeCheck.new(from: from, to: to, options: server.options)
        { 'from' => from.to_s, 'to' => to.to_s, 'health' => check.refusals.empty? ? 'healthy' : 'blocked',
          'refusals' => check.refusals, 'warnings' => check.warnings }
      end

      def text(report)
        verdict = report['refusals'].empty? ? 'can' : 'cannot'
        ["This member #{verdict} be upgraded from MariaDB #{report['from']} to #{report['to']}.",
         *report['refusals'].map { |text| "  error: #{text}" },
         *report['warnings'].map { |text| "  warning: #{text}" }].join("\n")
      end
    end
  end
end
