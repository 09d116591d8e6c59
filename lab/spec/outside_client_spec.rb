# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/clients/outside_client'

RSpec.describe Lab::OutsideClient do
  # One event a second: a write through the proxy or to a member, an error, or a status that is healthy or down.
  # A pooled client commits, reads a stale row, or is interrupted.
  def complaints(letters, pools: [], **options)
    kinds = { 'w' => { 'wrote' => 'proxy1', 'proxied' => true }, 'm' => { 'wrote' => 'db1' },
              'e' => { 'error' => 'denied' }, 'h' => { 'health' => 'healthy' }, 'd' => { 'health' => 'down' },
              'c' => { 'pool' => 'a', 'committed' => 1 }, 's' => { 'stale' => true }, 'i' => { 'interrupted' => true } }
    events = letters.chars.map.with_index { |kind, at| kinds.fetch(kind).merge('at' => at) }
    described_class.new(events, pools: pools).complaints(**options).values.flatten
  end

  it 'accepts a status that notices an outage in time' do
    expect(complaints("#{'wh' * 20}#{'eh' * 7}#{'ed' * 20}hw")).to eq([])
  end

  it 'complains of a status that stays good while writes fail or hang' do
    expect([complaints("w#{'he' * 9}w"), complaints("w#{'h' * 17}")]).to all(match([/good for 16 s/]))
  end

  it 'complains of a proxy that fails while a member takes writes, but not during an outage' do
    expect(complaints("hw#{'m' * 16}w")).to match([/proxy's client failed for 16 s/])
    expect(complaints("hw#{'m' * 10}#{'e' * 20}#{'m' * 10}w")).to eq([])
  end

  it 'complains of a pool that hangs while others write, of stale reads, and of transactions that planned work cuts' do
    expect(complaints("hw#{'wc' * 30}i", pools: %w[a b])).to match([/\Ab committed nothing for 59 s/])
    expect(complaints('hwsi', planned: true)).to match([/1 reads missed/, /interrupted 1 /])
  end

  it 'judges each period by its own events, also if they share a log' do
    server = instance_double(Lab::Machine, run: '')
    setup = Struct.new(:servers, :clients).new([server], {})
    allow(Lab::Status).to receive(:query)
    allow(Lab::Network).to receive(:up)
    allow(described_class).to receive(:run).and_yield
    Tempfile.create do |log|
      seconds = [0, 60].map do |from|
        events = [{ health: 'healthy', at: from }, { wrote: 'db1', at: from + 1 }, { health: 'healthy', at: from + 2 }]
        described_class.watch(setup, log.path) { log.syswrite(events.map { |one| "#{one.to_json}\n" }.join) }
                       .falsely_healthy_seconds
      end
      expect(seconds).to eq([0, 0])
    end
  end

  it 'does not pass without evidence' do
    expect(complaints('eded')).to match([/never wrote/, /never saw/])
  end
end
