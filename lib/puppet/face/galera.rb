# frozen_string_literal: true

require 'puppet/face'
require_relative '../../puppet_x/galera/cluster_status'
require_relative '../../puppet_x/galera/operator_word'
require_relative '../../puppet_x/galera/start_of_all'
require_relative '../../puppet_x/plan/operator'

Puppet::Face.define(:galera, '0.1.0') do
  license 'Apache License, Version 2.0'
  summary 'Look at Galera clusters, and decide what only an operator can.'
  description <<-TEXT
    Shows what the orchestrator knows of its clusters, or, where this node may not ask it, what the plans of this node
    last knew. Lets a cluster go on when members, or the newest data, never come back.
  TEXT

  action(:status) do
    default
    summary 'Show clusters and their members.'
    arguments '[<cluster>]'
    description <<-TEXT
      Asks the orchestrator with this node's own certificate, which must be an operator's (the Puppet Server's own is, and
      one with the extension pp_cli_auth). When it refuses, or does not answer, this shows what the processes of this node
      wrote down at their last run.

      Each member's watcher reports its database server: a change within seconds, and a machine that does not answer after
      eleven. For a member without a watcher, STATE is what its last agent run reported, and SEEN is when; that counts for as
      long as agent runs are apart.

      Each problem comes with a next step. Notices, such as a setting that weakens durability, do not change the health.
      LAG, RECV-Q and SEND-Q show how far a member is behind; PAUSED is the share of the last 30 s with flow control.

      Exit codes: 0 all clusters are healthy; 1 unknown: a member is silent, or nothing is known; 2 a cluster is degraded
      (members are missing, or do not take writes), blocked (it waits for something), down (no member is Primary) or failed.
    TEXT
    returns "A hash: 'source', 'health', 'note' and 'clusters', each with its members."
    examples <<-TEXT
      $ puppet galera status cluster_1

      $ puppet galera status --render-as json

      $ puppet galera status --max-age 3h    # agents run every two hours
    TEXT

    option '--orchestrator URL' do
      summary 'The orchestrator; by default the Puppet Server, port 8146.'
    end
    option '--offline' do
      summary 'Do not ask the orchestrator.'
    end
    option '--max-age TIME' do
      summary "How long an agent run counts without a watcher, as 90m; by default this node's runinterval and 10 min."
    end

    when_invoked do |*arguments|
      options = arguments.pop
      api = PuppetX::Plan::Operator.at(options[:orchestrator]) unless options[:offline]
      max_age = options[:max_age] && Puppet::Settings::TTLSetting.munge(options[:max_age], '--max-age')
      PuppetX::Galera::ClusterStatus.of(arguments.first, api, PuppetX::Galera::Health.new(max_age))
    end

    when_rendering(:console) { |status| PuppetX::Galera::ClusterStatus.table(status) }
  end

  action(:members) do
    summary 'List members, with the data that each has.'
    arguments '[<cluster>]'
    description <<-TEXT
      Of one cluster, or of all: what each member said when it last reported. It asks whom `status` asks.
    TEXT
    returns "An array of hashes: 'cluster', 'certname', 'resource', 'role', 'plan', 'state', 'position', 'seen'."
    examples <<-TEXT
      $ puppet galera members cluster_1

      $ puppet galera members --render-as json
    TEXT

    option '--orchestrator URL' do
      summary 'The orchestrator; by default the Puppet Server, port 8146.'
    end

    when_invoked do |*arguments|
      options = arguments.pop
      PuppetX::Galera::ClusterStatus.members(arguments.first, PuppetX::Plan::Operator.at(options[:orchestrator]))
    end

    when_rendering(:console) { |members| PuppetX::Galera::ClusterStatus.members_table(members) }
  end

  action(:start) do
    summary 'Start a cluster, or all members of it that are stopped.'
    arguments '<cluster>'
    description <<-TEXT
      Asks all members at once to run their agents, also those whose database server somebody stopped, and shows what they do
      until all of them serve. The members decide as in any agent run who starts the cluster, and with which data. To end this
      command stops nothing. The exit code is that of `status`.
    TEXT
    returns 'A hash, as that of `status`.'
    examples <<-TEXT
      $ puppet galera start cluster_1
    TEXT

    option '--orchestrator URL' do
      summary 'The orchestrator; by default the Puppet Server, port 8146.'
    end
    option '--timeout TIME' do
      summary 'How long to wait for all members, as 90s or 10m; by default 10m.'
    end

    when_invoked do |cluster, options|
      patience = Puppet::Settings::TTLSetting.munge(options[:timeout] || '10m', '--timeout')
      api = PuppetX::Plan::Operator.at(options[:orchestrator])
      PuppetX::Galera::StartOfAll.new(api, cluster, patience: patience).call
    end

    when_rendering(:console) { |status| PuppetX::Galera::ClusterStatus.table(status) }
  end

  action(:exclude) do
    summary 'Let a cluster go on without a member that never comes back.'
    arguments '<cluster> <member>'
    description <<-TEXT
      Shows what would be lost; with --yes does it. Only you can know that the member is really down for good: should it
      run, there may be two clusters. What members had said until then, and who decided, is kept by the orchestrator.
      A member that comes back after all is a member again, once it fits. Until then the cluster is not started while somebody
      answers at its address. When that serves another machine by now, say so by --forget.
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it'."
    examples <<-TEXT
      $ puppet galera exclude cluster_1 db3.example.com

      $ puppet galera exclude cluster_1 db3.example.com --yes

      $ puppet galera exclude cluster_1 db3.example.com --forget --yes
    TEXT

    option '--orchestrator URL' do
      summary 'The orchestrator; by default the Puppet Server, port 8146.'
    end
    option '--forget' do
      summary 'It is excluded already, and its machine is gone for good.'
    end
    option '--yes' do
      summary 'Do it.'
    end

    when_invoked do |cluster, member, options|
      api = PuppetX::Plan::Operator.at(options[:orchestrator])
      word = PuppetX::Galera::OperatorWord.new(api, cluster, member)
      input, flag = options.key?(:forget) ? ['gone_machines', ' --forget'] : ['exclusions', '']
      word.say(input, "puppet galera exclude #{cluster} #{member}#{flag} --yes", done: options.key?(:yes))
    end

    when_rendering(:console) { |word| PuppetX::Galera::OperatorWord.text(word) }
  end

  action(:bootstrap) do
    summary 'Start a cluster with the data of one member, though others may have newer data, or data of their own.'
    arguments '<cluster> <member>'
    description <<-TEXT
      Shows what would happen and what would be lost; with --yes does it. For a cluster that waits for data that never
      comes back (it starts by itself otherwise), that is to start from a restored backup, or that is to begin with the data
      of a server in service. The decision takes effect when all members have stopped and reported, or are excluded. The
      cluster gets a new state UUID: a member that comes back later with the old data does not join over it.
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it'."
    examples <<-TEXT
      $ puppet galera bootstrap cluster_1 db1.example.com

      $ puppet galera bootstrap cluster_1 db1.example.com --yes
    TEXT

    option '--orchestrator URL' do
      summary 'The orchestrator; by default the Puppet Server, port 8146.'
    end
    option '--yes' do
      summary 'Do it.'
    end
    option '--accept-data-loss' do
      summary 'Do it: an older name of --yes.'
    end

    when_invoked do |cluster, member, options|
      api = PuppetX::Plan::Operator.at(options[:orchestrator])
      word = PuppetX::Galera::OperatorWord.new(api, cluster, member)
      word.refuse_while_primary
      command = "puppet galera bootstrap #{cluster} #{member} --yes"
      word.say('accepted_losses', command, done: options.key?(:yes) || options.key?(:accept_data_loss))
    end

    when_rendering(:console) { |word| PuppetX::Galera::OperatorWord.text(word) }
  end
end
