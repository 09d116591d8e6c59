# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/outside_client'

RSpec.describe Lab::OutsideClient do
  # One event a second: a write, an error, or a status that is healthy or down.
  def complaints(letters)
    kinds = { 'w' => { 'wrote' => 'db1' }, 'e' => { 'error' => 'denied' }, 'h' => { 'health' => 'healthy' },
              'd' => { 'health' => 'down' } }
    described_class.new(letters.chars.map.with_index { |kind, at| kinds.fetch(kind).merge('at' => at) }).complaints
  end

  it 'accepts a status that notices an outage in time' do
    expect(complaints("#{'wh' * 20}#{'eh' * 7}#{'ed' * 20}hw")).to eq([])
  end

  it 'complains of a status that stays good while writes fail or hang' do
    expect([complaints("w#{'he' * 9}w"), complaints("w#{'h' * 17}")]).to all(match([/good for 16 s/]))
  end

  it 'does not pass without evidence' do
    expect(complaints('eded')).to match([/never wrote/, /never saw/])
  end
end
