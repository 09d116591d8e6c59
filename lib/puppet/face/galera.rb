# frozen_string_literal: true

require 'puppet/face'
require_relative '../../puppet_x/galera/cli/cluster_status'
require_relative '../../puppet_x/galera/cli/conventions'
require_relative '../../puppet_x/galera/cli/operator_word'
require_relative '../../puppet_x/galera/cli/start_of_all'
require_relative '../../puppet_x/galera/system/duration'
require_relative '../../puppet_x/plan/cli/noop_actions'
require_relative '../../puppet_x/plan/cli/operator'

Puppet::Face.define(:galera, '0.1.0') do
  extend PuppetX::Plan::NoopActions
  extend PuppetX::Galera::Cli::Conventions

  license 'Apache License, Version 2.0'
  summary 'Show the status of Galera clusters, run planned work, and recover them manually.'
  description <<-TEXT
    Shows the status of the orchestrator's clusters, or this node's own state if it cannot query the orchestrator.
    Takes members out for maintenance, restarts them one at a time, and stops or starts a whole cluster. Lets a cluster
    continue when members, or the newest data, are permanently lost.

    The action comes first; without one it is `status`. `puppet galera ACTION --help` shows its examples, its exit codes,
    and the host to run it on.

    Names: the cluster may be left out if there is only one. A member may be named in any case and without its domain
    (`db3`, `DB3`), if no other can be meant. The command prints each name that it has completed. Scripts should give
    whole names.

    Previews: a change that needs --yes is only shown without it. Actions that do not list --yes ignore it.
    With --noop or --dry-run, every action only shows what it would do, even with --yes.

    Times: `2027-01-31 18:00`, `2027-01-31T18:00:05.25+02`, `270131 9:05:03` as mariadb-binlog prints it, or `9:05` for
    today. Without `Z`, `UTC` or an offset, it is this host's local time. A name such as `CEST` must be this host's zone
    at that time. --since and --around also take `yesterday 23:00`, which is what `23:00` means to them in the morning.
    --since also takes `yesterday`, `today` or a date for the start of that day, and `2 hours ago`.

    Durations: `90s`, `30m`, `1h30m`, `1.5h`, `2 days`, `4w`, `1y`. A number alone means seconds.

    Output: --json is short for `--render-as json`. An error is then `{"error": {"kind": KIND, "message": TEXT}}`, with
    the kind `invalid-input`, `unknown-cluster`, `refused`, `unavailable` or `failed`. Progress and warnings go to
    standard error.

    Exit codes: 0 on success and after a preview, 1 after an error, 2 if the cluster is not healthy or the work has not
    finished, 130 after Ctrl-C. Each action has the details.
  TEXT
  short_description description

  any_host = "the orchestrator's host, or a member for its own state, as root"

  action(:status, supports_noop: true, run_on: any_host) do
    default
    summary 'Show clusters and their members.'
    arguments '[<cluster>]'
    description <<-TEXT
      Queries the orchestrator with this node's certificate, which must have operator access: the Puppet Server's own
      certificate has it, as does any with the extension pp_cli_auth. If the orchestrator refuses or does not answer,
      this shows the present state of this node's database server, and the health that its watcher has just received.

      The watcher (galera-watch) on each member reports changes of its database server within seconds. A machine that
      stops answering is noticed after 11 seconds. For a member without a watcher, STATE is from its last agent run and
      SEEN is the time of that run; such a report is valid for --max-age. A cluster is healthy only while each
      member's watcher can log in as an ordinary client.

      A terminal shows each problem with its severity, its code (docs/checks.md) and a next step, and its consequences
      below it. A pipe gets a plainer text that stays the same between releases; there ROLE is the member's number,
      which says nothing about writes. Notices, such as a setting that weakens durability, do not change the health.
      LAG, RECV-Q and SEND-Q show how far a member is behind; PAUSED is the share of the last 30 s spent in flow
      control. Backups follow the members; one that is overdue or has failed is a notice.

      Exit codes: 0 if all clusters are healthy, apart from members in maintenance; 1 if the health is unknown (a member
      is not reporting, or there is no information); 2 if a cluster is stopped on purpose, degraded (members are missing
      or do not accept writes), blocked (it is waiting for something), down (no member is Primary) or failed.
    TEXT
    returns "A hash: 'source', 'health', 'note' and 'clusters', each with its members."
    examples <<-TEXT
      $ puppet galera status cluster_1

      $ puppet galera status --render-as json

      $ puppet galera status --max-age 3h    # agents run every two hours
    TEXT

    shared_options :orchestrator
    option '--offline' do
      summary "Show only this node's state; do not contact the orchestrator."
    end
    option '--watch' do
      summary 'Show the status every two seconds, until Ctrl-C.'
    end
    option '--nagios' do
      summary 'Print one line, and exit by the worst severity: 0 OK, 1 warning, 2 critical, 3 unknown.'
    end
    option '--timeout TIME' do
      summary 'With --nagios: how long to wait for the orchestrator. Default: 6s.'
    end
    option '--max-age TIME' do
      summary "Maximum age of a report without a watcher, such as 90m. Default: this node's runinterval + 10m."
    end

    when_invoked do |*arguments|
      options = arguments.pop
      api = PuppetX::Plan::Operator.at(options[:orchestrator]) unless options[:offline]
      max_age = options[:max_age] && PuppetX::Galera::Duration.seconds('--max-age', options[:max_age])
      PuppetX::Galera::ClusterStatus.of(arguments.first, api, PuppetX::Galera::Health.new(max_age))
    end

    when_rendering(:console) { |status| PuppetX::Galera::ClusterStatus.text(status) }
  end

  action(:members, supports_noop: true, run_on: any_host) do
    summary 'List members with their state and position (state UUID and seqno).'
    arguments '[<cluster>]'
    description <<-TEXT
      Shows the last report of each member, for one cluster or for all. Uses the same source as `status`.

      Exit codes: 0 if the orchestrator has answered, 1 after an error; those of `status` if only this node is listed.
    TEXT
    returns "An array of hashes: 'cluster', 'certname', 'resource', 'role', 'plan', 'state', 'position', 'seen'."
    examples <<-TEXT
      $ puppet galera members cluster_1

      $ puppet galera members --render-as json
    TEXT

    shared_options :orchestrator

    when_invoked do |*arguments|
      options = arguments.pop
      PuppetX::Galera::ClusterStatus.members(arguments.first, PuppetX::Plan::Operator.at(options[:orchestrator]))
    end

    when_rendering(:console) { |members| PuppetX::Galera::ClusterStatus.members_table(members) }
  end

  action(:start, supports_noop: true) do
    summary 'Start a stopped cluster, or its stopped members.'
    arguments '<cluster>'
    description <<-TEXT
      Ends a `stop`. Requests an agent run on all members at once, including those whose database server was stopped by
      hand, and shows their progress until all are healthy. Members in maintenance stay stopped. The member that
      bootstraps is chosen as in any agent run. Interrupting this command does not cancel the start.

      Exit codes: 0 if the cluster is healthy, if all members serve and only a watcher's evidence is missing, or if the
      start was only shown; 1 after an error or if the health is unknown; 2 if it is not healthy in time.
    TEXT
    returns 'The same hash as `status`.'
    examples <<-TEXT
      $ puppet galera start cluster_1
    TEXT

    shared_options :orchestrator, :reason
    option '--timeout TIME' do
      summary 'How long to wait for all members, such as 90s or 10m. Default: 10m.'
    end

    option '--dry-run' do
      summary 'Only show what the command would do.'
    end

    when_invoked do |cluster, options|
      patience = PuppetX::Galera::Duration.seconds('--timeout', options[:timeout] || '10m')
      api = PuppetX::Plan::Operator.at(options[:orchestrator], reason: options[:reason])
      preview = { dry_run: '--dry-run', noop: '--noop' }.select { |name, _| options[name] }.values
      next PuppetX::Galera::StartOfAll.new(api, cluster, patience: patience).call if preview.empty?

      word = PuppetX::Galera::OperatorWord.new(api, cluster, nil)
      word.say('starts', "leave out #{preview.join(' and ')}", done: false, value: true)
    end

    when_rendering(:console) do |result|
      result['said'] ? PuppetX::Galera::OperatorWord.text(result) : PuppetX::Galera::ClusterStatus.text(result)
    end
  end

  action(:exclude, supports_noop: true) do
    summary 'Let a cluster continue without a member that is permanently lost.'
    arguments '<cluster> <member>'
    description <<-TEXT
      Shows what would be lost; with --yes, excludes the member. Make sure that it is permanently down: if it is still
      running, you may end up with two clusters. The orchestrator records who decided, and what the members had reported
      by then.

      An excluded member that comes back is a member again after its next agent run, if it meets the conditions for
      joining. Until then, the cluster is not bootstrapped while anything answers at its address. If that address now
      belongs to another machine, use --forget. If the member had the cluster's keys, that also changes them, and
      all members restart in turn.

      In a galera::rolling_group, this takes the turn from a node that is gone, and lets the others restart without it.
      With --forget, the node also disappears from the status.

      Exit codes: 0 if the decision was accepted or only shown, 1 if it was refused.
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it'."
    examples <<-TEXT
      $ puppet galera exclude cluster_1 db3.example.com

      $ puppet galera exclude cluster_1 db3.example.com --yes

      $ puppet galera exclude cluster_1 db3.example.com --forget --yes
    TEXT

    shared_options :orchestrator
    option '--forget' do
      summary 'Stop checking the address of an excluded member whose machine is gone.'
    end
    shared_options :yes, :reason

    when_invoked do |cluster, member, options|
      api = PuppetX::Plan::Operator.at(options[:orchestrator], reason: options[:reason])
      word = PuppetX::Galera::OperatorWord.new(api, cluster, member)
      input, flag = options.key?(:forget) ? ['gone_machines', ' --forget'] : ['exclusions', '']
      word.say(input, "puppet galera exclude #{cluster} #{member}#{flag} --yes", done: options.key?(:yes))
    end

    when_rendering(:console) { |word| PuppetX::Galera::OperatorWord.text(word) }
  end

  action(:bootstrap, supports_noop: true) do
    summary 'Bootstrap a cluster from one member, even if others have newer or different data.'
    arguments '<cluster> <member>'
    description <<-TEXT
      Shows what would happen and what would be lost; with --yes, applies the decision. Use it if the cluster is waiting
      for data that is permanently lost (otherwise it recovers by itself), to start from a restored backup, or to start
      a new cluster from the data of a production server.

      The decision takes effect when all members have stopped and reported, or are excluded. The cluster gets a new
      state UUID, so a member that comes back later with the old data is kept out instead of being overwritten.

      Exit codes: 0 if the decision was accepted or only shown, 1 if it was refused.
    TEXT
    returns "A hash: 'cluster', 'member', 'done', 'by', 'said', 'waits_for', 'to_do_it'."
    examples <<-TEXT
      $ puppet galera bootstrap cluster_1 db1.example.com

      $ puppet galera bootstrap cluster_1 db1.example.com --yes
    TEXT

    shared_options :orchestrator, :yes, :reason
    option '--accept-data-loss' do
      summary 'An older name for --yes.'
    end

    when_invoked do |cluster, member, options|
      api = PuppetX::Plan::Operator.at(options[:orchestrator], reason: options[:reason])
      word = PuppetX::Galera::OperatorWord.new(api, cluster, member)
      command = "puppet galera bootstrap #{cluster} #{member} --yes"
      word.say('accepted_losses', command, done: options.key?(:yes) || options.key?(:accept_data_loss))
    end

    when_rendering(:console) { |word| PuppetX::Galera::OperatorWord.text(word) }
  end
