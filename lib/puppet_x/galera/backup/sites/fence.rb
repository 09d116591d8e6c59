# frozen_string_literal: true

require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module Sites
        # A member's side of a move between sites. Takeover is the replica's.
        class Fence
          # A replica takes the writes now.
          class Closed < Error; end

          # The marks of `fenced => true`, and of an operator who cannot wait. All others are the ids of demotions.
          ALWAYS = 'always'
          OVERRIDE = 'override'

          def initialize(records, marks)
            @records = records
            @marks = marks
          end

          # The block returns the member's last position, and must raise unless the server is stopped.
          def demote(id, members)
            @marks.add(id)
            yield.tap { |position| @records.add('demoted', id, position.merge('members' => members)) }
          end

          def demotions
            @marks.to_a - [ALWAYS, OVERRIDE]
          end

          # Raises unless the server may start.
          def pass
            ids = demotions
            ids.each { |id| @records.add('withdrawn', id) }
            promotion = @records.current.find { |record| record['kind'] != 'demoted' }
            raise closed(promotion) if promotion

            ids.each { |id| @marks.delete(id) }
          end

          # Yields the record of a promotion, and then raises. With +always+, all starts depend on the repository
          # after it was read once.
          def watch(always: true)
            promotion = @records.current.find { |record| record['kind'] == 'promoted' }
            @marks.add(ALWAYS) if always && !@marks.to_a.include?(ALWAYS)
            return unless promotion

            yield promotion
            raise closed(promotion)
          end

          private

          def closed(promotion)
            Closed.new("this site refuses writes, because the replica #{promotion['host']} was promoted",
                       'make it a replica of the new site (docs/second-site.md). To undo the promotion and give up ' \
                       "its writes, stop that server for good, delete #{@records.place}, and wait a minute")
          end
        end
      end
    end
  end
end
