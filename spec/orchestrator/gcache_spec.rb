# frozen_string_literal: true

require_relative '../support/fake_members'

RSpec.describe 'the gcache before planned work' do
  db1, db2, db3 = FakeMembers::NAMES

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  let!(:members) { FakeMembers.new(@daemon) }

  after { members.stop }

  # By member, megabytes. A write set has 880 bytes with its header.
  def gcaches(sizes, per_second: 5000, without: [])
    sizes.each do |name, megabytes|
      gauges = { recv_queue: 1, gcache_bytes: megabytes << 20, gcache_write_sets: (megabytes << 20) / 880,
                 write_sets_per_minute: per_second * 60 }
      members[name].gauges = gauges.reject { |key, _| without.include?(key) }
    end
    members.await { |now| now['members'].all? { |row| row['replication'] } }
  end

  def everywhere(megabytes)
    FakeMembers::NAMES.to_h { |name| [name, megabytes] }
  end

  def preview(input, value)
    answer = members.preview("#{input}_requests", value)
    @daemon.parse(answer).fetch('answers').grep(/gcache/)
  end

  def notices
    members.overview['notices'].map { |one| "#{one['text']}; #{one['next']}" }.grep(/gcache/)
  end

  it "warns of Galera's default under load, and names a size" do
    gcaches(everywhere(128))
    expect(notices).to match([/lasts for about 30 s, so a restart that takes 2 min ends in a full .* to 1G;/])
    expect(preview('restart', task: 'restart')).to eq(["warning: #{notices.first}"])
    expect(preview('restart', task: 'cancel')).to be_empty
    expect(members.overview['health']).to eq('healthy')
  end

  it 'compares with the absence that each task has' do
    gcaches(everywhere(1024))
    expect(notices).to be_empty
    expect(preview('restart', task: 'restart')).to match([/\Aat the present rate.* lasts for about 4 min\z/])
    expect(preview('restart', task: 'reboot')).to match([/\Awarning: .* reboot that takes 10 min .* to 5G;/])
    expect(preview('maintenance', member: db3, reason: 'disks', seconds: 7200)).to match([/takes 2 h .* to 60G;/])
    members[db1].agent = 'disabled'
    members.request('restart_requests', task: 'reboot')
    expect(notices).to match([/a reboot that takes 10 min/])
  end

  it "counts the largest gcache of the others, and not the member's own" do
    gcaches({ db1 => 1024, db2 => 128, db3 => 128 })
    expect(preview('restart', task: 'restart', member: db2)).to match([/\Aat the present/])
    expect([db1, nil].flat_map { |name| preview('restart', task: 'restart', member: name) }).to match([/\Awarn/] * 2)
  end

  it 'names no size if the watchers report none' do
    gcaches(everywhere(128), without: [:gcache_bytes])
    expect(notices).to match([/raise gcache.size in wsrep_provider_options;/])
  end

  it 'says nothing while nothing is written' do
    gcaches(everywhere(128), per_second: 0)
    expect(notices + preview('restart', task: 'reboot')).to be_empty
  end
end
