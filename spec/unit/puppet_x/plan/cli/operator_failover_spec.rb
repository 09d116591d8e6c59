# frozen_string_literal: true

require 'puppet'
require 'stringio'
require 'tempfile'
require_relative '../../../../../lib/puppet_x/plan/cli/operator'

# The orchestrators are fakes. Each has a list of answers, of which the last one is repeated.
RSpec.describe PuppetX::Plan::Operator, 'with several orchestrators' do
  let(:operator) { described_class.at('https://a:1, https://b:1/') }
  let(:answers) { {} }
  let(:asked) { [] }

  before do
    stub_const('PuppetX::Plan::ActiveOrchestrator::PROBE_SECONDS', 0.2)
    allow_any_instance_of(PuppetX::Plan::ActiveOrchestrator).to receive(:sleep)
    allow(operator).to receive(:sleep)
    allow(operator).to receive(:request) { |request| answer(request) }
  end

  def answer(request)
    host = request.uri.host
    probe = request.path == '/status/v1/simple'
    asked << "#{request.method} #{host}" unless probe
    state, store = answers[host].one? ? answers[host].first : answers[host].shift
    raise described_class::NoAnswer, "#{host} refused" if state == :off

    Queue.new.pop if state == :frozen
    return response(200, JSON.generate('clusters' => [host]), store) if state == :active

    response(503, probe ? 'standby' : '{"error": {"code": "standby", "message": "a standby"}}', store)
  end

  def response(code, body, store)
    Net::HTTPResponse::CODE_TO_OBJ.fetch(code.to_s).new('1.1', code.to_s, '').tap do |made|
      made['Plan-Store'] = store if store
      allow(made).to receive(:body).and_return(body)
    end
  end

  active = [:active, 'ours; shared']
  standby = [:standby, 'ours; shared']

  {
    'the first one, whatever its store' => [[[:active]], [active], 'a'],
    'the second one when the first is off' => [[[:off]], [active], 'b'],
    'the second one when the first is frozen' => [[[:frozen]], [active], 'b'],
    'the second one when the first is a standby' => [[standby], [active], 'b'],
    'a standby once it has taken over' => [[[:off]], [standby, standby, active], 'b'],
    'the next one when the first fails during a request' => [[active, [:off]], [active], 'b']
  }.each do |what, (first, second, used)|
    it "reads from #{what}" do
      answers.update('a' => first.dup, 'b' => second.dup)
      expect(operator.overviews(nil, 1)).to eq([used])
    end
  end

  it 'uses no second one with a SQLite store' do
    answers.update('a' => [[:off]], 'b' => [[:active, 'theirs']])
    expect { operator.overviews(nil, 1) }
      .to raise_error(described_class::Failed, %r{a refused; https://b:1 does not share the store of https://a:1})
  end

  it 'uses no second one with another shared store' do
    answers.update('a' => [standby, active], 'b' => [[:active, 'theirs; shared']])
    expect(operator.overviews(nil, 1)).to eq(['a'])
  end

  it 'repeats an input that a standby refused' do
    answers.update('a' => [active, active, standby], 'b' => [active])
    operator.order('c', 'starts', true)
    expect(asked).to eq(['GET a', 'POST a', 'POST b'])
  end

  it 'does not repeat an input that got no answer' do
    answers.update('a' => [active, active, [:off]], 'b' => [active])
    expect { operator.order('c', 'starts', true) }.to raise_error(described_class::Failed)
    expect(asked).to eq(['GET a', 'POST a'])
  end

  it "uses the Puppet Server's address if only that one leads to this host's orchestrator" do
    listener = TCPServer.new('127.0.0.1', 0)
    own, server = %w[127.0.1.1 127.0.0.1].map { |address| "https://#{address}:#{listener.addr[1]}" }
    allow(PuppetX::Plan::ServerConnection).to receive(:orchestrators).and_return([server])
    Tempfile.create('urls') do |file|
      stub_const('PuppetX::Plan::Operator::URLS_FILE', file.path)
      File.write(file, "#{own}\n")
      expect(described_class.default_urls).to eq([server])
      listener.close
      expect(described_class.default_urls).to eq([own])
    end
  end

  it 'refuses what is no URL' do
    ['', 'puppet', 'https://a:1,b'].each do |urls|
      expect { described_class.at(urls) }.to raise_error(ArgumentError, /must look like https:/)
    end
  end
end
