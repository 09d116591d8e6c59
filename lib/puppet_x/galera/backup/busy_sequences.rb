# frozen_string_literal: true

require_relative 'archive'
require_relative 'logs/leg_reader'

module PuppetX
  module Galera
    module Backup
      # The sequences that were in use while a backup ended. The backup has the numbers that open transactions had
      # drawn, but the log gets them with their commit, so a replay up to that backup is rightly behind it.
      class BusySequences
        # How long such a transaction may have stayed open
        SECONDS = 3600
        SEGMENTS_AT_ONCE = 8

        def initialize(repository, backup, progress)
          @archive = Archive.new(repository)
          @backup = backup
          @progress = progress
        end

        # Those of these keys that the archive changes soon after the backup
        def among(keys)
          idle = keys
          legs.each_slice(SEGMENTS_AT_ONCE) do |some|
            @archive.fetch(some.map(&:segment)) { |_, path| idle -= changed(some.shift, path) }
            break if idle.empty?
          end
          keys - idle
        end

        private

        def legs
          route = @archive.goal(@backup, Float::INFINITY).route
          last = (@backup.time.to_i + SECONDS) * 1000
          route.legs(route.positions_at(route.reach).fetch(0)).take_while { |leg| leg.segment.since <= last }
        end

        def changed(leg, path)
          @progress.call('checking which sequences were in use')
          names = {}
          Logs::LegReader.new(details: true).each_group(leg, path) do |group|
            group.maps.each { |map, _, _| names[[map.schema, map.table]] = true }
          end
          names.keys.map { |parts| parts.map { |part| part.unpack1('H*').upcase }.join('.') }
        end
      end
    end
  end
end
