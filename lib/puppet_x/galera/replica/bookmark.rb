# frozen_string_literal: true

require 'zlib'
require_relative '../backup/logs/route'

module PuppetX
  module Galera
    module Replica
      # The replica's position, as a GTID. The server commits that to mysql.gtid_slave_pos together with the rows.
      class Bookmark
        DOMAIN = 4_000_000_000
        STATEMENTS = 1 << 20

        # nil if the server has none.
        def self.read(session)
          found = session.query('SELECT @@gtid_slave_pos').join.match(/\b#{DOMAIN}-(\d+)-(\d+)/o) or return
          seqno, statements = found[2].to_i.divmod(STATEMENTS)
          new(Backup::Logs::Position.new(seqno, statements), found[1].to_i.nonzero?)
        end

        # +stamp+: tells the last transaction from another one with its seqno, see Binlog::Group; or nil.
        attr_reader :position, :stamp

        def initialize(position, stamp = nil)
          @position = position
          @stamp = stamp
        end

        def write(session)
          session.query("SET GLOBAL gtid_slave_pos = '#{DOMAIN}-#{stamp.to_i}-#{number}'")
        end

        # Puts it into a GTID event.
        def label(event, checksum:)
          event[5, 4] = [stamp.to_i].pack('V')
          event[19, 12] = [number, DOMAIN].pack('Q<V')
          event[-4, 4] = [Zlib.crc32(event[0...-4].to_s)].pack('V') if checksum
          event
        end

        private

        def number
          (position.seqno * STATEMENTS) + position.statements
        end
      end
    end
  end
end
