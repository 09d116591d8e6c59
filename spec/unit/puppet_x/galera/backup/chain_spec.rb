# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/logs/chain'

# After a power cut, MariaDB 10.11.19 recovers a position such as UUID:65,0-0-0.
RSpec.describe PuppetX::Galera::Backup::Logs::Chain, 'after a start without a GTID' do
  def run_after(start, number)
    chain = described_class.new([65, 1000, [0, 61]])
    chain.restart(start, [0, 0])
    chain.add_transaction(double(seqno: 68, stamp: 1030, domain: 0, number: number))
  end

  it 'continues a log that ends at the position, if its numbers go on' do
    expect(run_after(65, 62)).to have_attributes(after: 65, complete: true)
  end

  it 'does not if the log has lost its end, or a number is missing' do
    expect([run_after(66, 62), run_after(65, 63)].map(&:after)).to eq([nil, nil])
  end
end
