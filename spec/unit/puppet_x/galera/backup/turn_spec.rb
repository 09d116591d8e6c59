# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/logs/turn'

RSpec.describe PuppetX::Galera::Backup::Logs::Turn do
  def waits(addresses, *indexes)
    indexes.map { |index| described_class.new(addresses, index).wait(24, 1201.0).round }
  end

  it 'spreads the members over a round' do
    expect(waits('a:0,b:0,c:0', 0, 1, 2)).to eq([23, 7, 15])
  end

  it 'leaves no turn to an arbitrator' do
    expect(waits('a:0,,c:0', 0, 2)).to eq([23, 11])
  end

  it 'takes the index of a server that has just left its cluster' do
    expect(waits('', (2**64) - 1)).to eq([23])
  end
end
