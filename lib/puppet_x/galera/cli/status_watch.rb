# frozen_string_literal: true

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
            out.puts("#{CLEAR_SCREEN}#{Time.now.strftime('%T')}, every #{SECONDS} s; Ctrl-C ends it") if out.tty?
            out.puts(text) if out.tty? || text != last
            out.flush
            last = text
            sleep SECONDS
          end
        end
      end
    end
  end
end
