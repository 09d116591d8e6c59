# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/outside_client'

RSpec.describe Lab::OutsideClient do
  # One event a second: a write through the proxy or to a member, an error, or a status that is healthy or down.
  def complaints(letters)
    kinds = { 'w' => { 'wrote' => 'proxy1', 'proxied' => true }, 'm' => { 'wrote' => 'db1' },
              'e' => { 'error' => 'denied' }, 'h' => { 'health' => 'healthy' }, 'd' => { 'health' => 'down' } }
    described_class.new(letters.chars.map.with_index { |kind, at| kinds.fetch(kind).merge('at' => at) }).complaints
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

  it 'does not pass without evidence' do
    expect(complaints('eded')).to match([/never wrote/, /never saw/])
  end
end
