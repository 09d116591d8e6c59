# frozen_string_literal: true

require_relative '../doctor_command'

Puppet::Face.define(:galera, '0.1.0') do
  action(:doctor, supports_noop: true) do
    summary 'Find what would hurt in an outage, and say how to fix it.'
    arguments '<cluster>'
    description <<-TEXT
      Reports the problems and notices of `status`, untested backups and a missing standby. Each healthy member checks
      its ports, weight, tables, room and settings; an agent run starts that. The checks change nothing and read no
      rows. A member that cannot be asked is listed as not checked. docs/checks.md explains each check.

      Exit codes: 0 if nothing was found, 2 if there is a problem, and otherwise 1 if something was not checked.
    TEXT
    examples <<-TEXT
      $ puppet galera doctor

      $ puppet galera doctor cluster_1 --ignore standby,upgrade

      $ puppet galera doctor --bundle report.json
    TEXT
    returns "A hash: 'cluster', 'health' ('healthy', 'at_risk' or 'unknown'), 'ignored', 'accepted', 'bundle', " \
            "and 'findings' and 'unchecked', each with 'check', 'code', 'severity', 'members', 'text', 'next'."

    option '--bundle FILE' do
      summary 'Also write a new file for a bug report, without secrets, rows or logs.'
    end
    option '--ignore CHECKS' do
      summary 'Codes or groups of checks to leave out this time, separated by commas.'
    end
    option '--timeout TIME' do
      summary 'How long to wait for the members, such as 90s; 0 not to ask them. Default: 2m.'
    end
    shared_options :orchestrator

    when_invoked { |cluster, options| PuppetX::Galera::Cli::DoctorCommand.new(options).call(cluster) }

    when_rendering(:console) do |result|
      result['said'] ? PuppetX::Galera::OperatorWord.text(result) : PuppetX::Galera::Doctor::Report.text(result)
    end
  end
end
