# frozen_string_literal: true

require 'json'
require 'open3'
require 'tmpdir'
require 'yaml'

# Plays every pair of operations with the plans, and expects what the table in docs/planned-work.md says.
RSpec.describe 'Two operations at once' do
  root = File.expand_path('../../..', __dir__)
  planctl = File.join(ENV.fetch('PLAN_PROGRAMS', File.join(root, 'build/release/bin')), 'planctl')
  cluster = YAML.safe_load(File.read("#{root}/spec/plans/emergency.test.yaml"), aliases: true)
  table = File.read("#{root}/docs/planned-work.md")[/^\| under way \|.*?\n\n/m].strip.lines.drop(2).to_h do |line|
    first, *cells = line.delete('`').split('|').drop(1).map(&:strip)
    [first, %i[refused waits ends].zip(cells).flat_map { |what, cell| cell.split(', ').product([what]) }.to_h]
  end

  job = lambda do |task|
    { send: { job_requests: { task: task, id: task, options: '{}', unavailable: [], silent: [], member: 'db1' } } }
  end
  turn = ->(name) { { run: name, event: 'service_refreshed' } }
  start = { id: 'e', number: 1, seqno: 7, present: %w[db1 db2 db3], absent: [] }
  started = cluster.dig('resources', 'Galera_observe', 'data').merge('emergency' => { start: start, order: '0.1' })

  # The steps that begin each, a condition that holds while it is under way, and a part of its refusals
  firsts = {
    'pause' => [{ send: { pause_requests: {} } }, '$pause', 'is paused by'],
    'restore' => [job.call('restore'), '$restore', 'a restore is under way'],
    'ensure => stopped' => [{ set: { planned_stop: true } }, "$full_stop.dig('declared')", "'ensure => stopped'"],
    'stop' => [{ send: { stop_requests: true } }, '$full_stop', 'is stopped'],
    'restart' => [{ send: { restart_requests: { task: 'restart' } } }, '$rolling', 'a rolling restart is under way'],
    'maintenance on' => [{ send: { maintenance_requests: { member: 'db3', reason: 'disks' } } },
                         "known('db3').maintenance", 'db3 is in maintenance'],
    'turn' => [turn.call('db3'), "$turn.of == 'db3'", 'db3 is restarting in its turn'],
    'bootstrap' => [{ send: { accepted_losses: 'db1' } }, '$choice'],
    'rebuild' => [{ send: { rebuild_requests: { member: 'db3' } } }, "known('db3').galera_rebuild"],
    **%w[backup compare preview switchover].to_h { |task| [task, [job.call(task), "$jobs['#{task}']"]] }
  }
  seconds = firsts.transform_values(&:first).merge(
    'maintenance on' => { send: { maintenance_requests: { member: 'db2', reason: 'disks' } } },
    'maintenance off' => { send: { maintenance_requests: { member: 'db3' } } },
    'turn' => turn.call('db2'), 'start' => { send: { starts: true } }, 'exclude' => { send: { exclusions: 'db2' } },
    'rebuild' => { send: { rebuild_requests: { member: 'db2' } } },
    'emergency_start' => { run: 'db3', resources: { db3: { Galera_observe: { data: started } } } }
  )
  # The table allows these, and the state of this cluster does not.
  other_refusals = { ['maintenance on', 'maintenance on'] => 'quorum', ['maintenance on', 'rebuild'] => 'quorum',
                     ['turn', 'maintenance on'] => 'quorum', ['maintenance on', 'restore'] => 'db3 does not report' }
  # A report of a Primary member ends a `bootstrap`, and one of a Synced member its turn. A restore ends a stop only at
  # its own end, which jobs.test.yaml plays.
  undecided = [%w[bootstrap turn], %w[turn emergency_start], %w[stop restore]]

  # The orchestrator asks for this veto with what the watchers see.
  job_veto = lambda do |first, second|
    status = "{ id => 'a', state => 'running', process => { alive => true } }"
    writer = "writer => 'candidate', writer_checked => true"
    seen = "{ recent => true, seen => { #{writer}, work => { 'job-#{first}' => #{status} } } }"
    request = "{ task => '#{second}', id => 'b', options => '{}', unavailable => [], silent => [], member => 'db1' }"
    "veto_operator_input('job_requests', #{request}, { known('db1').host => #{seen} })"
  end

  steps_of = lambda do |first, second|
    step, under_way, refusal = firsts.fetch(first)
    outcome = table.dig(first, second)
    jobs = ([first, second] - %w[backup compare preview switchover]).empty?
    refused = outcome == :refused ? refusal : other_refusals[[first, second]]
    conditions = ["#{'!' if outcome == :ends}(#{under_way})"]
    conditions = ['true'] if undecided.include?([first, second])
    conditions << "$turn.of #{outcome == :waits ? '!=' : '=='} 'db2'" if second == 'turn'
    veto = "#{'!' unless outcome == :refused}#{job_veto.call(first, second)}" if jobs
    [{ run: %w[db1 db2 db3], event: 'install_complete' }, step.merge(expect: [under_way, *veto]),
     seconds.fetch(second).merge({ expect: conditions, refused: refused }.compact)]
  end

  it 'has a table that names only these operations' do
    expect([table.keys - firsts.keys, table.values.flat_map(&:keys) - seconds.keys]).to eq([[], []])
  end

  it 'runs the second, delays it, refuses it or ends the first, as the table says' do
    skip 'planctl is not built (tools/build-release)' unless File.executable?(planctl)
    tests = firsts.keys.product(seconds.keys).to_h { |pair| [pair.join(', then '), steps_of.call(*pair)] }
    Dir.mktmpdir do |folder|
      File.write("#{folder}/pairs.test.yaml",
                 JSON.generate(cluster.merge('files' => ["#{root}/plans/cluster.plan"], 'tests' => tests)))
      output, status = Open3.capture2e(planctl, 'test', "#{folder}/pairs.test.yaml", chdir: root)
      expect([status.exitstatus, output.lines.last]).to match([0, /\b#{tests.size} passed/]),
                                                        output.gsub(/^ +\d+\.\d+ .*\n/, '')
    end
  end
end
