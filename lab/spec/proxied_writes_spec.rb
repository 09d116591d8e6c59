# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/clients/proxied_writes'

RSpec.describe Lab::ProxiedWrites, '.downtime' do
  it 'adds up all pauses, and ignores the ordinary time between writes' do
    expect(described_class.downtime([0.125, 5.125, 5.25, 7.25, 7.375], 0)).to eq 7
  end

  it 'counts a pause only from the given moment' do
    expect(described_class.downtime([1, 30, 30.125], 20)).to eq 10
  end
end
