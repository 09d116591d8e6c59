# frozen_string_literal: true

require 'socket'
require_relative '../support/browser'
require_relative '../support/status_cases'

RSpec.describe 'the page of a cluster with several problems' do
  let(:address) { TCPServer.open('127.0.0.1', 0) { |free| "127.0.0.1:#{free.addr[1]}" } }
  let(:daemon) { ReusableDaemon.new(status: address) }
  let!(:browser) { Browser.new.tap(&:look) }

  after do
    browser.quit
    daemon.stop
  end

  it 'begins with the worst severity, and joins equal entries' do
    cluster = StagedCluster.new(daemon)
    StagedCluster::ALL.each { |number| cluster.member(number).announce(certificate: { renew_from: 1, expires: 2 }) }
    cluster.see(1, rejects_queries: true)
    browser.driver.get("http://#{address}/")
    browser.see 'critical', '#cluster-health'
    expect(browser.text('#problems > li')).to match(/db1\S+ db2\S+ db3\S+ each has a certificate .* expired/)
    expect(browser.driver.title).to eq('critical: cluster_1')
  end

  it 'begins with one step, and has one entry for a fault of all members' do
    StagedCluster.new(daemon).instance_exec(&StatusCases::CASES.fetch('slow storage on all').last)
    browser.driver.get("http://#{address}/")
    browser.see 'check the storage that the members share', '#step'
    expect(browser.driver.find_elements(css: '#problems > li, #waits > li, #cluster .next').size).to eq(1)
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
