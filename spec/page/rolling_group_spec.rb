# frozen_string_literal: true

require 'puppet'
require 'socket'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../support/browser'
require_relative '../support/scripted_node'

RSpec.describe 'the page of a rolling group' do
  let(:address) { TCPServer.open('127.0.0.1', 0) { |free| "127.0.0.1:#{free.addr[1]}" } }
  let!(:daemon) { ReusableDaemon.new(status: address).serve(ScriptedNode.bundle) }
  let!(:browser) { Browser.new.tap(&:look) }

  after do
    browser.quit
    daemon.stop
  end

  it 'shows who has the turn and who waits, and nothing of a database' do
    %w[n1.test n2.test].map { |name| ScriptedNode.new(daemon, name).tap(&:join).tap(&:check) }.each(&:ask)
    browser.driver.get("http://#{address}/")
    browser.see 'n1.test has the turn to restart etcd', '#planned-work'
    browser.see 'n2.test waits to restart etcd: n1.test must be back first', '#notices'
    browser.see '1 of 2 nodes healthy, 1 waiting for a turn', '#cluster-sum'
    expect(browser.text('#members-section')).not_to match(/position|replication/i)
  end
end
