# frozen_string_literal: true

module Lab
  # The steps that the output of `puppet galera status` advises. Its commands stand in single quotes.
  module Advice
    # `names`: the members that the advice is about; empty if it names none.
    Step = Struct.new(:action, :names) do
      def to_s
        [action, *names].join(' ')
      end
    end

    # In the order in which they are taken. No outage damages files, and a rebuild would hide a recovery that fails.
    ACTIONS = {
      end_lock: /\b(?:end|KILL) [a-z ]*session .*lock/,
      stop: /'systemctl stop[^']*'/,
      restart: /'systemctl (?:re)?start[^']*'/,
      empty_datadir: /'mariadb-install-db[^']*'/,
      rebuild: /(?<!if its files are damaged, )'puppet galera rebuild (?![^']*--discard)[^']*'/,
      compare: /'puppet galera compare[^']*'/,
      end_maintenance: /'puppet galera maintenance [^']* off[^']*'/,
      start: /'puppet galera start[^']*'/,
      run_agent: /'puppet agent -t'/,
      exclude: /'puppet galera exclude[^']*'/,
      bootstrap: /'puppet galera bootstrap[^']*'/
    }.freeze
    MEMBER = /\b(db\d+)\.#{Regexp.escape(Settings::DOMAIN)}/
    # A server that the cluster knows only by its name in Galera.
    GALERA_NAME = /MEMBER is its UUID in Galera: ([\h-]+)/

    module_function

    def steps(status)
      ACTIONS.flat_map do |action, pattern|
        paragraphs(status).filter_map do |text|
          command = text[pattern] or next
          next if action != :rebuild && text.match?(ACTIONS[:rebuild]) # the rest are alternatives to it
          next Step.new(action, [text[GALERA_NAME, 1]]) if action == :exclude && text.match?(GALERA_NAME)

          Step.new(action, (command.match?(MEMBER) ? command : text).scan(MEMBER).flatten.uniq)
        end
      end.uniq
    end

    # Each problem with the lines that are indented below it, without the heading, notices and table of members.
    def paragraphs(status)
      lines = status.lines.drop(1).take_while { |line| !line.match?(/\A\s*MEMBER\s/) }
      lines.slice_before(/\A {0,2}\S/).map(&:join).grep_v(/\A\s*notice:/)
    end
  end
end
