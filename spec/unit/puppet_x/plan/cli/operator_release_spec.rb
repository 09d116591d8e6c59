# frozen_string_literal: true

require 'puppet'
require_relative '../../../../../lib/puppet_x/plan/cli/operator'

# The orchestrator is a fake.
RSpec.describe PuppetX::Plan::Operator, "and the orchestrator's release" do
  let(:operator) { described_class.at('https://a:1') }
  let(:methods) { [] }

  def answer_as(server)
    response = Net::HTTPOK.new('1.1', '200', '').tap { |made| made['Server'] = server }
    allow(response).to receive(:body).and_return('{}')
    allow(operator).to receive(:request) { |request| response.tap { methods << request.method } }
  end

  it 'sends no input to one that is too old' do
    answer_as('plan-orchestrator/0.8.0')
    expect { operator.order('c1', 'accepted_losses', 'db1') }
      .to raise_error(described_class::Failed, %r{https://a:1 has release 0\.8\.0.*run 'puppet agent -t' there})
    expect(methods).to eq(['GET'])
  end

  oldest = described_class::OLDEST_PEER_RELEASE
  ["plan-orchestrator/#{oldest}", 'plan-orchestrator/0.100.0', 'nginx/0.1.0'].each do |name|
    it "sends inputs to #{name}, and checks it once" do
      answer_as(name)
      2.times { operator.order('c1', 'starts', true) }
      expect(methods).to eq(%w[GET POST POST])
    end
  end
end