end

# Not in puppet/face/galera/: Puppet would load those files from the module path and from pluginsync's copy.
require_relative '../../puppet_x/galera/cli/actions/backup'
require_relative '../../puppet_x/galera/cli/actions/backups'
require_relative '../../puppet_x/galera/cli/actions/check_upgrade'
require_relative '../../puppet_x/galera/cli/actions/compare'
require_relative '../../puppet_x/galera/cli/actions/completion'
require_relative '../../puppet_x/galera/cli/actions/copy_store'
require_relative '../../puppet_x/galera/cli/actions/demote'
require_relative '../../puppet_x/galera/cli/actions/doctor'
require_relative '../../puppet_x/galera/cli/actions/emergency_join'
require_relative '../../puppet_x/galera/cli/actions/emergency_start'
require_relative '../../puppet_x/galera/cli/actions/explain_start'
require_relative '../../puppet_x/galera/cli/actions/forget_replica'
require_relative '../../puppet_x/galera/cli/actions/history'
require_relative '../../puppet_x/galera/cli/actions/maintenance'
require_relative '../../puppet_x/galera/cli/actions/pause'
require_relative '../../puppet_x/galera/cli/actions/open_copy'
require_relative '../../puppet_x/galera/cli/actions/promote'
require_relative '../../puppet_x/galera/cli/actions/rebuild'
require_relative '../../puppet_x/galera/cli/actions/replica'
require_relative '../../puppet_x/galera/cli/actions/restart'
require_relative '../../puppet_x/galera/cli/actions/restore'
require_relative '../../puppet_x/galera/cli/actions/restore_copy'
require_relative '../../puppet_x/galera/cli/actions/restore_table'
require_relative '../../puppet_x/galera/cli/actions/resume'
require_relative '../../puppet_x/galera/cli/actions/statements'
require_relative '../../puppet_x/galera/cli/actions/stop'
require_relative '../../puppet_x/galera/cli/actions/switchover'
