# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/duties'

RSpec.describe PuppetX::Galera::Duties do
  def refusal(*verdicts, served_before: true)
    probe = PuppetX::Galera::ClientProbe
    allow(Kernel).to receive(:sleep)
    allow(probe).to receive(:ever_served?).and_return(served_before)
    allow(probe).to receive(:run).and_return(*verdicts.map { |verdict| probe.new(verdict, "it is #{verdict}") })
    described_class.new(unit: double(look: double(main_pid: 1)), server: nil).failed_probe&.reason
  end

  it 'counts a probe without a result against a member that has served before' do
    expect([refusal('unknown'), refusal('refused'), refusal('served')]).to eq(['it is unknown', 'it is refused', nil])
  end

  it 'overlooks a brief fault, and a site where the probe has never worked' do
    expect([refusal('unknown', 'served'), refusal('unknown', served_before: false)]).to eq([nil, nil])
  end
end
