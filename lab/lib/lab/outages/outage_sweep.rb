# frozen_string_literal: true

require 'fileutils'
require_relative 'outage_checks'
require_relative 'outage_plan'
require_relative 'report_recorder'
require_relative '../clients/workload'

module Lab
  # Runs the outages of an OutagePlan under a workload.
  class OutageSweep
    # Runs of all members within which nothing changes any more.
    LAST_RUNS = 4
    # Rules about the time until the cluster was whole again. If only these are broken, the next outage can use it.
    TRANSIENT = %i[members overview status pools proxy reads transactions].freeze

    def initialize(outages, seed)
      @outages = outages
      @seed = seed
      @cluster = Cluster.new
      @recorder = ReportRecorder.new(@cluster.server, File.join(log_dir, 'reports.jsonl'))
    end

    # Prints a line for each outage, and a summary. Returns whether none has failed.
    def call
      FileUtils.rm_rf(log_dir)
      FileUtils.mkdir_p(log_dir)
      Shell.say "seed #{@seed}, logs in #{log_dir}"
      @cluster.choose_platforms({}) # the HAProxy of Debian 11 is too old
      rows = ProxyHost.provide(@cluster, @outages.first.setup.proxy_names) do |hosts|
        @proxies = hosts.map(&:machine)
        @outages.map { |outage| judge_and_report(outage) }
      end
      Shell.puts_locked(summary(rows))
      rows.all? { |row| passed?(row) }
    ensure
      @cluster.remove([*@setup&.replica])
    end

    private

    def log_dir
      Settings.path('outages')
    end

    def judge_and_report(outage)
      row = judge(outage).merge(outage: outage)
      row[:complaints].reject! { |_rule, texts| texts.empty? }
      keep_journals(outage) if row[:complaints].any?
      @spoilt = (row[:complaints].keys - TRANSIENT).any?
      row.tap { Shell.puts_locked(line(row)) }
    end

    def passed?(row)
      row[:complaints].empty?
    end

    def judge(outage)
      Shell.say "outage #{outage.number}: #{outage}"
      new_cluster(outage) if @spoilt || @setup != outage.setup
      before = @workload.rows
      row = record(outage) { watch_from_outside(outage) }
      row.update(rows: @workload.rows - before, gap: @workload.history.longest_gap)
    rescue Error => e
      { complaints: { lab: ["it could not be judged: #{e.message.lines.first(3).join(' ').split.join(' ')}"] } }
    end

    def record(outage, &)
      return yield if outage.is_a?(Pair)

      @recorder.record({ seed: @seed, outage: outage.number, setup: @setup.to_s, cluster: @clusters }, &)
    end

    def new_cluster(outage)
      @setup = outage.setup
      @clusters = @clusters.to_i + 1
      @cluster.choose_platforms(@setup.platforms)
      declare
      saved = SavedCluster.new(@cluster, @setup.names, replica: @setup.replica)
      saved.exist? ? saved.restore { declare } : form(outage, saved)
      update_proxies
      [@cluster.server.machine, *@cluster.members].each(&:sync) # Puppet does not sync all of its own files
      @workload = @setup.workload(Random.new(@seed + outage.number))
    end

    def update_proxies
      @cluster.server.apply_own_catalog unless @cluster.server.up_to_date?
      raise Error, 'the agent run on a proxy has failed' unless AgentRun.together(@proxies, shown: false).all?(&:ok?)
    end

    def form(outage, saved)
      @setup.form(@cluster) do
        declare
        runs = record(outage) { run_agents_until { |last| @setup.replica ? settled?(last) : @setup.whole? } }
        keep(outage, runs, 'formation')
        raise Error, "no cluster to begin with: #{AgentRun.table(runs).join('; ')}" unless @setup.whole?
      end
      saved.save unless @setup.arbitrator # garbd does not remember its last component
    end

    def declare
      @setup.declare(@cluster.server.environment)
    end

    def watch_from_outside(outage)
      row = nil
      seen = OutsideClient.watch(@setup, log_file(outage, 'client.jsonl'), sessions: !outage.planned?) do |clients|
        row = happen(outage, clients)
      end
      seen.overloaded = outage.overloaded
      row.merge(complaints: row[:complaints].merge(seen.complaints(planned: outage.planned?)),
                misled: seen.falsely_healthy_seconds, lag: seen.proxy_lag_seconds)
    end

    def happen(outage, clients)
      course = outage.course(@cluster, @workload, clients)
      checks = OutageChecks.new(outage, @workload)
      @workload.keep do
        @workload.wait_for_rows(outage.rows)
        @workload.wait_for_rows(outage.rows) if course.call.seconds
      end
      found = { way_out: [course.operator.current_status] } unless course.seconds
      found ||= checks.complaints(course, clients.call.orders) { settle(outage) }
      { steps: course.operator.steps, seconds: course.seconds, bootstraps: checks.new_bootstraps,
        complaints: course.complaints.merge(found) }
    ensure
      keep(outage, course.runs, 'outage')
      File.write(log_file(outage, 'operator.log'), course.operator.transcript.join)
    end

    def settle(outage)
      run_agents_until { |runs| settled?(runs) }.tap { |runs| keep(outage, runs, 'afterwards') }
    end

    def settled?(runs)
      runs.all? { |run| run.code.zero? }
    end

    # Returns the last round of runs.
    def run_agents_until
      runs = []
      LAST_RUNS.times do
        runs = AgentRun.together(@cluster.members, *AgentRun::BESIDE_WATCHER, shown: false)
        break if yield runs
      end
      runs
    end

    def log_file(outage, name)
      File.join(log_dir, format('%<outage>03d-%<name>s', outage: outage.number, name: name))
    end

    def keep(outage, runs, phase)
      runs.each_with_index do |run, at|
        text = run.lines.map { |seconds, line| format('%<seconds>7.2f  %<line>s', seconds: seconds, line: line) }
        File.write(log_file(outage, "#{phase}-#{at}-#{run.name}.log"),
                   "#{text.join}\nexit code #{run.code} after #{run.seconds.round(2)} s\n")
      end
    end

    def keep_journals(outage)
      Machine.all_existing.each { |machine| machine.copy_journal(log_file(outage, "#{machine.name}.journal")) }
    end

    def line(row)
      head = format('%<number>3d %<text>s:', number: row[:outage].number, text: row[:outage])
      broken = row[:complaints].flat_map { |rule, texts| texts.map { |text| "[#{rule}] #{text}" } }
      result = [passed?(row) ? 'passed' : 'FAILED', *broken].join("\n      ")
      return "#{head} #{result}" unless row[:rows]

      back = row[:seconds] ? format('whole in %<seconds>.1f s', seconds: row[:seconds]) : 'never whole'
      steps = row[:steps].empty? ? 'nothing' : row[:steps].join(', ')
      format('%<head>s %<back>s, bootstraps %<bootstraps>d, transactions %<rows>d, gap %<gap>.1f s, ' \
             'falsely healthy %<misled>.0f s, proxy behind %<lag>.0f s, operator: %<steps>s; %<verdict>s',
             head: head, back: back, steps: steps, verdict: result,
             **row.slice(:bootstraps, :rows, :gap, :misled, :lag))
    end

    def summary(rows)
      full, parts = rows.partition { |row| row[:outage].full? }
      judged = rows.select { |row| row[:rows] }
      ['', *times_line('all members gone', full), *times_line('the others', parts),
       format('%<bootstraps>d bootstraps, %<rows>d transactions acknowledged, longest gap %<gap>.1f s',
              bootstraps: judged.sum { |row| row[:bootstraps] }, rows: judged.sum { |row| row[:rows] },
              gap: judged.map { |row| row[:gap] }.max.to_f),
       misled_line(judged), "seed #{@seed}", count_line(rows)].join("\n")
    end

    def count_line(rows)
      passed = rows.count { |row| passed?(row) }
      "#{passed} passed, #{rows.size - passed} failed"
    end

    def misled_line(rows)
      "a good status without a write: #{rows.map { |row| row[:misled] }.max.to_f.round(1)} s at most; " \
        "direct writes without one through the proxy: #{rows.map { |row| row[:lag] }.max.to_f.round(1)} s at most"
    end

    def times_line(what, rows)
      seconds = rows.filter_map { |row| row[:seconds] }.sort
      return [] if seconds.empty?

      [format('%<what>s, %<count>d times: from the last return until it was whole ' \
              '%<min>.1f s at least, %<median>.1f s (median), %<max>.1f s at most',
              what: what, count: seconds.length, min: seconds.first, median: seconds[seconds.length / 2],
              max: seconds.last)]
    end
  end
end
