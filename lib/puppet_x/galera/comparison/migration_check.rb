# frozen_string_literal: true

require 'digest'
require_relative 'apply_failures'
require_relative 'differences'
require_relative 'examination'
require_relative 'marked_tables'
require_relative 'rewrite'
require_relative 'unverified_tables'

module PuppetX
  module Galera
    class Comparison
      # The job that the cluster begins after DDL. It compares the tables concerned, has the writer rewrite those in
      # which only filled values differ, and records the facts about the rest. plans/cluster/repair_rule.plan decides
      # what follows from them.
      class MigrationCheck
        def initialize(comparison, datadir, directory: Background::StatusFile::DIRECTORY, marks: UnverifiedTables.new)
          @comparison = comparison
          @exchange = comparison.exchange
          @tables = MarkedTables.new(comparison)
          @differences = Differences.new(directory: directory)
          @failures = ApplyFailures.new(datadir, directory: directory)
          @marks = marks
        end

        # +order+ has the 'writer', the 'scope' and 'circumstances' of the rule, and the tables that are 'spared' a
        # rewrite, as digests of their names or '*'.
        def call(order)
          @comparison.together do
            @order = checked(order)
            @marked = agree_on_marks
            tally = compare(order['scope'] == 'marked' ? @marked.values_at('rows', 'definition').flatten.uniq : nil)
            found, undecided = repair(tally.differences)
            record(found, tally.pending | undecided)
            @comparison.summary(tally).merge('differences' => found.values.map { |one| one['text'] })
          end
        end

        private

        def checked(order)
          return order if order.key?('scope')

          raise Puppet::Error,
                "the orchestrator has an earlier release of the module: run 'puppet agent -t' on its host"
        end

        # The tables of an earlier check are included, since a difference ends only when they have compared equal.
        def agree_on_marks
          marks = @marks.claim
          open = @differences.tables
          own = { 'rows' => marks.fetch('rows') | open.keys, 'definition' => marks.fetch('definition'),
                  'after_ddl' => marks.values.flatten | open.select { |_, after_ddl| after_ddl }.keys }
          union(@exchange.gather('marks', own))
        end

        def union(by_member)
          by_member.values.reduce { |all, one| all.merge(one) { |_, ours, theirs| ours | theirs } }
        end

        def compare(keys)
          @comparison.compare do |pending|
            @tables.read(pending || keys) { |key| @order['scope'] == 'all' || marked?('rows', key) }
          end
        end

        def marked?(list, key)
          @marked.fetch(list).include?(key) || @marked.fetch(list).include?(key[/\h+/])
        end

        # The facts about each table that still differs, and the keys of those that DDL has kept from being compared
        def repair(differences)
          return [{}, []] if differences.empty?

          keys = differences.keys.sort
          @marked['rows'] |= keys
          tables = @tables.read(keys) { true }.slice(*keys)
          filled = union(@exchange.gather('filled', @marks.filled_columns.slice(*keys)))
          relations = Examination.new(@comparison, filled).call(keys, tables)
          outcomes = rewrite(tables, relations)
          again = compare(outcomes.keys) if outcomes.any?
          left = differences.reject { |key, _| outcomes.key?(key) }.merge(again&.differences || {})
          [facts(left, relations, outcomes), again&.pending || []]
        end

        # By the key of each table that the writer has begun to rewrite, whether it came to the end
        def rewrite(tables, relations)
          mine = @exchange.member == @order['writer'] ? tables.reject { |key, _| spared?(key) } : {}
          outcomes = mine.filter_map do |key, table|
            how = relations.fetch(key).rewrite or next
            outcome = Rewrite.new(@comparison, table).call(how)
            [key, outcome == :done] unless outcome == :unsuitable
          end
          @exchange.gather('rewritten', outcomes.to_h).fetch(@order['writer'])
        end

        def spared?(key)
          (@order['spared'] & ['*', Digest::SHA256.hexdigest(Table.name_of(key).delete('`'))]).any?
        end

        def facts(differences, relations, outcomes)
          failures = @exchange.gather('failures', differences.to_h { |key, _| [key, @failures.of(key)] })
          differences.to_h do |key, found|
            failed = failed_alone(failures.transform_values { |its| its.fetch(key) })
            relation = relations.fetch(key)
            [key, found.merge('covers' => relation.covers, 'failed' => failed, 'rewritable' => outcomes[key] == false,
                              'after_ddl' => marked?('after_ddl', key) || failed.any?, **remedy(key, relation))]
          end
        end

        # A statement that is wrong in itself fails on each member that applies it.
        def failed_alone(seqnos)
          counts = seqnos.values.flatten.tally
          seqnos.select { |_, its| its.any? { |seqno| counts[seqno] == 1 } }.keys.sort
        end

        # Members that lack the object ignore the error of this statement.
        def remedy(key, relation)
          kind, member, trigger = relation.stray_object
          return {} unless kind

          name = Table.name_of(trigger ? "#{key[/\h+/]}.#{trigger}" : key)
          { 'remedy' => { 'member' => member, 'kind' => kind, 'name' => name } }
        end

        # A table that DDL has kept from being compared is claimed again by the next job.
        def record(found, undecided)
          @marks.keep(undecided)
          failed = found.values.any? { |one| one['failed'].include?(@exchange.member) }
          @differences.record(found, @order.slice('writer', 'scope', 'circumstances').merge('failed' => failed))
          @failures.settle(@marked.fetch('after_ddl').select { |key| key.include?('.') } - found.keys - undecided)
          @marks.release(found.keys)
        end
      end
    end
  end
end
