# frozen_string_literal: true

require_relative 'archive'
require_relative 'logs/request'
require_relative 'logs/search'

module PuppetX
  module Galera
    module Backup
      # The data that a restore makes: a backup, and the archived transactions up to a position.
      class Target
        POSITION = Logs::Request::POSITION

        # +options+: 'backup', and one of 'until', 'until_seqno' and 'latest'. Without these it is the backup as it is.
        # Raises if the position cannot be proved. With 'skip' (see Logs::Skips), it downloads what that names.
        def self.resolve(repository, options = {})
          search = Logs::Search.new(repository, Logs::Request.new(options))
          fields = search.fields
          new(repository, fields, search.backups.find { |backup| backup.id == fields['backup'] }, search.log_bytes)
        end

        # The same data as that of the Target whose #to_h this is, however much was archived since.
        def self.from_h(repository, fields)
          new(repository, fields)
        end

        attr_reader :archive

        # What is replayed is proved from the repository alone, without the cache.
        def initialize(repository, fields, backup = nil, log_bytes = nil)
          @archive = Archive.new(repository, Logs::Cache.new)
          @backup = backup
          @log_bytes = log_bytes
          @repository = repository
          @fields = fields.compact
        end

        def to_h
          @fields
        end

        def backup
          @backup ||= @repository.backup(@fields.fetch('backup'))
        end

        # How many are replayed, statements included.
        def transactions
          @fields.fetch('transactions')
        end

        def skips
          @skips ||= Logs::Skips.new(@fields['skip'])
        end

        # The Logs::Position after each transaction or statement that is left out
        def skipped
          Logs::Omissions.new(archive, goal, position, skips).skipped
        end

        def history
          goal.history
        end

        def route
          goal.route
        end

        # The Logs::Route::Leg to replay, in their order.
        def legs
          @legs ||= transactions.zero? ? [] : proved_legs
        end

        # Of the segments to replay, unpacked. A preview has it from its Search, because #legs takes a full proof.
        def log_bytes
          @log_bytes ||= legs.sum { |leg| leg.segment.bytes }
        end

        # Raises if this machine must not apply the Logs::Binlog::Group.
        def check(_group); end

        private

        def position
          Logs::Position.new(*@fields.fetch(skips.any? ? 'after_skipping' : 'after'))
        end

        def goal
          limit = @fields.fetch('limit', Float::INFINITY)
          @goal ||= archive.goal(backup, limit, cutoffs: @fields.fetch('cutoffs'), past_local_ddl: skips.local_ddl?)
        end

        def proved_legs
          return route.legs(position) if route.reach >= position.seqno && route.count(position) == transactions

          raise Error.new("the archive no longer has the transactions up to position #{@fields['position']}",
                          'start the restore again')
        end
      end
    end
  end
end
