# frozen_string_literal: true

require_relative '../completion'

Puppet::Face.define(:galera, '0.1.0') do
  action(:completion, supports_noop: true, run_on: 'any host that has the module') do
    summary 'Print a script that completes these commands in bash.'
    description <<-TEXT
      The Tab key then completes actions, options, clusters and members. An orchestrator's host has the script
      already, and needs only the package bash-completion. Elsewhere, save it again after an upgrade of the module.

      Exit codes: 0 on success, 1 otherwise.
    TEXT
    examples <<-TEXT
      $ source <(puppet galera completion)

      $ puppet galera completion >/etc/bash_completion.d/puppet-galera
    TEXT
    returns 'The script.'

    when_invoked { |_options| PuppetX::Galera::Cli::Completion.bash(usages) }

    when_rendering(:console) { |script| script }
  end
end
