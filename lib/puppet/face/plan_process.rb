# frozen_string_literal: true

require 'puppet/face'
require_relative '../../puppet_x/plan/compiler/bundler'
require_relative '../../puppet_x/plan/compiler/checker'
require_relative '../../puppet_x/plan/cli/noop_actions'
require_relative '../../puppet_x/plan/shared/table'
require_relative '../../puppet_x/plan/cli/written_down'

Puppet::Face.define(:plan_process, '0.1.0') do
  extend PuppetX::Plan::NoopActions

  license 'Apache License, Version 2.0'
  summary 'Inspect the plan processes of this node, and check plans.'
  description <<-TEXT
    A process is an instance of a plan that `plan_process`, or a defined type such as `galera::host`, runs during an
    agent run. Its state is stored between runs; this command shows that state.
  TEXT

  action(:list, supports_noop: true) do
    default
    summary 'List the processes of this node.'
    returns "An array of hashes: 'resource', 'plan', 'states', 'waits_for', 'seen'."
    examples '$ puppet plan_process list'

    when_invoked do |_options|
      keys = %w[resource plan states waits_for seen]
      PuppetX::Plan::WrittenDown.processes.map { |process| process.slice(*keys) }
    end

    when_rendering(:console) do |processes|
      next 'no plan process has run on this node' if processes.empty?

      rows = processes.map do |process|
        [process['resource'], process['plan'], process['states'].join(', '), process['waits_for'].join('; '),
         process['seen']]
      end
      PuppetX::Plan::Table.lines([%w[RESOURCE PLAN STATE WAITS LAST_RUN], *rows]).join("\n")
    end
  end

  action(:show, supports_noop: true) do
    summary 'Show the variables and queues of a process.'
    arguments '<resource>'
    description 'Values that are Sensitive are not shown.'
    returns "A hash: 'resource', 'plan', 'states', 'waits_for', 'ended', 'variables', 'queues', 'seen'."
    examples "$ puppet plan_process show 'Galera::Host[member]'"

    when_invoked do |resource, _options|
      processes = PuppetX::Plan::WrittenDown.processes
      found = processes.find { |process| process['resource'] == resource }
      next found if found

      there = processes.map { |process| process['resource'] }
      raise Puppet::Error, "no process #{resource} has run on this node, " \
                           "#{there.empty? ? 'nor has any other' : "only #{there.join(', ')}"}"
    end

    when_rendering(:console) { |process| JSON.pretty_generate(process) }
  end

  action(:check, supports_noop: true) do
    summary "Check a plan from this environment's modules for errors."
    arguments '<plan>'
    description 'Runs the same check as catalog compilation. Needs `planctl`, in the PATH or in the module galera.'
    returns 'The names of the files that the plan is made of.'
    examples '$ puppet plan_process check galera::host --environment production'

    when_invoked do |plan, _options|
      modules = Puppet.lookup(:current_environment).modules.to_h { |mod| [mod.name, mod.path] }
      bundle = PuppetX::Plan::Bundler.bundle(plan, modules)
      programs = File.join(modules.fetch('galera', ''), 'files', 'bin')
      verdict = PuppetX::Plan::Checker.new(programs, modules).verdict(bundle)
      raise Puppet::Error, 'planctl is missing or cannot be run: nothing was checked' if verdict == :unchecked
      raise Puppet::Error, verdict unless verdict == :good

      bundle['files'].map { |file| file['path'] }
    end

    when_rendering(:console) { |files| "no errors in #{files.join(', ')}" }
  end
end
