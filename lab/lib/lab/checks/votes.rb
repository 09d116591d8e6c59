# frozen_string_literal: true

module Lab
  # The members that Galera has found inconsistent since a moment. The module rebuilds such a member, so in the end
  # only the logs show it.
  class Votes
    LOST = /^(\d+)-(\d+)-(\d+) +(\d+):(\d+):(\d+) .*WSREP: .*(?:Inconsistency detected|inconsistent with group)/

    def initialize(since: Time.now)
      @since = since
      @lost = {}
    end

    # Also to be called before a machine is removed with its logs.
    def read(machine)
      line = machine.server_log.lines.grep(LOST).find { |one| Time.utc(*one.match(LOST).captures) >= @since }
      @lost[machine.name] ||= line.strip if line
    end

    def complaints(machines)
      machines.each { |machine| read(machine) }
      @lost.map { |name, line| "#{name} has lost an inconsistency vote that nobody provoked: #{line}" }
    end
  end
end
