# frozen_string_literal: true

require_relative '../support/staged_cluster'

RSpec.describe 'a cluster whose replica was promoted' do
  closed = { site: 'promoted', rival: 'db4', fence: { text: 'db4 was promoted', next: 'follow it' } }
  down = { server: 'failed', sql: 'none' }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let(:cluster) { StagedCluster.new(@daemon) }

  def see(numbers, archive, **seen)
    cluster.see(numbers, work: BackupFiles.at(Time.now.to_i, archive: archive), **seen)
  end

  def problems
    cluster.members.overview.fetch('problems')
  end

  it 'stops the members that cannot read the repository, and stays critical' do
    see(1, closed, **down)
    cluster.await_review
    expect(problems).to include(include('code' => 'two_sites'),
                                include('text' => /being stopped by the promotion of db4/))

    see([2, 3], {}, **down)
    expect(problems).to match([include('code' => 'cluster_down', 'text' => 'db4 was promoted')])
    expect(cluster.members.overview.fetch('health')).to eq('down')
  end

  it 'is not stopped by a promotion that is older than its members, or that nobody can read any more' do
    see(1, closed.except(:rival), **down)
    see([2, 3], { rival: 'db4' })
    cluster.await_review
    expect(problems.map { |problem| problem['code'] } & %w[two_sites planned_stop]).to eq(%w[two_sites])
  end
end
