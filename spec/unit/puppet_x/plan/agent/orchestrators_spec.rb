# frozen_string_literal: true

require 'puppet'
require_relative '../../../../../lib/puppet_x/plan/agent/orchestrators'
require_relative '../../../../../lib/puppet_x/plan/watcher/watch_card'

RSpec.describe PuppetX::Plan::Orchestrators do
  let(:card) { instance_double(PuppetX::Plan::WatchCard, wanted?: true, store_file: '/watch/store', urls: urls) }
  let(:urls) { %w[https://a:8146 https://b:8146] }

  # The attributes of a `plan_process`.
  def of(attributes)
    described_class.new(attributes, card, '/state/m.json')
  end

  def site(found, srv_records:)
    allow(PuppetX::Plan::ServerConnection)
      .to receive_messages(orchestrators: found, srv_records?: srv_records, tls: {}, proxy: nil)
  end

  it "gives the watcher's runs what the regular run had, without a lookup" do
    [{}, { orchestrator: urls }, { orchestrator: urls.first }].each do |attributes|
      site(urls, srv_records: true)
      regular = of(attributes)
      expected = regular.connection
      site(nil, srv_records: true)
      expect(of({ watcher_run: { 'addresses' => {} } }.merge(regular.stored_attributes)).connection).to eq(expected)
    end
  end

  it 'keeps the standbys when SRV records cannot be looked up, but not when `server_list` has shrunk' do
    site(urls.take(1), srv_records: true)
    expect(of({}).urls).to eq(urls)
    site(urls.take(1), srv_records: false)
    expect(of({}).connection).not_to include('failover')
  end

  it "records the store in the watcher's directory if there is one" do
    site(urls, srv_records: false)
    expect(of({}).connection['failover']).to include('store_file' => '/watch/store')
    allow(card).to receive(:wanted?).and_return(false)
    expect(of({}).connection['failover']).to include('store_file' => '/state/m.store')
  end
end
