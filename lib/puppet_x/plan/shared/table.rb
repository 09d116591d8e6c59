# frozen_string_literal: true

module PuppetX
  module Plan
    # Text for people, of what others said.
    module Table
      # Control characters, line and paragraph separators, and the characters that reorder bidirectional text. The same
      # as in native/base/printable.cc.
      UNPRINTABLE = /[\u0000-\u001F\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/.freeze

      module_function

      # One line for each row, the first being the heading; cells that say nothing are a dash.
      def lines(rows)
        rows = rows.map { |row| row.map { |cell| cell.to_s.empty? ? '-' : printable(cell.to_s) } }
        widths = rows.transpose.map { |column| column.map(&:length).max }
        rows.map { |row| row.zip(widths).map { |cell, width| cell.ljust(width) }.join('  ').rstrip }
      end

      # It begins no line and moves no cursor.
      def printable(text)
        String.new(text, encoding: Encoding::UTF_8).scrub('?').gsub(UNPRINTABLE, '?')
      end
    end
  end
end
