# frozen_string_literal: true

require_relative '../machines/door'

# What somebody sees who has the orchestrator's page open in a browser all the time.

module Lab
  # The page and its reader.
  class Scenario
    PAGE_PORT = 8147
    # Until the agents have formed the cluster, or started it again.
    PAGE_SECONDS = 240

    private

    def with_page
      require_relative '../../../../spec/support/browser' # only this scenario needs Selenium
      door = Door.new(server.machine, PAGE_PORT)
      browser = Browser.new
      browser.look
      browser.driver.get("#{door.address}##{Settings::CLUSTER}")
      browser.run('window.opened = true')
      yield browser
      expect browser.run('return window.opened === true'), 'the page was loaded again'
      complaints = browser.complaints
      expect complaints.empty?, "the browser complains: #{complaints.join('; ')}"
    ensure
      browser&.quit
      door&.close
    end

    def expect_shown(browser, health, *texts)
      browser.await("a cluster that is #{health}", PAGE_SECONDS) { browser.text('#cluster-health').include?(health) }
      texts.each { |text| browser.see(text) }
      note "the page shows a cluster that is #{health}"
    end
  end
end

Lab::Scenario.define 'page', 'the page while a cluster forms, loses a member, stops, and is started by an operator' do
  fresh_cluster
  with_page do |browser|
    expect_ok run_together
    expect_shown(browser, 'healthy', '3 members', *cluster.members.map(&:certname))

    cut(member(3))
    expect_shown(browser, 'degraded', "#{member(3).certname} is silent")
    boot(member(3))
    expect_shown(browser, 'healthy')

    wait_for_watchers_runs_to_end
    cluster.members.each { |machine| stop_database(machine) }
    expect_shown(browser, 'down', "puppet galera start #{Lab::Settings::CLUSTER}")
    server.machine.run('puppet', 'galera', 'start', Lab::Settings::CLUSTER)
    expect_shown(browser, 'healthy')
    expect_whole(restarts: 1..1)
  end
end
