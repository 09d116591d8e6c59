# frozen_string_literal: true

require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module Sites
        # A member's side of a move between sites. Takeover is the replica's.
        #
        # A promotion closes the fence of each member that was armed or demoted before it. A member is armed only
        # while there is no promotion, so that a forgotten one cannot stop a cluster that gets `replicas` later.
        class Fence
          # A replica takes the writes now.
          class Closed < Error
            attr_reader :host

            def initialize(host)
              @host = host
              super("this site refuses writes, because the replica #{host} was promoted",
                    "make it a replica of the new site (docs/second-site.md); #{Fence.undo_advice(host)}")
            end
          end

          # All other marks are the ids of demotions.
          ARMED = 'armed'
          CLOSED = 'closed'
          # By an operator who cannot wait for the repository
          OVERRIDE = 'override'
          # Release 0.5.0 set it in place of ARMED, also after a promotion.
          ALWAYS = 'always'

          def self.undo_advice(host)
            "to give up the writes on #{host}, run 'puppet galera promote --undo' there, or with --force on a " \
              'member if it is gone'
          end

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
            @marks.to_a - [ARMED, CLOSED, OVERRIDE, ALWAYS]
          end

          # Whether a promotion keeps this member down
          def applies?
            (@marks.to_a - [OVERRIDE]).any?
          end

          # Whether a start has to wait for a repository that cannot be read. +fenced+: the parameter of galera::backup.
          def needs_repository?(fenced:)
            fenced ? applies? : (@marks.to_a - [ARMED, ALWAYS, OVERRIDE]).any?
          end

          # A demoted member may not: it could outlast the others, while its record says that it has stopped.
          def may_join_unchecked?
            (@marks.to_a - [ARMED, ALWAYS]).empty?
          end

          # Raises unless the server may start.
          def pass
            ids = demotions
            ids.each { |id| @records.add('withdrawn', id) }
            promotion = @records.promotions.first
            close(promotion) if promotion
            [*ids, CLOSED].each { |mark| @marks.delete(mark) }
          end

          # Raises if the server must stop. Returns the record of a promotion that does not stop it, or nil.
          # +running+: the state UUID of the server, if it runs. Release 0.5.0 let it run with another one than the
          # replica's.
          def review(running: nil)
            promotion = @records.promotion
            if promotion
              @marks.delete(ALWAYS) if running && running != promotion['state_uuid']
              close(promotion) if applies?
            else
              @marks.add(ARMED)
              [CLOSED, ALWAYS].each { |mark| @marks.delete(mark) }
            end
            promotion
          end

          private

          def close(promotion)
            @marks.add(CLOSED)
            @marks.delete(OVERRIDE)
            raise Closed, promotion.fetch('host')
          end
        end
      end
    end
  end
end
