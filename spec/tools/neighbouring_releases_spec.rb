# frozen_string_literal: true

require 'json'
require 'puppet'
require_relative '../../lib/puppet_x/plan/cli/operator'
require_relative '../../tools/lib/releases'

# What must change when metadata.json gets the next version.
RSpec.describe 'The code for neighbouring releases' do
  version = Gem::Version.new(JSON.parse(File.read("#{Releases::PROJECT}/metadata.json"))['version'])
  earlier = Releases::COMMITS.keys.map { |name| Gem::Version.new(name) }.select { |one| one < version }
  previous, before_previous = earlier.max(2).map(&:to_s)

  def source(path)
    File.read(File.join(Releases::PROJECT, path), encoding: Encoding::BINARY)
  end

  it 'has members publish this release' do
    expect(source('plans/host/announcements.plan')[/\$module_release += '(.*?)'/, 1]).to eq(version.to_s)
  end

  it 'works with the release before this one, and with no older one' do
    of_plan = source('plans/cluster/members.plan')[/function oldest_peer_release\(\) \{ '(.*?)'/, 1]
    expect([of_plan, PuppetX::Plan::Operator::OLDEST_PEER_RELEASE]).to all(eq(previous))
    expect(source('tasks/run.rb')[/PEER_OF_LAST_RELEASE = '(.*?)'/, 1]).to eq(before_previous)
  end

  # Code that only the previous release needs has a comment such as "Until 0.11.0: ...".
  it 'is deleted in the release that its comment names' do
    patterns = ['{lib,manifests,plans,tasks,templates,types}/**/*.{rb,pp,plan,epp}', 'native/**/*.{cc,h}']
    expired = Dir.glob(patterns, base: Releases::PROJECT).select do |path|
      source(path).scan(/\buntil (0\.\d+\.\d+):/i).flatten.any? { |last| Gem::Version.new(last) <= version }
    end
    expect(expired).to eq([])
  end
end
