# frozen_string_literal: true

require 'zlib'
require_relative 'binlog'

module PuppetX
  module Galera
    module Backup
      module Logs
        # The account that has sent a statement, in its query event. CREATE ROLE, GRANT and CURRENT_USER depend on it,
        # but only the member that received the statement logs it.
        class Invoker
          STATUS_LENGTH = 30
          STATUS = 32
          CODE = 11
          # The status variables that can come before it: their size, or else that of each item after a count.
          SIZES = { 0 => 4, 1 => 8, 3 => 4, 4 => 6, 7 => 2, 8 => 2, 9 => 8, 10 => 4 }.freeze
          ITEM_SIZES = { 5 => 1, 6 => 1, 131 => 4 }.freeze

          # +events+: a standalone group, which ends with its query event.
          def initialize(events)
            start = Binlog.last_event_offset(events)
            @before = events.byteslice(0, start).to_s
            @event = events.byteslice(start..).to_s
          end

          # [user, host], or nil if the event has none.
          def account
            offset = find(STATUS) or return
            user = name_at(offset)
            [user, name_at(offset + 1 + user.bytesize)]
          end

          # The events with this account added.
          def fill(account, checksum:)
            variable = [CODE, *account.flat_map { |name| [name.bytesize, name] }].pack('CCa*Ca*')
            event = @event.dup.insert(STATUS, variable)
            event[9, 4] = [event.bytesize].pack('V')
            event[STATUS_LENGTH, 2] = [integer(event, STATUS_LENGTH, 'v') + variable.bytesize].pack('v')
            event[-4, 4] = [Zlib.crc32(event[0...-4].to_s)].pack('V') if checksum
            @before + event
          end

          private

          def find(offset)
            return if offset >= STATUS + integer(@event, STATUS_LENGTH, 'v')

            code = integer(@event, offset, 'C')
            return offset + 1 if code == CODE
            return find(offset + 1 + SIZES.fetch(code)) if SIZES.key?(code)

            find(offset + 2 + (ITEM_SIZES.fetch(code) * integer(@event, offset + 1, 'C'))) if ITEM_SIZES.key?(code)
          end

          def name_at(offset)
            @event.byteslice(offset + 1, integer(@event, offset, 'C')).to_s.force_encoding(Encoding::UTF_8).scrub('?')
          end

          def integer(bytes, offset, format)
            bytes.unpack1("@#{offset}#{format}").to_i
          end
        end
      end
    end
  end
end
