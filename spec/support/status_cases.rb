# frozen_string_literal: true

require_relative 'staged_cluster'

# Faults that give many entries: the one cause, how its step begins, and the reports. Each block runs in a
# StagedCluster.
module StatusCases
  ALL = StagedCluster::ALL
  CASES = {
    'all are full' => ['writer_full', 'find the application that fills all', lambda {
      replay('connections_full', on: ALL)
      report = RecordedReports.read('10.11', 'connections_full').first
      see(3, **report.slice(:details, :gauges), **report[:seen], writer: 'writer')
    }],
    'all were restarted within a minute' => ['member_busy', 'wait for the state transfer', lambda {
      [1, 2].each { |number| member(number).stopped(seqno: 42) }
      member(3).synced(cluster_status: nil, local_state: nil)
      see(3, server: 'starting', sql: 'none')
      see([1, 2], server: 'starting', sql: 'none',
                  work: { server: { task: 'transfer', seconds: 80, read_bytes: 30_000_000 } })
    }],
    'a start waits for its port' => ['transfer_failing', 'open that port', -> { replay('start_awaits_port') }],
    'a large transaction' => ['large_transaction', 'wait for the large', -> { replay('large_transaction') }],
    'a busy thread pool' => ['member_overloaded', 'wait for the peak', -> { replay('member_overloaded', on: ALL) }],
    'a read lock' => ['member_desynced', 'unless a backup', -> { replay('member_desynced', on: 2) }],
    'slow storage on all' => ['disk_slow', 'check the storage that the members', -> { replay('disk_slow', on: ALL) }],
    'none replicates' => ['replication_off', "run 'puppet galera stop", -> { replay('replication_off', on: ALL) }],
    'all hang' => ['cluster_down', 'all servers run and answer nobody', -> { replay('member_hangs', on: ALL) }]
  }.freeze
end
