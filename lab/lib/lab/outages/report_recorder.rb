# frozen_string_literal: true

require 'json'

module Lab
  # Appends the members' reports (Galera::Report) to a file as JSON lines, whenever the orchestrator holds a new one. It
  # asks five times a second, so a report that is replaced sooner is missed.
  class ReportRecorder
    # One curl asks ten times, on one connection.
    REQUEST = ['curl', '--silent', '--fail', '--max-time', 5, '--rate', '5/s', '--write-out', '\n',
               "#{ToldStatus::LOOPBACK}/plan/v1/clusters/#{Settings::CLUSTER}#[1-10]"].freeze

    def initialize(server, file)
      @machine = server.machine
      @file = file
      @last = {}
    end

    # While the block runs. `context` is added to each line.
    def record(context)
      over = false
      thread = Thread.new { answers.each { |view| append(view, context) } until over }
      yield
    ensure
      over = true
      thread&.join
    end

    private

    # An answer is incomplete if the orchestrator ended while it was sent.
    def answers
      lines = @machine.try(*REQUEST).out.lines
      lines.uniq.grep(/\}$/).map { |line| JSON.parse(line) }
    rescue Error, JSON::ParserError # its host is off
      sleep 1
      []
    end

    def append(view, context)
      process = view.dig('state', 'processes', "galera::cluster[#{Settings::CLUSTER}]") or return
      process.dig('variables', 'nodes').to_h.each do |certname, node|
        report = node['report']
        next if report.nil? || report == @last[certname]

        @last[certname] = report
        line = { **context, member: certname, plan: node.dig('host', 'plan'), cluster_states: process['states'] }
        File.write(@file, "#{JSON.generate(line.compact.merge(report: report))}\n", mode: 'a')
      end
    end
  end
end
