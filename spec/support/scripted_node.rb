# frozen_string_literal: true

require_relative 'scripted_member'

# A node of a galera::rolling_group that reports what a spec dictates.
class ScriptedNode < ScriptedMember
  def self.bundle
    @bundle ||= PuppetX::Plan::Bundler.bundle('galera::rolling::group', 'galera' => File.expand_path('../..', __dir__))
  end

  def initialize(daemon, certname, title: 'etcd')
    super(daemon, certname, resource: "Galera::Rolling_service[#{title}]", plan: 'galera::rolling::service')
  end

  def join
    exchange(kind: 'join', name: '', value: { cluster: ReusableDaemon::TITLE, host: @certname, service: 'etcd' })
  end

  def check(asks: false, **findings)
    @runs += 1
    report_run(asks: asks, **findings)
  end

  # It accepts an offer that comes at once.
  def ask(**findings)
    check(pending: true, asks: true, **findings)
    accept
  end

  # The report of the run that has had the turn
  def report_run(pending: false, asks: false, **findings)
    post('reports', { run: run, pending: pending, asks: asks, waits: asks, **findings })
  end

  # All that an agent sends in its turn
  def restart
    publish(state: 'restarting')
    report_run
    publish(state: 'idle')
  end

  # 'granted', the refusal, or nil while its last run has no answer
  def answer
    exchange
    accept
    last = @inbox['answers'].last
    last['refusal'] || 'granted' if last && last['run'] == run
  end

  private

  def accept
    post('acceptances', run) if @inbox.delete('offers')&.last == run
  end
end
