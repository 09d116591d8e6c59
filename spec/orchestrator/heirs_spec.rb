# frozen_string_literal: true

require_relative '../support/heirs'
require_relative '../support/native_library'

RSpec.describe 'Plans that inherit from those of a released version' do
  galera = File.expand_path('../..', __dir__)

  before :all do
    require NativeLibrary.path
    @daemon = ReusableDaemon.new
  end

  after(:all) { @daemon&.stop }

  Heirs.versions.each do |version|
    Heirs.stories(version).each_key do |name|
      it "#{name} behaves as it did with #{version}" do
        recorded = Heirs.recording(version).fetch(name)
        played = Heirs.play(version, name, @daemon, galera: galera)
        expect(played.flat_map(&:keys)).to eq(recorded.flat_map(&:keys)), 'the story has changed: record it again'
        played.zip(recorded) { |step, expected| expect(step).to eq(expected) }
      end
    end
  end

  # 0.1.0 had no such route, so it is in no recording.
  it 'shows the members of a cluster whose plan for 0.1.0 has an overview() of its own' do
    Heirs.play('0.1.0', 'site::inventory', @daemon, galera: galera)
    overview = @daemon.get("#{ReusableDaemon::CLUSTER}/overview")
    expect(overview).to include('health' => 'unknown', 'size' => 3)
    expect(overview['members'].map { |member| member['state'] }).to eq(['Primary/Synced'] * 3)
  end
end
