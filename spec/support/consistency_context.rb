# frozen_string_literal: true

require_relative 'staged_cluster'

# Fake members and the real daemon. tools/test-consistency has the real servers and watchers.
RSpec.shared_context 'with members that report their tables' do
  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:parameters) { {} }
  let!(:cluster) { StagedCluster.new(@daemon, **parameters) }

  def report(numbers, release: '10.11.19', local_writes: 'allowed')
    Array(numbers).each { |number| cluster.member(number).synced(release: release, local_writes: local_writes) }
  end

  # db1 is the writer.
  def see(numbers, details: {}, **more)
    Array(numbers).each do |number|
      cluster.see(number, details: { duties: {}, codes: [], samples: { recent: [], unconfirmed: [] }, **details },
                          writer_checked: true,
                          health_port: 'available', writer: number == 1 ? 'writer' : 'candidate', **more)
    end
  end

  def outlook
    cluster.member(1).outlook
  end

  def await_outlook(*keys)
    cluster.members.await { outlook.dig(*keys) }
    outlook.dig(*keys)
  end

  def outlook_when_shown(code)
    cluster.await_review
    expect(entry(code)).not_to be_nil
    outlook
  end

  def entry(code)
    cluster.entries.find { |one| one['code'] == code }
  end

  def verdicts
    cluster.members.overview['members'].map { |row| row['verdicts'] }
  end
end
