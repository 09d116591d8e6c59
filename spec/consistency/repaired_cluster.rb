# frozen_string_literal: true

require 'digest/sha2' # threads would race to load it
require 'net/http'
require 'puppet'
require_relative '../rig/watched_cluster'
require_relative '../support/staged_cluster'

# Three real servers and watchers, the real orchestrator and the real comparisons, under tools/with-mariadb. The agents
# are fakes: a thread passes the watchers' reports on, starts jobs, and starts a member that is out or to be rebuilt.
class RepairedCluster
  class Stuck < StandardError; end

  PACE = 0.7

  attr_reader :all, :transfers, :jobs, :votes, :recoveries

  # +name+: 'current', 'alone', or the folder of an unpacked release
  def self.release(name)
    { 'current' => Rig::CURRENT, 'alone' => Rig::ALONE }.fetch(name) { Rig::Release.new(name) }
  end

  def initialize(name = 'current')
    @release = RepairedCluster.release(name)
    $LOAD_PATH.unshift("#{@release.folder}/lib") unless alone?
    %w[comparison findings migration_check].each { |file| require "puppet_x/galera/comparison/#{file}" }
    @daemon = ReusableDaemon.new
    @all = WatchedCluster.members(binlogs: false, release: @release)
    WatchedCluster.form(*@all)
  end

  # With an orchestrator that has forgotten all earlier cases, and with the schema `shop` as these statements make it
  def begin_case(statements)
    stop_agents
    all.each { |one| forget(one) }
    sql('DROP TABLE IF EXISTS mysql.galera_comparison') # the ids of jobs begin again
    sql("DROP DATABASE IF EXISTS shop; CREATE DATABASE shop; USE shop; #{statements}")
    all.each { |one| one.sql('SET wsrep_sync_wait = 15; SELECT 1') }
    @transfers = @jobs = @votes = @recoveries = 0
    @replaced = []
    @without_jobs = @writer = nil
    @busy = {}
    begin_watching unless alone?
    @agents = Thread.new { tend until @stopping }
    await('writer') { writer && (overview.any? || alone?) }
  end

  def remove
    stop_agents
    all.each(&:remove)
    @daemon.stop
  end

  def sql(text, on: writer || synced.first)
    on.sql(text)
  end

  # The member to which a load balancer sends the writes
  def writer
    @writer if @writer&.alive?
  end

  def synced
    all.select { |one| state_of(one) == 'Primary/Synced' }
  end

  def overview
    @overview || {}
  end

  def codes
    overview.values_at('problems', 'waits', 'notices').flatten.compact.map { |entry| entry['code'] }
  end

  # Nothing runs or is about to begin.
  def idle?
    @busy.none? { |_, work| work.alive? } && synced.size == all.size && (codes & %w[comparison_running]).empty? &&
      overview.fetch('members', []).none? { |row| row['run'].to_s.match?(/job|replaced/) } &&
      overview.fetch('problems', []).none? { |entry| entry['next'].match?(/nothing to do|by themselves/) }
  end

  def timeline
    @timeline.to_a
  end

  # In the block the server cannot create files in the schema's folder, as on a broken disk.
  def failing_on(member)
    File.chmod(0o500, member.path('disk/data/shop'))
    yield
  ensure
    await('applier') { applied?(member) || state_of(member) != 'Primary/Synced' }
    File.chmod(0o700, member.path('disk/data/shop'))
  end

  # As while a window is closed
  def without_rebuilds
    @holds_rebuilds = true
    yield
  ensure
    @holds_rebuilds = false
  end

  def skip_jobs_on(member)
    @without_jobs = member
  end

  # Its agent starts it again after +seconds+.
  def crash(member, seconds)
    @busy[member]&.join
    @busy[member] = Thread.new do
      member.stop('KILL')
      sleep seconds
      rejoin(member, *bootstrap_if_last(member))
    end
  end

  def await(what, seconds = 120, &condition)
    Rig::Waiting.within(seconds, &condition) or
      raise Stuck, "no #{what}: #{all.map { |one| state_of(one) }} #{overview['problems']}"
  end

  def save_logs(folder)
    FileUtils.mkdir_p(folder)
    all.product(%w[server watcher]) do |one, log|
      FileUtils.cp(one.path("#{log}.log"), "#{folder}/#{one.name}-#{log}.log")
    end
    File.write("#{folder}/timeline", timeline.join("\n"))
  end

  private

  def alone?
    @release == Rig::ALONE
  end

  def stop_agents
    @stopping = true
    @agents&.join
    @busy&.each_value(&:join)
    @stopping = false
  end

  def forget(member)
    member.unwatch
    FileUtils.rm_rf(Dir.glob(member.path('{cards/{tables*,unverified,changed,sampled,filled},member/status/*}')))
    FileUtils.rm(Dir.glob(member.path('disk/data/GRA_*')))
    member.verdicts = {}
  end

  def begin_watching
    bundle = PuppetX::Plan::Bundler.bundle('galera::cluster', 'galera' => @release.folder)
    @members = FakeMembers.new(@daemon, FakeMembers::NAMES.to_h do |name|
      [name, { module_release: '0.9.0' }]
    end, [bundle])
    @members.stop
    @orders = []
    @overview = nil
    all.each { |one| one.watch || one.await { |now| now['definitions_to'] } }
    await('first survey') { all.all? { |one| File.exist?(one.path('cards/tables-surveyed')) } }
  end

  def applied?(member)
    member.sql('SET wsrep_sync_wait = 15; SELECT 1')
  rescue RuntimeError
    false # it has just lost a vote
  end

  # Its watcher's report is current, and spares a client.
  def watched?(member)
    member.watcher && member.report.dig('seen', 'server') == 'running' && member.report.dig('seen', 'sql') == 'ok'
  end

  def state_of(member)
    return unless member.alive?

    watched?(member) ? member.report['seen'].values_at('cluster_status', 'local_state').join('/') : member.state
  end

  def tend
    alone? ? follow_without_watchers : relay
    all.each { |one| restart_if_out(one) unless @busy[one]&.alive? }
    recover
    sleep PACE
  end

  def primary?
    all.any? { |one| state_of(one).to_s.start_with?('Primary') }
  end

  # In place of the module's recovery, which restarts the member that has the newest data
  def recover
    @primary_at = Time.now if @writer || @primary_at.nil? || primary?
    return if Time.now < @primary_at + 8

    last = (all - @replaced).find { |one| !@busy[one]&.alive? && state_of(one).to_s.start_with?('non-Primary') }
    return unless last

    @recoveries += 1
    last.sql("SET GLOBAL wsrep_provider_options = 'pc.bootstrap=1'")
  end

  def bootstrap_if_last(member)
    return [] unless (all - @replaced) == [member]

    @recoveries += 1
    member.grant
  end

  def follow_without_watchers
    running = synced
    return if running.include?(@writer) || state_of(@writer || all.first) == 'Primary/Donor/Desynced'

    @writer = running.first
  end

  def relay
    @writer = all.select { |one| writer?(one) }.first
    all.each { |one| relay_report(one) }
    @overview = @members.overview
    @timeline = @members.timeline
    outlook = @members[all.first.name].outlook
    all.each do |one|
      start_job(one, outlook.dig('jobs', 'compare'))
      start_rebuild(one, outlook.dig('rebuilds', one.name))
    end
  end

  def writer?(member)
    Net::HTTP.start(member.address, member.health_port, nil, read_timeout: 1) do |http|
      http.get('/writer')
    end.code == '200'
  rescue SystemCallError, Timeout::Error, EOFError
    false
  end

  def relay_report(member)
    report = member.report
    fake = @members[member.name]
    fake.sighting = report['seen'].except('boot_id').transform_keys(&:to_sym)
    fake.details, fake.gauges, fake.status_files = report.values_at('details', 'gauges', 'work')
    fake.step
    member.verdicts = fake.verdicts.to_h
    fake.synced(seqno: FakeMember::SEQNO, rebuilt: @rebuilt.delete(member)) if (@rebuilt ||= {}).key?(member)
  end

  def start_job(member, job)
    return if job.nil? || !job['members'].include?(member.name) || @orders.include?([member, job['id']])

    @jobs += 1 if @orders.none? { |_, id| id == job['id'] }
    @orders << [member, job['id']]
    return if member == @without_jobs

    status = PuppetX::Galera::Background::StatusFile.new('job-compare', directory: member.path('member/status'))
    process = { 'pid' => Process.pid, 'boot_id' => File.read('/proc/sys/kernel/random/boot_id').strip }
    status.write('id' => job['id'], 'state' => 'running', 'process' => process)
    @busy[[member, job['id']]] = Thread.new do
      check_migration(member, job)
      status.update('state' => 'done')
    rescue Puppet::Error => e
      status.update('state' => 'failed', 'error' => e.message)
    end
  end

  # Release 0.9.0 has other arguments.
  def check_migration(member, job)
    comparison = PuppetX::Galera::Comparison.new(member.server, proc {},
                                                 id: job['id'], member: member.name, members: job['members'])
    order = JSON.parse(job['options'])
    records = @release == Rig::CURRENT ? { directory: member.path('member/status') } : { findings: findings(member) }
    check = PuppetX::Galera::Comparison::MigrationCheck
            .new(comparison, member.path('disk/data'), marks: marks(member), **records)
    check.call(*(@release == Rig::CURRENT ? [order] : [member.name, order['writer']]))
  end

  def marks(member)
    PuppetX::Galera::Comparison::UnverifiedTables.new(member.path('cards'))
  end

  def findings(member)
    PuppetX::Galera::Comparison::Findings.new(directory: member.path('member/status'))
  end

  # A real member stops only in its turn, for which all must be Synced.
  def start_rebuild(member, rebuild)
    return if rebuild.nil? || @holds_rebuilds || @orders.include?([member, rebuild['id']])
    return if @busy[member]&.alive? || synced.size < all.size

    @orders << [member, rebuild['id']]
    @busy[member] = Thread.new do
      member.stop
      replace_data(member, "--wsrep-sst-donor=#{rebuild['from']},")
      @rebuilt[member] = rebuild['id']
    end
  end

  def restart_if_out(member)
    has_ended = !member.alive?
    return unless has_ended || state_of(member) == 'Disconnected/Inconsistent'

    @votes += 1 unless has_ended
    @busy[member] = Thread.new do
      member.stop('KILL')
      has_ended ? rejoin(member) : replace_data(member)
    end
  end

  def replace_data(member, *more)
    @replaced |= [member]
    member.require_full_transfer
    findings(member).clear(*([marks(member)] if @release == Rig::CURRENT))
    rejoin(member, *more)
  end

  # A start that fails is followed by one with a full transfer.
  def rejoin(member, *more)
    installed = File.ctime(member.data('mysql/db.frm'))
    member.launch(*more)
    outcome = nil
    await("end of the start of #{member.name}", 200) do
      outcome = member.alive? ? state_of(member) : 'ended'
      ['ended', 'Primary/Synced', 'Disconnected/Inconsistent'].include?(outcome)
    end
    if outcome == 'Primary/Synced'
      @transfers += 1 if File.ctime(member.data('mysql/db.frm')) != installed
      @replaced -= [member]
      return member.await_start
    end
    member.stop('KILL')
    await('Primary member') { primary? }
    replace_data(member)
  end
end
