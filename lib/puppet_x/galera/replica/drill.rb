# frozen_string_literal: true

require_relative '../backup/sites/deadline'
require_relative 'checkpoint'
require_relative 'closing'
require_relative 'feed'
require_relative 'opening'
require_relative 'seeding'

module PuppetX
  module Galera
    module Replica
      # Opens the replica's server as a promotion does. It writes nothing to the repository, so the first site goes on.
      class Drill
        BEGINS = ['the server restarts, and takes writes for a drill; the first site is not affected',
                  "until 'puppet galera replica end-drill' it does not follow, and its health port answers 503"].freeze
        ENDS = ['the server stops, and the replica seeds again', 'WARNING: all writes of the drill are deleted'].freeze

        def initialize(host)
          @host = host
        end

        # Each preview raises if the step would be refused.
        def preview_start
          raise AdvisedError.new('the replica is paused, and would lose its position', 'resume it') if @host['paused']
          raise AdvisedError.new('a failed promotion is not withdrawn yet', 'try again in a minute') if @host['claims']

          check_way_back
          BEGINS
        end

        def start
          preview_start
          @host.database.start
          Checkpoint.new(@host).call
          @host.note_promotion('drill' => true)
          Opening.new(@host).call
          BEGINS + @host['promotion']['notes']
        end

        # Without a backup, this server may have the last copy of the data.
        def preview_end
          raise AdvisedError, 'no drill is under way' unless @host.drill?

          check_way_back
          ENDS
        end

        def finish
          preview_end.tap { Closing.new(@host).call }
        end

        private

        def check_way_back
          Backup::Sites::Deadline.new.call { @host.repository.check_present }
          Seeding.new(@host, Feed.new(@host)).check_possible
        end
      end
    end
  end
end
