# frozen_string_literal: true

require_relative '../error'
require_relative 'fence'

module PuppetX
  module Galera
    module Backup
      module Sites
        # A replica's side of a move between sites. Fence is a member's.
        class Takeover
          def self.preceded_by(host)
            Error.new("the replica #{host} was promoted already", "follow that site; #{Fence.undo_advice(host)}")
          end

          def initialize(records, state_uuid)
            @records = records
            @state_uuid = state_uuid
          end

          # The seqno of the demoted cluster's last transaction. Raises if a promotion could lose or split writes.
          def final_seqno
            @records.check_coherent
            demoted, promotions = @records.current.partition { |record| record['kind'] == 'demoted' }
            rival = promotions.find { |record| record['host'] != @records.host || record['kind'] == 'promoted' }
            raise Takeover.preceded_by(rival['host']) if rival

            whole = demoted.group_by { |record| record['id'] }.values.select { |records| whole?(records) }
            raise Error.new('the cluster may still take writes', "run 'puppet galera demote' there") if whole.empty?

            last_of(whole.flatten)
          end

          # Keeps the demoted cluster from starting. The block gets #final_seqno, and must raise unless the replica has
          # that.
          def claim(id)
            @records.add('promoting', id)
            yield final_seqno
          end

          # Lets the cluster start again. Call it only while this server takes no writes. Credentials that can only
          # read have left nothing to withdraw.
          def withdraw
            @records.withdraw(@records.promotions.select { |record| record['host'] == @records.host })
          end

          def announce(id)
            @records.add('promoted', id, 'state_uuid' => @state_uuid)
          end

          private

          def whole?(records)
            (records.fetch(0).fetch('members') - records.map { |record| record['host'] }).empty?
          end

          def last_of(records)
            if records.any? { |record| record['state_uuid'] != @state_uuid }
              raise Error.new("this replica does not have the demoted cluster's data", 'wait until it has seeded again')
            end

            seqno = records.map { |record| record.fetch('seqno') }.max
            return seqno if records.none? { |record| record['seqno'] == seqno && record['statements'].positive? }

            raise Error.new("the cluster's last statements are not in the archive", 'start it, and demote it again')
          end
        end
      end
    end
  end
end
