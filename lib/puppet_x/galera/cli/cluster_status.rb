# frozen_string_literal: true

require 'time'
require_relative '../../plan/cli/operator'
require_relative '../../plan/shared/table'
require_relative '../../plan/cli/written_down'
require_relative 'backup_status'
require_relative 'group_status'
require_relative 'health'
require_relative 'last_run'
require_relative 'local_status'
require_relative 'names'
require_relative 'replica_status'
require_relative 'terminal_status'
require_relative 'told_cluster'

module PuppetX
  module Galera
    # How clusters are: as their orchestrator tells, or as this node finds its own members.
    #
    #   {'source' => 'orchestrator', 'health' => 'blocked', 'note' => nil, 'clusters' => [
    #     {'cluster' => 'c1', 'health' => 'blocked', 'state' => 'unborn', 'size' => 3, 'waits_for' => ['…'],
    #      'doubts' => ['db3 is silent (for 2 h)'],
    #      'problems' => [{'member' => 'db3', 'text' => 'is silent', 'detail' => nil, 'next' => '…'}], # as doubts
    #      'notices' => [{'member' => 'db1', 'text' => 'runs with …', 'next' => '…'}],
    #      'members' => [{'certname' => 'db1', 'resource' => 'Galera::Host[m]', 'role' => 0, 'plan' => 'galera::leader',
    #                     'seen' => '2026-01-31T12:00:00Z', 'state' => 'Primary/Synced', 'position' => '…:9',
    #                     'old_position' => false, 'replication' => {'lag_seconds' => 0, …}, 'run' => nil}],
    #      'backups' => [{'name' => 'nightly', 'newest' => {'id' => '…', 'time' => '2026-01-31T02:00:00Z', …}, …}],
    #      'decisions' => [{'decision' => 'exclude', 'member' => 'db3', 'by' => 'root', 'round' => 1,
    #                       'known' => {'db1' => 'at position 9 of …'}}]}]}
    module ClusterStatus
      ARBITRATOR = 'galera::arbitrator'
      WITHOUT_ORCHESTRATOR = "on a member, 'puppet galera status' and 'puppet galera emergency_start' work without " \
                             'the orchestrator'
      OWN_VIEW = "its own view; to see all members, run this as root on the orchestrator's host"

      module_function

      # Of one cluster, or of all. +api+: an Operator; nil to ask nobody.
      def of(title, api, judge = Health.new)
        raise Plan::Operator::Failed, 'the orchestrator was not contacted' unless api

        of_overviews(api.overviews(title, judge.max_age))
      rescue Plan::Operator::UnknownCluster => e
        raise Puppet::Error, e.message
      rescue Plan::Operator::Failed => e
        clusters = written_down(judge).select { |cluster| title.nil? || cluster['cluster'] == title }
        summary('this node', clusters, e.is_a?(Plan::Operator::Forbidden) && clusters.any? ? OWN_VIEW : e.message)
      end

      # From overviews that the orchestrator has sent already.
      def of_overviews(overviews)
        summary('orchestrator', overviews.map { |one| ToldCluster.new(one).to_h }, nil)
      end

      # The members of one cluster, or of all, each with its cluster's name. A list that is not the orchestrator's
      # has a `health`, for the exit code.
      def members(title, api)
        status = of(title, api)
        list = status['clusters'].flat_map do |cluster|
          cluster['members'].map { |member| { 'cluster' => cluster['cluster'], **member } }
        end
        return list if status['source'] == 'orchestrator'
        raise Puppet::Error, "cannot list the members: #{status['note']}; #{WITHOUT_ORCHESTRATOR}" if list.empty?

        Puppet.warning("Only this node is listed: #{status['note']}")
        list.tap { list.define_singleton_method(:health) { status['health'] } }
      end

      def summary(source, clusters, note)
        health = Health.worst(clusters.map { |cluster| cluster['health'] })
        { 'source' => source, 'health' => health, 'note' => note, 'clusters' => clusters }
      end

      # ---- what this node wrote down

      def written_down(judge)
        found = Plan::WrittenDown.processes.select { |process| process['variables']['cluster'] }
        found.map { |one| process(one, judge) }
      end

      def process(written, judge)
        local = local_status(written)
        problems = local&.problems || Cli::LastRun.new(written, judge).problems
        notices = local ? pause_notices(written['variables']) : []
        # What the last agent run waited for is over if the cluster is healthy now. A pause is no problem.
        waits_for = local && (problems.empty? || notices.any?) ? [] : written['waits_for']
        member = written.slice('certname', 'resource', 'plan', 'seen')
                        .merge('role' => nil, 'state' => local ? local.state : written['states'].join(', '),
                               'writer' => local&.writer, **rolling_service(written))
        { 'cluster' => written['variables']['cluster'], 'state' => nil, 'size' => nil, 'notices' => notices,
          'members' => [member], 'backups' => [], 'decisions' => [], 'paused' => notices.any?,
          **verdict(written, waits_for, problems) }
      end

      def rolling_service(written)
        written['plan'] == Cli::LastRun::ROLLING_SERVICE ? written['variables'].slice('service') : {}
      end

      def pause_notices(variables)
        text = variables.dig('the_outlook', 'pause', 'text') or return []
        [{ 'code' => 'paused', 'severity' => 'info', 'member' => nil,
           'text' => "at this node's last agent run, the cluster was #{text}",
           'next' => "'puppet galera resume #{variables['cluster']} --yes' on the orchestrator's host ends the pause" }]
      end

      # nil for a plan of another module: only Galera's have these variables.
      def local_status(written)
        variables = written['variables']
        arbitrator = written['plan'] == ARBITRATOR || written['resource'].start_with?('Galera::Arbitrator[')
        return unless arbitrator || (variables.key?('seen') && variables.key?('service_name'))

        LocalStatus.new(variables['cluster'], variables['service_name'], arbitrator: arbitrator)
      end

      def verdict(written, waits_for, problems)
        healths = [('failed' if written.dig('ended', 'failed')), ('blocked' if waits_for.any?), 'healthy']
        { 'health' => Health.worst(healths + problems.map { |one| one['health'] }), 'waits_for' => waits_for,
          'doubts' => problems.map { |one| one['text'] },
          'problems' => problems.map { |one| { 'member' => nil, 'detail' => nil, **one } } }
      end

      # ---- for people

      HEADING = %w[MEMBER RESOURCE ROLE PLAN STATE SEEN].freeze
      MEMBERS_HEADING = %w[CLUSTER MEMBER ROLE STATE POSITION SEEN].freeze
      NODES_HEADING = %w[CLUSTER MEMBER SERVICE STATE SEEN].freeze
      REPLICATION_HEADING = %w[LAG RECV-Q SEND-Q PAUSED].freeze
      # The states of galera::cluster. Two are left out: the health says whether such a cluster is running now.
      STATES = { 'unborn' => 'new', 'granted' => 'bootstrap granted', 'armed' => 'bootstrapping', 'born' => nil,
                 'stopped' => nil }.freeze

      # What `members` gave
      def members_table(members)
        return 'no members are known' if members.empty?

        heading = Cli::GroupStatus.group?(members) ? NODES_HEADING : MEMBERS_HEADING
        rows = members.map do |member|
          position = member['old_position'] ? "#{member['position']} (old)" : member['position']
          member.merge('member' => member['certname'], 'position' => position).values_at(*heading.map(&:downcase))
        end
        Plan::Table.lines([heading, *rows]).join("\n")
      end

      def text(status)
        table(status, terminal: $stdout.tty?)
      end

      def table(status, terminal: false)
        lines = status['clusters'].flat_map do |cluster|
          lines_of(cluster, status['source'] == 'this node' ? 'as seen from this node' : count_of(cluster), terminal)
        end
        lines.unshift("(#{status['source']}: #{Plan::Table.printable(status['note'])})") if status['note']
        lines << 'no clusters are known' if status['clusters'].empty?
        lines.join("\n")
      end

      def count_of(cluster)
        members, size, health = cluster.values_at('members', 'size', 'health')
        return Cli::GroupStatus.count(members) if cluster['plan'] == Cli::Names::ROLLING_GROUP
        return "#{size || members.size} members" if size.nil? || health == 'stopped'

        present = members.select { |member| member['role'] }.then { |cast| cast.empty? ? members : cast }
        return "#{present.size} of #{size} members" if health == 'healthy'

        healthy_count(present, size, health == 'unknown' ? cluster['problems'] : [])
      end

      def healthy_count(members, size, problems)
        serving = members.filter_map { |member| member['certname'] if member['health'] == 'healthy' }
        proven = serving - problems.filter_map { |one| one['member'] if one['health'] == 'unknown' }
        "#{proven.size} of #{size} members #{'known to be ' unless proven == serving}healthy"
      end

      def headline(cluster, count, severity)
        accepted = cluster['accepted'].to_a.size
        parts = [cluster['health'], STATES.fetch(cluster['state'], cluster['state']), count,
                 ('paused' if cluster['paused']), ("#{accepted} accepted" if accepted.positive?)]
        "#{"[#{severity}] " if severity}#{cluster['cluster']}: #{parts.grep(/./).uniq.join(', ')}"
      end

      def lines_of(cluster, count, terminal)
        view = Cli::TerminalStatus.new(cluster) if terminal
        body = view ? view.entries + view.members : reasons_of(cluster) + Plan::Table.lines(rows_of(cluster['members']))
        body += writer_lines(cluster['members']) + cluster['backups'].flat_map { |one| BackupStatus.lines(one) }
        body += reserve_lines(cluster)
        [headline(cluster, count, view&.severity), *body.map { |line| "  #{line}" }]
          .map { |line| Plan::Table.printable(line) }
      end

      def reserve_lines(cluster)
        standbys = cluster['standbys']&.then { |names| names.empty? ? 'none' : names.join(', ') }
        [*cluster['replicas']&.map { |row| Cli::ReplicaStatus.line(row) },
         *("standby orchestrator: #{standbys}" if standbys)]
      end

      def writer_lines(members)
        members.select { |member| %w[writer leaving].include?(member['writer']) }.map do |member|
          parts = [member['certname'], ('handing over' if member['writer'] == 'leaving'),
                   ("reached by #{member['proxies'].join(', ')}" if member['proxies']&.any?)]
          Plan::Table.printable("writer: #{parts.compact.join(', ')}")
        end
      end

      def reasons_of(cluster)
        problems = cluster['doubts'].zip(cluster['problems']).flat_map { |text, problem| with_next(text, problem) }
        notices = cluster['notices'].flat_map do |notice|
          with_next(['notice:', notice['member'], notice['text']].compact.join(' '), notice)
        end
        cluster['waits_for'].map { |text| "waits for #{text}" } + problems + notices
      end

      def with_next(text, entry)
        entry['next'] ? [text, "  next: #{entry['next']}"] : [text]
      end

      # The columns about replication come last, and only if some watcher measures it.
      def rows_of(members)
        return Cli::GroupStatus.table(members) if Cli::GroupStatus.group?(members)

        rows = members.map { |member| member.values_at('certname', 'resource', 'role', 'plan', 'state', 'seen') }
        return [HEADING, *rows] if members.none? { |member| member['replication'] }

        [HEADING + REPLICATION_HEADING, *rows.zip(members).map { |row, member| row + figures(member['replication']) }]
      end

      def figures(measured)
        return [nil] * REPLICATION_HEADING.size unless measured

        lag, received, to_send, paused = measured.values_at('lag_seconds', 'recv_queue', 'send_queue', 'paused_percent')
        ["#{lag}s", received, to_send, "#{paused}%"]
      end
    end
  end
end
