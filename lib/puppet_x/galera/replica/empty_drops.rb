# frozen_string_literal: true

require_relative '../backup/logs/statement_text'

module PuppetX
  module Galera
    module Replica
      # Recognizes a local DROP TABLE IF EXISTS that has found no table. MariaDB logs it like any other, but it leaves
      # the time of the schema's directory as it was. Later DDL changes that time, so the verdicts are stored.
      class EmptyDrops
        TABLE = /(?:`([^`]+)`\.)?`[^`]+`/.freeze
        DROP = /\ADROP TABLE IF EXISTS #{TABLE}(,#{TABLE})*\z/.freeze
        KEPT = 1000
        # The clock for the times of files may be behind by a tick.
        TICK = 0.1

        def initialize(state, datadir)
          @state = state
          @datadir = datadir
        end

        def include?(group, file)
          text = Backup::Logs::StatementText.of_group(group)
          return false unless DROP.match?(text)

          began = group.read(file).unpack1('V').to_i
          known = @state.read['empty_drops'].to_a
          return true if known.include?([began, group.stop])
          return false unless text.scan(TABLE).flatten.all? { |schema| unchanged?(schema || group.schema.to_s, began) }

          @state.update('empty_drops' => [*known, [began, group.stop]].last(KEPT))
          true
        end

        private

        def unchanged?(schema, since)
          directory = File.join(@datadir, schema.gsub('-', '@002d'))
          schema.match?(/\A[\w-]+\z/) && File.directory?(directory) && File.mtime(directory).to_f + TICK < since
        end
      end
    end
  end
end
