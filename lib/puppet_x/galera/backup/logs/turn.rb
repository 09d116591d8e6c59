# frozen_string_literal: true

module PuppetX
  module Galera
    module Backup
      module Logs
        # A member's place in the rounds of uploads. Each uploads all transactions, so with even spacing the archive of
        # three members is at most a third of a round behind.
        class Turn
          # The server's wsrep_incoming_addresses and wsrep_local_index. An arbitrator has an empty address.
          def initialize(addresses, index)
            all = addresses.split(',', -1)
            @share = all.first(index.clamp(0, all.size)).grep(/./).size.fdiv([all.grep(/./).size, 1].max)
          end

          # Seconds until its next turn
          def wait(round, now = Time.now.to_f)
            ((@share * round) - now) % round
          end
        end
      end
    end
  end
end
