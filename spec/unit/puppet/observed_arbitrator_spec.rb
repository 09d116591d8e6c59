# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'galera_observe on a machine with MariaDB' do
  include_context 'with acts'

  let(:durable_writes) { instance_double(PuppetX::Galera::Tuning::DurableWrites, apply: false) }

  before do
    state.prepare
    allow(PuppetX::Galera::Observation).to receive(:new).and_return('installed' => true)
    allow(PuppetX::Galera::Tuning::DurableWrites).to receive(:new).and_return(durable_writes)
  end

  def observe(**more)
    data_after(resource(:galera_observe, **more)).values_at('self_signed', 'local_writes')
  end

  it "prepares a member's server" do
    expect(observe).to eq(%w[missing allowed])
    expect(durable_writes).to have_received(:apply)
  end

  it "leaves the server beside an arbitrator alone, which is not the cluster's" do
    expect(observe(arbitrator: true)).to eq([nil, nil])
    expect(durable_writes).not_to have_received(:apply)
  end
end
