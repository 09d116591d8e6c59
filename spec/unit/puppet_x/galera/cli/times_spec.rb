# frozen_string_literal: true

require 'spec_helper'
require 'puppet/face/galera'

RSpec.describe 'the times of puppet galera, at 03:00 in Berlin after the clocks went back' do
  backup = PuppetX::Galera::Backup

  around do |example|
    before = ENV.fetch('TZ', nil)
    ENV['TZ'] = 'Europe/Berlin'
    example.run
  ensure
    ENV['TZ'] = before
  end

  before { allow(Time).to receive(:now) { Time.utc(2027, 10, 31, 2).getlocal } }

  { '23:00' => '30T21:00', '23:00 UTC' => '30T23:00', '1:00' => '30T23:00', 'Yesterday' => '29T22:00',
    'yesterday 1:00' => '29T23:00', 'today' => '30T22:00', '2027-10-29' => '28T22:00', '2027/10/29' => '28T22:00',
    '2 hours ago' => '31T00:00', '2h' => '31T00:00' }.each do |text, utc|
    it "begins the history --since #{text}" do
      first = Time.iso8601("2027-10-#{utc}:00Z").to_i * 1000
      timeline = [{ 'at_ms' => first }, { 'at_ms' => first - 1 }]
      allow(PuppetX::Plan::Operator).to receive(:at).and_return(double(timeline: timeline))
      allow(PuppetX::Galera::Cli::HistoryEntry).to receive(:of) { |event| event }
      expect(PuppetX::Galera::Cli::History.new(since: text).of('c')['events']).to eq(timeline.first(1))
    end
  end

  { '23:00' => '30T21:00', 'yesterday 23:00' => '30T21:00', '3:01' => '31T02:01' }.each do |text, utc|
    it "lists the statements --around #{text}" do
      allow(backup::Config).to receive(:only).and_return(backup::Config.new({}))
      allow(backup::Repository).to receive(:new)
      expect(backup::Logs::Statements)
        .to receive(:new).with(nil, include(around: Time.iso8601("2027-10-#{utc}:00Z"))).and_return(-> {})
      backup::MemberCommands.new({ around: text }).statements
    end
  end

  { '23:00' => "write '2027-10-30 23:00'", 'yesterday 23:00' => "'2027-10-30 23:00', with the date",
    'yesterday' => "'2027-10-30 18:00', with the time of day", '2027-10-29' => "'2027-10-29 18:00', with the time",
    '2 hours ago' => "such as '2027-01-31 18:00'" }.each do |text, advice|
    it "does not guess the time of a restore --until #{text}" do
      expect { backup::Logs::Request.new('until' => text) }.to raise_error(backup::Error, /#{advice}/)
    end
  end

  it 'restores until an earlier time of today' do
    expect(backup::Logs::Request.new('until' => '1:00').time).to eq(Time.utc(2027, 10, 30, 23))
  end
end
