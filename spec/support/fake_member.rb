# frozen_string_literal: true

require_relative 'scripted_member'

# A fake of a member with a watcher and an agent, but no database server. Like a real one, it runs its agent only when
# the orchestrator asks for that, and then does the planned work that it finds.
class FakeMember < ScriptedMember
  SEQNO = 42
  RUNNING = { server: 'running', cluster_status: 'Primary', local_state: 'Synced', cluster_size: 3, seqno: SEQNO,
              state_uuid: STATE_UUID, read_only: false, sql: 'ok', client: 'served' }.freeze

  # +agent+: 'disabled' keeps it from running. +server+: 'running', 'held' or 'failed'. +breaks+: its server fails when
  # it is restarted. +sighting+: more fields of its watcher's reports, which keep its agent from running.
  # +status_files+: those that its watcher sends, by name. +gauges+: what its watcher measures.
  attr_accessor :agent, :server, :breaks, :sighting, :status_files, :gauges
  # Fields of its watcher's reports about the writer
  attr_accessor :election, :details
  # By task, the status with which a job ends
  attr_accessor :job_outcomes
  # Of the last reply to its watcher
  attr_reader :verdicts

  # +work+: gets [certname, task] for each order that it has done.
  def initialize(daemon, certname, work)
    super(daemon, certname)
    @work = work
    @agent = 'idle'
    @server = 'running'
  end

  def join(**parameters)
    super(ip_versions: 'ipv4', drain_timeout: 30, replace_without_copy: false, **parameters)
  end

  def report_state
    server == 'running' ? synced(seqno: SEQNO, order: @done) : held(seqno: SEQNO, order: @done)
  end

  # One report of its watcher, and the agent run that this may start
  def step
    seen = (server == 'running' ? RUNNING : { server: server, sql: 'none' }).merge(agent: agent, **sighting.to_h)
    target = "/plan/v1/processes/#{@certname}/#{ERB::Util.url_encode(RESOURCE)}/watch"
    body = { protocol: 1, cluster: ReusableDaemon::TITLE, known: '', wait_ms: 0, seen: seen.merge(election.to_h),
             details: details.to_h,
             work: status_files.to_h, gauges: gauges }.compact
    asked, @verdicts = @daemon.parse(@daemon.post(target, body, @certname)).values_at('run', 'verdicts')
    run_agent if asked && !sighting && agent == 'idle' && server != 'failed'
  end

  private

  def run_agent
    exchange
    outlook = @inbox['outlook'].last
    return post('pause_confirmations', outlook['pause']['id']) if outlook['pause']

    run_jobs(outlook['jobs'].to_h)
    order = outlook.dig('orders', @certname)
    if order
      obey(order) unless order['id'] == @done
    elsif outlook['primaries'].any? || @inbox['armed_grant'].size > @starts.to_i
      @starts = @inbox['armed_grant'].size
      self.server = 'running'
    elsif @inbox['grant'].size > @inbox['armed_grant'].size
      return arm
    end
    report_state
  end

  def run_jobs(jobs)
    jobs.slice(*job_outcomes&.keys).each do |task, job|
      self.status_files = status_files.to_h.merge("job-#{task}" => job_outcomes[task].merge(id: job['id']))
    end
  end

  def obey(order)
    if %w[maintenance stop].include?(order['task'])
      self.server = 'held'
    elsif breaks
      return self.server = 'failed'
    end
    @done = order['id']
    @work << [@certname, order['task']]
  end
end
