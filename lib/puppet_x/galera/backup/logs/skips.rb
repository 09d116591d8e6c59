# frozen_string_literal: true

require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module Logs
        # What an operator leaves out of a replay: the value of --skip.
        class Skips
          POSITION = /\A(\d{1,18})(?:\+(\d{1,9}))?\z/.freeze
          TABLE = /\A(?!\d+\.\d+\z)[^.]+\..+\z/.freeze
          LOCAL_DDL = 'local-ddl'
          # Each has a line in the preview, which must fit into a status file.
          MAX_ITEMS = 20

          def self.unknown_table(name)
            Error.new("--skip #{name}: no replayed transaction changes such a table",
                      "spell it as 'puppet galera statements --transactions' does")
          end

          # +text+: a list with commas, or nil.
          def initialize(text)
            list = String.new(text.to_s, encoding: Encoding::UTF_8).scrub('?')
            @items = list.split(',').map { |item| item.strip.delete('`') }.uniq
            check if text
          end

          def any?
            @items.any?
          end

          # [seqno, 0] for a transaction, and [seqno, N] for the Nth statement after one.
          def positions
            @items.grep(POSITION).map { |item| [item.to_i, item.partition('+').last.to_i] }
          end

          # Each as SCHEMA.TABLE
          def tables
            @items.grep(TABLE)
          end

          def local_ddl?
            @items.include?(LOCAL_DDL)
          end

          # Whether a backup with this seqno has none of the positions yet.
          def after?(seqno)
            positions.all? { |position, statement| statement.zero? ? position > seqno : position >= seqno }
          end

          def to_s
            @items.join(',')
          end

          private

          def check
            if @items.size > MAX_ITEMS
              raise Error.new("--skip takes #{MAX_ITEMS} items at most", 'skip a whole table as SCHEMA.TABLE')
            end

            bad = any? ? (@items.grep_v(POSITION) - tables - [LOCAL_DDL]).first : ''
            return unless bad

            raise Error.new("--skip #{bad.inspect} names nothing that can be skipped",
                            "give a position from 'puppet galera statements', SCHEMA.TABLE or #{LOCAL_DDL}, or " \
                            'several with commas')
          end
        end
      end
    end
  end
end
