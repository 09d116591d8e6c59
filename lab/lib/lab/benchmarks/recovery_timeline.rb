# frozen_string_literal: true

require_relative 'timeline_picture'

module Lab
  # What happened on some machines from now on, as spans on lanes: what their mariadbd did, by its journal, and their
  # agents, by their lines. Seconds since this object was made.
  class RecoveryTimeline
    # What mariadbd is after it, or systemd, has said this.
    DATABASE = {
      /systemd\[1\]: Starting #{Settings::MARIADB_UNIT}/ => 'start',
      /WSREP: Shifting OPEN -> PRIMARY/ => 'transfer',
      /WSREP: Synchronized with group/ => 'synced',
      /systemd\[1\]: Stopped #{Settings::MARIADB_UNIT}/ => nil
    }.freeze
    # The unit of a run that a watcher started.
    WATCHED_RUN = 'galera-agent-run'
    RUN_BEGUN = /: Started #{WATCHED_RUN}/
    RUN_APPLIED = /: Applied catalog in (?<seconds>[\d.]+) seconds/
    RUN_ENDED = /: #{WATCHED_RUN}\.service: (?:Deactivated|Main process exited)/

    def initialize(machines)
      @machines = machines
      @from = Time.now.to_f
    end

    # When the last of them was Synced.
    def synced_after
      database_lanes.map { |lane| lane.spans.rfind { |span| span.kind == 'synced' }.from }.max
    end

    # Whose mariadbd ran, and was in no Primary component, when this began.
    def database_lanes
      @database_lanes ||= @machines.map { |machine| self.class.database_lane(machine.name, journal(machine), @from) }
    end

    # The runs that watchers started since this began, one after the other.
    def watched_lanes
      @machines.map { |machine| self.class.watched_lane(machine.name, journal(machine, WATCHED_RUN), @from) }
    end

    # Puppet's journal says when the catalog was applied, and how long that took. Nothing in it: no run was needed.
    def self.watched_lane(name, text, from)
      spans = []
      # It had begun before.
      spans << Timeline::Span.new(from: 0.0, kind: 'catalog') unless text.empty? || text.match?(RUN_BEGUN)
      text.lines.each do |line|
        at = Float(line[/\A[\d.]+/]) - from
        case line
        when RUN_BEGUN then spans << Timeline::Span.new(from: at, kind: 'catalog')
        when RUN_APPLIED
          spans.last.to = at - Float(Regexp.last_match[:seconds])
          spans << Timeline::Span.new(from: spans.last.to, to: at, kind: 'look')
          spans << Timeline::Span.new(from: at, kind: 'report')
        when RUN_ENDED then spans.last.to = at
        end
      end
      Timeline::Lane.new(name: "#{name} agent", spans: spans)
    end

    # `text`: lines of the journal with their times.
    def self.database_lane(name, text, from)
      changes = text.lines.filter_map do |line|
        said = DATABASE.keys.find { |pattern| line.match?(pattern) }
        [Float(line[/\A[\d.]+/]) - from, DATABASE[said]] if said
      end
      changes = [[0.0, 'waiting'], *changes].chunk_while { |(_, one), (_, next_one)| one == next_one }.map(&:first)
      spans = changes.each_cons(2).map { |(at, kind), (to, _)| Timeline::Span.new(from: at, to: to, kind: kind) }
      spans << Timeline::Span.new(from: changes.last[0], kind: changes.last[1])
      Timeline::Lane.new(name: "#{name} mariadbd", spans: spans.select(&:kind))
    end

    private

    def journal(machine, unit = Settings::MARIADB_UNIT)
      machine.run('journalctl', '-u', unit, '--no-pager', '--quiet', '-o', 'short-unix', '--since', "@#{@from}")
    end
  end
end
