# frozen_string_literal: true

require 'json'
require_relative '../system/command'

module PuppetX
  module Galera
    # The newest lines of a unit in the journal, oldest first. There are none if journalctl fails.
    module Journal
      TIMEOUT = 30
      SYNC_TIMEOUT = 5
      FIELDS = 'MESSAGE,INVOCATION_ID,_SYSTEMD_INVOCATION_ID,_SYSTEMD_UNIT'

      class << self
        def of_unit(unit, count)
          read(count, '--output=cat', "--unit=#{unit}")
        end

        # What the unit's processes wrote in one start. On a busy machine journald reads their last words after the
        # unit has failed, and then records no invocation ID. Such a line belongs to the start that was named last.
        def of_start(unit, count, invocation)
          Command.run('journalctl', '--sync', timeout: SYNC_TIMEOUT) # if it fails, the lines so far must do
          current = ''
          entries(unit, count, invocation).flat_map do |entry|
            own = entry['_SYSTEMD_INVOCATION_ID']
            current = entry['INVOCATION_ID'] || own || current
            next [] unless own == invocation || (current == invocation && entry['_SYSTEMD_UNIT'] == unit)

            text(entry['MESSAGE']).lines(chomp: true)
          end
        end

        private

        # The journal does not know a unit by an alias, such as mysql.service.
        def entries(unit, count, invocation)
          matches = %W[_SYSTEMD_INVOCATION_ID=#{invocation} + _SYSTEMD_UNIT=#{unit} + UNIT=#{unit} _PID=1]
          read(count, '--output=json', '--all', "--output-fields=#{FIELDS}", *matches).map { |line| JSON.parse(line) }
        end

        def read(count, *arguments)
          result = Command.run('journalctl', '--quiet', '--no-pager', "--lines=#{count}", *arguments, timeout: TIMEOUT)
          result.ok? ? result.out.lines(chomp: true) : []
        end

        # A message that is not printable UTF-8 comes as an array of bytes.
        def text(message)
          message.is_a?(Array) ? message.pack('C*').force_encoding(Encoding::UTF_8).scrub : message.to_s
        end
      end
    end
  end
end
