# frozen_string_literal: true

require 'digest'
require_relative '../../../plan/shared/table'
require_relative '../../system/bytes'
require_relative '../../system/disk'
require_relative '../error'
require_relative 'connection'
require_relative 'rows'
require_relative 'swap'
require_relative 'table'

module PuppetX
  module Galera
    module Backup
      module SingleTable
        # `puppet galera restore_table`: loads a table of the copy into the cluster under an interim name, compares it
        # with the copy, and only then renames it.
        class Restore
          SYSTEM_SCHEMAS = %w[mysql sys information_schema performance_schema].freeze

          # +as+: a new name for the table. It then replaces nothing, and has no foreign keys or triggers.
          def initialize(server, copy_socket, schema, name, as: nil)
            @source = Table.new(Connection.to_copy(copy_socket), schema, name)
            @member = Connection.to_member(server)
            @target = Table.new(@member, schema, as || name)
            @loaded = @target.sibling("galera_loading_#{Digest::SHA256.hexdigest(@target.name)[0, 12]}")
            check_source
            @swap = as ? nil : Swap.new(@source, @loaded, @target)
          end

          def preview
            check
            rows = @source.connection.query("SELECT COUNT(*) FROM #{@source.quoted}").dig(0, 0).to_i
            swap = "replaces #{@target} on all members; the old table, with all later writes, stays under another name"
            said = ["loads the #{rows} rows of the copy's #{@source} into a new table, and compares them",
                    *(@swap&.effects || []), @target.exist? ? swap : "names it #{@target}"]
            result(rows, nil, said).merge('done' => false, 'to_do_it' => 'add --yes')
          end

          def call(progress)
            check
            @member.query(@source.definition_for(@loaded))
            begin
              rows = fill(progress)
              kept = rename
            ensure
              discard(progress)
            end
            @swap&.finish(kept)
            old = kept && "The old table is #{kept}. Drop it when you no longer need it."
            result(rows, kept, ["#{@target} has the #{rows} rows of the copy.", old].compact)
          end

          private

          def result(rows, kept, said)
            { 'done' => true, 'schema' => @target.schema, 'table' => @target.name, 'rows' => rows, 'kept' => kept&.name,
              'said' => said.map { |line| Plan::Table.printable(line) } }
          end

          def check_source
            type = @source.fact('TABLE_TYPE')
            raise Error.new("the copy has no table #{@source}", "check the name and the copy's position") unless type
            if SYSTEM_SCHEMAS.include?(@source.schema) || %w[VIEW SEQUENCE].include?(type)
              raise Error.new("#{@source} is a view, a sequence or a system table", 'read what you need from the copy')
            end
            return if @source.fact('ENGINE') == 'InnoDB'

            raise Error.new("#{@source} is not an InnoDB table, so its rows would reach only this member",
                            "run 'ALTER TABLE #{@source} ENGINE=InnoDB' in the copy first")
          end

          def check
            raise Error.new("the cluster lacks the schema of #{@target}", 'create it first') unless @target.schema?
            raise Error.new("#{@target} exists", 'choose another name for --as') if !@swap && @target.exist?
            if @loaded.exist?
              raise Error.new("another restore_table is loading #{@loaded}, or was killed", 'wait, or drop that table')
            end

            @swap&.check
            check_room
            check_strict_mode
          end

          # On the copy, because a statement that fails on only some members splits them. For the same reason this
          # session must not turn the mode off: the appliers of the others would keep theirs.
          def check_strict_mode
            return unless @member.query('SELECT @@innodb_strict_mode').dig(0, 0) == '1'

            trial = @source.sibling(@loaded.name)
            @source.connection.query('SET innodb_strict_mode = ON', "DROP TABLE IF EXISTS #{trial.quoted}",
                                     @source.definition_for(trial), "DROP TABLE #{trial.quoted}")
          rescue Error => e
            raise Error.new("the cluster's innodb_strict_mode would refuse #{@source} (#{e.text})",
                            'alter the table in the copy, for example some columns to TEXT; or set ' \
                            'innodb_strict_mode to 0 in override_options, and wait until all members have restarted. ' \
                            'Do not use SET, which the appliers miss')
          end

          def check_room
            needed = @source.fact('DATA_LENGTH + INDEX_LENGTH').to_i
            datadir, logs = @member.query('SELECT @@datadir, @@log_bin').fetch(0)
            needed *= 2 if logs == '1'
            return if needed <= Disk.room(datadir.to_s)

            raise Error.new("#{@source} needs about #{Bytes.text(needed)} in #{datadir}", 'make room on all members')
          end

          def fill(progress)
            progress.call("loading #{@loaded}")
            Rows.new(@source, @loaded).copy
            progress.call('comparing it with the copy')
            rows = compare
            @swap&.prepare
            rows
          rescue Error => e
            raise Error.new("#{@target} is unchanged: #{e.text}", e.advice)
          end

          def compare
            wanted = @source.checksum
            found = @loaded.checksum
            return found[0].to_i if found == wanted

            raise Error.new("the #{found[0]} loaded rows differ from the #{wanted[0]} of the copy",
                            'do not write to the copy meanwhile; if a generated column depends on the time zone, ' \
                            'make it an ordinary column in the copy')
          end

          # One statement, so that clients never miss the table. Returns the old one.
          def rename
            stamp = Time.now.utc.strftime('%Y%m%d_%H%M%S')
            kept = (@target.sibling("#{@target.name[0, 20]}_before_restore_#{stamp}") if @swap && @target.exist?)
            aside = kept && "#{@target.quoted} TO #{kept.quoted}, "
            @member.query("RENAME TABLE #{aside}#{@loaded.quoted} TO #{@target.quoted}")
            kept
          end

          # Its own failure must not hide the one that led here.
          def discard(progress)
            @member.query("DROP TABLE #{@loaded.quoted}") if @loaded.exist?
          rescue Error => e
            progress.call("drop #{@loaded} yourself, if it exists: #{e.text}")
          end
        end
      end
    end
  end
end
