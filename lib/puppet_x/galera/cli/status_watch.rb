# frozen_string_literal: true

require 'io/console'

module PuppetX
  module Galera
    module Cli
      # `puppet galera status --watch`
      module StatusWatch
        SECONDS = 2
        CLEAR_SCREEN = "\e[H\e[2J"

        # Prints the block's text until the process is interrupted. A terminal shows only the newest text, with its
        # time, so that a request that hangs does not pass for a quiet cluster. A pipe gets each text that differs.
        def self.run(out)
          last = ''
          loop do
            text = yield
            out.puts(out.tty? ? CLEAR_SCREEN + screen(text, out.winsize) : text) if out.tty? || text != last
            out.flush
            last = text
            sleep SECONDS
          end
        end

        # The end gives way, so that the health and the worst problem do not scroll off. The cursor needs a row, too.
        def self.screen(text, size)
          height, width = size
          whole = "#{Time.now.strftime('%T')}, every #{SECONDS} s; Ctrl-C ends it\n#{text}"
          return whole if height < 3 || width.zero? # a terminal may not know its size

          rows = whole.scan(/.{1,#{width}}/)
          return whole if rows.size < height

          [*rows.take(height - 2), "(#{rows.size - height + 2} more lines without --watch)"].join("\n")
        end
        private_class_method :screen
      end
    end
  end
end
