# frozen_string_literal: true

require 'socket'
require_relative '../support/browser'
require_relative '../support/staged_cluster'

RSpec.describe 'the page of a cluster that waits for a missing member' do
  let(:address) { TCPServer.open('127.0.0.1', 0) { |free| "127.0.0.1:#{free.addr[1]}" } }
  let(:daemon) { ReusableDaemon.new(status: address) }
  let!(:browser) { Browser.new.tap(&:look) }

  after do
    browser.quit
    daemon.stop
  end

  it 'shows one cause with one command, and the consequences below it' do
    StagedCluster.new(daemon).lose_third_member
    browser.driver.get("http://#{address}/")
    browser.see 'member_awaited', '#problems'
    expect(browser.driver.find_elements(css: '#problems > li, #waits > li').size).to eq(1)
    expect(browser.driver.find_elements(css: '#cluster .command code').map(&:text))
      .to eq(['puppet galera exclude cluster_1 db3.example.com'])
    expect(browser.text('#problems .consequences')).to include('cluster_down', 'member_silent', 'the cluster waits for')
  end
end
