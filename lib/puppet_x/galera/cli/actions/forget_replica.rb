# frozen_string_literal: true

require_relative '../../../plan/cli/operator'

Puppet::Face.define(:galera, '0.1.0') do
  action(:forget_replica, supports_noop: true) do
    summary 'Stop missing a replica whose machine is gone.'
    arguments '<cluster> <replica>'
    description <<-TEXT
      Removes the replica from the status. It appears again if it reports. A replica that you declare with
      `ensure => absent` removes itself.

      Exit codes: 0 if it was removed or that was only shown, 1 after an error.
    TEXT
    examples <<-TEXT
      $ puppet galera forget_replica cluster_1 db4.example.com --yes
    TEXT
    returns "A hash: 'done', 'said', 'to_do_it'."

    shared_options :yes, :orchestrator

    when_invoked do |cluster, replica, options|
      api = PuppetX::Plan::Operator.at(options[:orchestrator])
      names = api.overviews(cluster, 3600).first['replicas'].to_a.map { |row| row['name'] }
      unless names.include?(replica)
        raise Puppet::Error,
              "#{cluster} has no replica '#{replica}'; it has #{names.empty? ? 'none' : names.join(', ')}"
      end

      done = options.key?(:yes)
      api.forget_replica(cluster, replica) if done
      { 'done' => done, 'said' => ["the status no longer expects #{replica}"], 'to_do_it' => ('add --yes' unless done) }
    end

    when_rendering(:console) do |result|
      preview = result['done'] ? [] : [PuppetX::Plan::NoopActions::UNCHANGED, "to do it: #{result['to_do_it']}"]
      (result['said'] + preview).join("\n")
    end
  end
end
