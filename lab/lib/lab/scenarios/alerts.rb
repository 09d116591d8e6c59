# frozen_string_literal: true

require 'shellwords'
require_relative '../site/prometheus'

# Who is alerted, and of what.
module Lab
  # What these have in common.
  class Scenario
    # The maintenance and the stop last longer than a critical alert waits.
    PLANNED_WORK = [%w[restart], %w[switchover], %w[maintenance db2 on --reason disks --for 80s], %w[pause], %w[resume],
                    %w[stop], %w[start]].freeze
    STOP_SECONDS = 80

    private

    def do_planned_work
      PLANNED_WORK.each do |command|
        planned(*command, '--yes')
        command == ['stop'] ? sleep(STOP_SECONDS) : await_end_of_work
      end
    end

    def status_on_terminal
      command = [*server.machine.puppet, 'galera', 'status'].shelljoin
      server.machine.try('script', '--quiet', '--command', command, '/dev/null').out.delete("\r")
    end

    def with_closed_transfer_port(donors)
      rule = %w[dport 4444 prohibit]
      donors.each { |machine| machine.run('ip', 'rule', 'add', *rule) }
      yield
    ensure
      donors.each { |machine| machine.run('ip', 'rule', 'del', *rule) }
    end
  end

  Scenario.define 'alerts', 'a real Prometheus fires nothing during planned work, and does if no member takes writes' do
    behind_proxies(restarts: 1..1) do
      Prometheus.new.run(File.join(log_dir, 'prometheus.log')) do |prometheus|
        do_planned_work
        note "seconds for which alerts were pending: #{prometheus.alerts('pending')}"
        expect prometheus.alerts('firing').empty?, "planned work has fired #{prometheus.alerts('firing')}"
        cluster.members.each { |machine| Status.query(machine, 'SET GLOBAL read_only = ON') }
        Shell.wait_until('the alert', seconds: 120, every: 2) do
          prometheus.alerts('firing').key?('GaleraCheckCritical all_read_only')
        end
        note status_on_terminal
        cluster.members.each { |machine| Status.query(machine, 'SET GLOBAL read_only = OFF') }
      end
    end
  end

  Scenario.define 'transfer-port-closed', 'a state transfer fails in a loop: status and agent run name port 4444' do
    formed_cluster('member_parameters' => { 'wait' => 15 })
    await_end_of_work
    with_closed_transfer_port([member(1), member(2)]) do
      planned('rebuild', 'db3', '--discard', '--yes', '--timeout', '0')
      cause = /\d+ failed starts; on the donor db\d\S*: State transfer to .* failed/
      await_status(/db3\S+ fails again and again during its state transfer; #{cause}.*\n.*4444/)
      note status_on_terminal
      output = run_on([member(3)]).first.output
      expect output.include?('ports 4444 and 4568'), "the run does not name the port: #{output}"
    end
    await_end_of_work
    expect_whole
  end
end
