# frozen_string_literal: true

require_relative '../../plan/shared/table'
require_relative '../mariadb/server'
require_relative '../backup/archive'
require_relative '../backup/config'
require_relative '../backup/member_lock'
require_relative '../backup/rehearsal_run'
require_relative '../backup/repository'
require_relative '../backup/status'
require_relative '../backup/verification'

module PuppetX
  module Galera
    module Backup
      # What `puppet galera backups` does.
      module Listing
        HEADING = %w[ID TIME SEQNO SIZE MARIADB MEMBER STATE].freeze

        module_function

        # Of one galera::backup, or of all. One repository that is away does not hide the others.
        def of(name, cluster: nil)
          configs = name || Config.names.size < 2 ? [Config.only(name)] : Config.all
          earlier = earlier_backups(configs) unless cluster
          repositories = configs.map { |config| list(config, cluster, strict: configs.one? && !earlier) }
          { 'repositories' => repositories, 'health' => repositories.any? { |one| one['error'] } ? 'unknown' : nil,
            'said' => earlier }.compact
        end

        def list(config, cluster, strict:)
          repository = Repository.new(config, cluster: cluster || config.cluster)
          describe(repository)
        rescue Error => e
          raise if strict

          { 'name' => config.name, 'repository' => repository.location.to_s, 'error' => e.message }
        end

        def earlier_backups(configs)
          texts = configs.filter_map do |config|
            title = Status.new(config.name).read['former_cluster']
            "'puppet galera backups #{config.name} --from #{title}' lists the backups from before the rename." if title
          end
          texts.join("\n") if texts.any?
        end

        # +id+: of a backup, or 'newest' or 'latest'.
        def verify(name, id, progress, cluster: nil)
          repository, manifest = find(name, id, cluster)
          record = writable?(repository, progress)
          MemberLock.try { verify_and_report(repository, manifest, progress, record) } ||
            raise(Error.new('a backup or a verification is running on this member', 'wait, or use another member'))
          { 'repositories' => [describe(repository)], 'said' => "Backup #{manifest.id} is verified." }
        end

        def preview_verification(name, id, cluster: nil)
          repository, manifest = find(name, id, cluster)
          { 'repositories' => [describe(repository)], 'done' => false,
            'said' => "Without --noop, backup #{manifest.id} is restored into a private server and checked." }
        end

        def rehearse(name, progress, apply:)
          config = Config.only(name)
          run = RehearsalRun.new(config, progress)
          unless apply
            run.newest
            return of(name).merge('done' => false, 'said' => 'Without --noop, a private server replays the archive ' \
                                                             'between the two newest backups, and compares the result.')
          end

          result = run.now
          raise Error, result.summary if result.problem

          of(name).merge('said' => 'The rehearsal has passed.')
        end

        def adopt(name, apply:)
          config = Config.only(name)
          repository = Repository.new(config)
          effect = "#{config.cluster} writes its backups to #{repository.location}, and those that are there expire " \
                   'like its own'
          return { 'repositories' => [], 'said' => "With --yes, #{effect}.", 'done' => false } unless apply

          repository.adopt(Server.new(config.service))
          { 'repositories' => [describe(repository)], 'said' => "From now on #{effect}.", 'done' => true }
        end

        def text(result)
          [*result['repositories'].map { |one| lines(one).join("\n") }, *result['said']].join("\n\n")
        end

        def find(name, id, cluster)
          config = Config.only(name)
          repository = Repository.new(config, cluster: cluster || config.cluster)
          manifest = %w[newest latest].include?(id) ? repository.backups.last : repository.backup(id, damaged: true)
          raise Error, "the repository #{repository.location} has no backup that can be verified" unless manifest

          [repository, manifest]
        end

        def describe(repository)
          inventory = repository.inventory
          { 'name' => repository.config.name, 'repository' => repository.location.to_s,
            'backups' => inventory.all.map(&:to_h), 'unfinished' => inventory.unfinished,
            'restorable' => spans(repository, inventory.usable) }
        end

        # Those with archived transactions.
        def spans(repository, backups)
          Archive.new(repository).spans(backups).select { |span| span['until_seqno'] > span['from_seqno'] }
                 .map { |span| span.merge(span.slice('from', 'until').transform_values(&:iso8601)) }
        end

        def verify_and_report(repository, manifest, progress, record)
          Verification.new(repository, progress, record: record).call(manifest)
        ensure
          notice = record && repository.storage.notice(Server.new(repository.config.service).datadir)
          Status.new(repository.config.name).report(repository.backups, notice) if record
        end

        # Verification needs no running cluster, and the backup may be another cluster's.
        def writable?(repository, progress)
          raise Error, 'it belongs to another cluster' unless repository.cluster == repository.config.cluster

          repository.open_for_writing(Server.new(repository.config.service))
          true
        rescue Puppet::Error => e
          progress.call("the result will not be recorded in the repository: #{e.is_a?(Error) ? e.text : e.message}")
          false
        end

        def lines(repository)
          title = Plan::Table.printable("#{repository['name']}: #{repository['error'] || repository['repository']}")
          return [title] if repository['error']

          rows = repository['backups'].map { |backup| row(backup) } +
                 repository['unfinished'].map { |id| [id, nil, nil, nil, nil, nil, 'unfinished'] }
          table = rows.empty? ? ['no backup yet'] : Plan::Table.lines([HEADING, *rows.sort_by(&:first)])
          spans = repository['restorable'].map do |span|
            "archived: #{span['from']} to #{span['until']}, positions #{span['from_seqno']} to #{span['until_seqno']}"
          end
          [title, *(table + spans + rehearsals(repository['backups'])).map { |line| "  #{line}" }]
        end

        def rehearsals(backups)
          backups.filter_map { |backup| RehearsalResult.from_h(backup['rehearsal']) }
                 .map { |result| Plan::Table.printable("rehearsed: #{result.summary}") }
        end

        def row(backup)
          state = backup['verified'] ? "verified #{backup['verified']}" : 'not verified'
          state += ', long-term' if backup['long_term']
          state += ", made despite #{backup['fault']}" if backup['fault']
          [*backup.values_at('id', 'time', 'seqno'), backup['size'] && Bytes.text(backup['size']),
           *backup.values_at('version', 'member'), backup['problem'] ? "unusable: #{backup['problem']}" : state]
        end
        private_class_method :list, :earlier_backups, :find, :describe, :spans, :verify_and_report, :writable?, :lines,
                             :rehearsals, :row
      end
    end
  end
end
