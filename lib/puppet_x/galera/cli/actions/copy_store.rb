# frozen_string_literal: true

require_relative '../../../plan/cli/operator'
require_relative '../store_copies'

Puppet::Face.define(:galera, '0.1.0') do
  action(:copy_store, supports_noop: true) do
    summary "Copy the orchestrator's store to this host."
    description <<-TEXT
      Fetches a consistent copy from the running orchestrator, with this node's certificate, which needs access to the
      route /plan/v1/backup. The link latest.sqlite points to the newest copy; `plan-orchestrator restore` takes it.
      The class galera::store_copies runs this command on a schedule.

      Exit codes: 0 on success, 1 otherwise.
    TEXT
    examples <<-TEXT
      $ puppet galera copy_store --keep 10
    TEXT
    returns "A hash: 'file' and 'bytes'."

    option '--directory PATH' do
      summary "Where the copies are kept. Default: #{PuppetX::Galera::StoreCopies::DIRECTORY}."
    end
    option '--keep NUMBER' do
      summary "How many copies are kept. Default: #{PuppetX::Galera::StoreCopies::KEEP}."
    end
    shared_options :orchestrator

    when_invoked do |options|
      copies = PuppetX::Galera::StoreCopies.new(**options.slice(:directory, :keep))
      next { 'done' => false, 'said' => [copies.preview] } if options[:noop]

      file = copies.add(PuppetX::Plan::Operator.at(options[:orchestrator]).backup)
      { 'file' => file, 'bytes' => File.size(file) }
    rescue PuppetX::Plan::Operator::Failed => e
      raise Puppet::Error, "Cannot copy the orchestrator's store: #{e.message}"
    end

    when_rendering(:console) do |copy|
      next [*copy['said'], PuppetX::Plan::NoopActions::UNCHANGED].join("\n") if copy['done'] == false

      "#{copy['file']}: #{copy['bytes']} bytes"
    end
  end
end
