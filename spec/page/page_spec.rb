# frozen_string_literal: true

require_relative '../../lib/puppet_x/galera/cli/history_entry'
require_relative '../support/browser'
require_relative '../support/clusters'
require_relative '../support/daemon'
require_relative '../support/fake_orchestrator'

# The orchestrator's page in a real browser: served by the real daemon, with clusters that a fake tells of.
RSpec.describe 'the page of the orchestrator' do
  plan = <<~PLAN
    plan desk::counter {
      queue Integer numbers { entries => *[1, 2] }
      input String words
      Integer $last = 0

      action count {
        $number <- numbers where $number > 5
        $last = $number
      }

      action repeat {
        $word <- words
        $word -> words
      }
    }
  PLAN

  before :all do
    @daemon = Daemon.new(title: 'desk', plan: 'desk::counter', files: { 'desk/plans/counter.plan' => plan }).start
    @fake = FakeOrchestrator.new(@daemon)
    @browser = Browser.new
  end

  after :all do
    @browser&.quit
    @fake&.stop
    @daemon&.stop
  end

  attr_reader :browser, :fake

  before do
    browser.look
    browser.complaints
  end

  # As if somebody came to the page now.
  def visit(*clusters, events: [], at: '')
    fake.show(clusters, events)
    browser.driver.get('about:blank')
    browser.driver.get(fake.address + at)
    browser.await('an answer') { browser.text('#connection') == 'up to date' }
  end

  # The elements that Tab reaches, in this order, by what a screen reader calls them.
  def tab_stops
    stops = []
    loop do
      browser.driver.action.send_keys(:tab).perform
      stop = browser.run('const e = document.activeElement; return e === document.body ? null : ' \
                         'e.getAttribute("aria-label") ?? e.innerText')
      return stops if stop.nil? || stops.include?(stop)

      stops << stop
    end
  end

  it 'shows a healthy cluster without anything to do' do
    visit Clusters.healthy
    expect(browser.text).to include('cluster_1', '✓', 'healthy', '3 members', 'db2.example.com', 'Primary/Synced')
    expect(browser.text).not_to match(/What is wrong|What to do|Backups|Operator decisions/)
    expect(browser.driver.title).to eq 'cluster_1'
    expect(browser.complaints).to be_empty
  end

  it 'follows a cluster that loses a member, stops, and starts again' do
    visit Clusters.healthy
    fake.show([Clusters.one_failed], Clusters.events([190, 'db3.example.com', 'its database server has failed']))
    browser.see 'its database server has failed'
    expect(browser.text('#wrong')).to include 'db3.example.com has a database server that failed for 3 min'
    waiting = browser.text('#waiting')
    expect(waiting).to match(/enable\s+Copy\s+on db3.*run\s+puppet agent -t\s+Copy\s+on db3.*: its data/m)
    expect(browser.text('#members tr:last-child')).to include('failed', 'disabled', 'a run is due')
    expect(browser.driver.title).to eq 'degraded: cluster_1'
    fake.show([Clusters.stopped])
    browser.see 'no member that reports is Primary'
    expect(browser.text('#cluster-health')).to include 'down'
    expect(browser.text('#waiting')).to include 'At risk: a member that has not reported may have newer data'
    fake.show([Clusters.healthy(revision: 4)])
    browser.await('health') { browser.text('#cluster-health').include?('healthy') }
    expect(browser.text).not_to match(/What is wrong|What to do/)
    expect(browser.complaints).to be_empty
  end

  it 'shows next steps, notices, lag and old positions' do
    behind = Clusters.member(2, replication: { recv_queue: 900, send_queue: 1, lag_seconds: 75, paused_percent: 40 })
    members = [behind, Clusters.member(3, old_position: true, replication: nil)]
    problem = { member: 'db2', health: 'degraded', text: 'is desynced', detail: '75 s behind', next: "run 'kill it'" }
    notice = { member: 'db1', text: 'runs with sync_binlog = 0', next: 'set it to 1' }
    visit Clusters.healthy(members: members, problems: [problem], notices: [notice])
    expect(browser.text('#wrong')).to match(/db2 is desynced; 75 s behind\s+Next: run\s+kill it\s+Copy/)
    expect(browser.text('#noticed')).to match(/db1 runs with sync_binlog = 0\s+Next: set it to 1/)
    expect(browser.text('#members tr:first-child')).to include('lag 75 s, paused 40%', 'queued: 900 in, 1 out')
    expect(browser.text('#members tr:last-child')).to include('48201 (old)')
    expect(browser.complaints).to be_empty
  end

  it 'shows backups, and follows one that runs' do
    first = Clusters.backup('<b>new', count: 0, oldest: nil, newest: nil, verified: nil, restorable: nil)
    visit Clusters.healthy(backups: [Clusters.backup, first])
    expect(browser.text('#backups tr:first-child'))
      .to match(/nightly\s+7 kept\s+11 h ago\s+20260131T020000Z, 1.2.GB.*from 6 days ago to \d+ s ago.*\sno\z/m)
    expect(browser.text('#backups tr:last-child')).to match(/<b>new\s+0 kept\s+none\s+none\s+nothing/)
    running = [{ member: 'db3', since_ms: Clusters.ago(130), progress: 'copied 0.4 of 2.0 GB' }]
    fake.show([Clusters.healthy(revision: 2, backups: [Clusters.backup(running: running, archive: { has_gap: true })])])
    browser.see 'copied 0.4 of 2.0 GB'
    expect(browser.text('#backups')).to include('db3 for 2 min', 'then a gap')
    expect(browser.complaints).to be_empty
  end

  it 'shows replicas with their lag' do
    visit Clusters.healthy(replicas: [{ name: '<b>db4', state: 'following', lag_seconds: 7, ready: true },
                                      { name: 'db5', state: 'silent', lag_seconds: nil, ready: false }])
    expect(browser.text('#replicas')).to match(/<b>db4\s+following\s+7.s\s+yes\s+db5\s+silent\s+unknown\s+no/)
    expect(browser.complaints).to be_empty
  end

  it 'shows rehearsed restores apart from what is archived' do
    running = [{ member: 'db3', since_ms: Clusters.ago(130), progress: 'replaying' }]
    failed = Clusters.backup[:rehearsal].merge(last: { time_ms: Clusters.ago(300), problem: 'x' }, running: running)
    visit Clusters.healthy(backups: [Clusters.backup(rehearsal: failed, archive: { has_gap: false, lost_files: 2 }),
                                     Clusters.backup('new', rehearsal: { every_seconds: 60, running: [] }),
                                     Clusters.backup('plain', rehearsal: nil)])
    expect(browser.text('#backups tr:first-child'))
      .to include('lost files: 2', 'failed 5 min ago', 'passed 10 h ago, restored in 4 min',
                  'from 35 h ago to 11 h ago', 'rehearsal on db3 for 2 min')
    expect(browser.text('#backups')).to match(/new\s.*not yet.*plain\s.*off/m)
    expect(browser.complaints).to be_empty
  end

  it 'shows a maintenance as planned work, and a fault beside it as a fault' do
    maintenance = Clusters.in_maintenance
    visit maintenance
    expect(browser.text('#planned')).to match(/db3.example.com is in maintenance, by root: new disks; the others'/)
    expect(browser.driver.find_element(css: '#planned [data-copy]').attribute('data-copy')).to end_with(' off')
    expect(browser.text('#cluster-sum')).to eq '2 of 3 members healthy, 1 in maintenance'
    expect(browser.text('#members tr:last-child')).to include('maintenance', 'last seen 10 min ago')
    expect(browser.text).not_to match(/What is wrong|What to do|✕/)
    fault = { member: 'db2.example.com', health: 'unknown', text: 'is silent', since_ms: nil }
    fake.show([maintenance.merge(revision: 9, health: 'unknown', problems: [*maintenance[:problems], fault])])
    browser.see 'db2.example.com is silent', '#wrong'
    expect([browser.text('#wrong'), browser.text('#planned')]).to match([satisfy { |text| text !~ /db3/ }, /db3/])
    expect(browser.complaints).to be_empty
  end

  it 'shows a planned stop, and which members a rolling reboot has left' do
    visit Clusters.stopped_on_purpose
    expect(browser.text('#planned')).to match(/stopped by root\s+Next: run\s+puppet galera start cluster_1/)
    expect(browser.text).not_to match(/What is wrong|✕|0 of 3/)
    fake.show([Clusters.healthy(revision: 9, members: [Clusters.member(1), Clusters.member(2, planned: 'reboot')])])
    browser.see 'planned: reboot', '#members tr:last-child'
    expect(browser.text('#members tr:first-child')).not_to include 'planned'
    expect(browser.text).not_to include 'Planned work'
  end

  it 'does not let planned work hide a fault of another cluster' do
    visit Clusters.in_maintenance('a'), Clusters.stopped_on_purpose('b'), Clusters.one_failed('c'),
          Clusters.healthy('d')
    expect(browser.driver.find_elements(css: '#clusters h2').map(&:text)).to eq %w[c b a d]
    expect(browser.text('#sum')).to eq '4 clusters, 1 not healthy, 1 stopped, 1 with a member in maintenance'
    expect(browser.text('#clusters [data-key=a] [aria-label="Planned work"]')).to include 'new disks'
    expect(browser.driver.title).to eq 'degraded: Clusters'
  end

  it 'lists several clusters with the worst first, and leads to each' do
    visit Clusters.healthy('a'), Clusters.one_failed('b'), Clusters.stopped('c/d ?#'), Clusters.healthy('e'),
          Clusters.healthy('f', health: 'blocked')
    expect(browser.driver.find_elements(css: '#clusters h2').map(&:text)).to eq ['c/d ?#', 'f', 'b', 'a', 'e']
    browser.driver.find_element(link_text: 'c/d ?#').click
    browser.see 'c/d ?#', 'h1#cluster-title'
    expect(browser.run('return document.activeElement.id')).to eq 'cluster-title'
    browser.driver.find_element(link_text: 'Clusters').click
    browser.see 'Clusters', '#overview h1'
    visit Clusters.healthy('a'), at: '#gone'
    expect(browser.text).to include 'There is no cluster gone here'
  end

  it 'leaves text as text, whoever wrote it' do
    nasty = %(<img src=x onerror="document.title='hit'"></bdi><script>document.title='hit'</script>&lt;\u202Eabc{{7*7}})
    member = Clusters.member(1, certname: nasty, resource: nasty, plan: nasty, state: nasty, health: nasty,
                                agent: nasty, position: "#{nasty}:7", run: nasty, planned: "#{nasty}!")
    visit Clusters.healthy(nasty, state: nasty, health: nasty, members: [member, member.merge(resource: "#{nasty}2")],
                                  problems: [%i[member health text detail next].to_h { |key| [key, nasty] }] * 2,
                                  notices: [{ member: nasty, text: nasty, next: nasty }],
                                  waits: [{ for: nasty, risk: nasty, next: "#{nasty} 'run #{nasty}'", since_ms: nil }],
                                  decisions: [{ decision: nasty, member: nasty, by: nasty }]),
          events: Clusters.events([1, nasty, nasty])
    browser.await('the timeline') { browser.text('#events').include?(nasty) }
    %w[#cluster-title #cluster-health #problems #notices #waits #members #decisions].each do |part|
      expect(browser.text(part)).to include(nasty), part
    end
    expect(browser.run('return document.querySelectorAll("main img, main script").length')).to eq 0
    expect(browser.run('return document.title')).not_to eq 'hit'
    expect(browser.complaints).to be_empty
  end

  it 'may load nothing from elsewhere and run nothing inline' do
    policy = @daemon.call('GET', '/', @daemon.own)['Content-Security-Policy']
    expect(policy).to start_with("default-src 'none'; script-src 'self'; style-src 'self';")
    expect(policy).not_to match(/unsafe|\*|https?:|data:/)
    visit Clusters.healthy
    browser.run('const script = document.createElement("script"); script.textContent = "document.title = 1"; ' \
                'document.body.append(script)')
    expect(browser.complaints.join).to match(/Content Security Policy/)
    expect(browser.driver.title).to eq 'cluster_1'
  end

  it 'is used with the keyboard from top to bottom, and copies commands' do
    visit Clusters.stopped, Clusters.healthy('other'), at: '#cluster_1'
    exclude = 'puppet galera exclude cluster_1 MEMBER'
    expect(tab_stops).to eq ['Clusters', 'Copy: puppet agent -t', "Copy: #{exclude}",
                             'Current state of the plan galera::cluster']
    browser.driver.execute_cdp('Browser.grantPermissions', permissions: %w[clipboardReadWrite clipboardSanitizedWrite])
    browser.driver.find_element(css: %([data-copy="#{exclude}"])).send_keys(:enter)
    browser.see 'Copied', '#waits'
    copied = browser.driver.execute_async_script('navigator.clipboard.readText().then(arguments[0])')
    expect(copied).to eq exclude
  end

  it 'offers no command to copy that is none, or would do more than one sees' do
    hidden = "'puppet agent -t\nreboot', 'puppet \u202Etnega', 'cluster_size', 'ensure => absent' or 'puppet agent -t'"
    visit Clusters.healthy(waits: [{ for: 'x', risk: nil, next: hidden, since_ms: nil }])
    offered = browser.driver.find_elements(css: '[data-copy]').map { |one| one.attribute('data-copy') }
    expect(offered).to eq ['puppet agent -t']
  end

  it 'leaves the focus and the selection where they are when something changes' do
    visit Clusters.one_failed
    browser.run('window.held = document.querySelector("[data-copy=\'puppet agent -t\']"); held.focus(); ' \
                'getSelection().selectAllChildren(document.querySelector("#members tr:last-child th"))')
    more = { for: 'something else', risk: nil, next: "run 'puppet agent -t' on db2.example.com", since_ms: nil }
    one, two, three = Clusters.one_failed[:members]
    turn = two.merge(run: 'it is its turn')
    fake.show([Clusters.one_failed(revision: 9, waits: [more], members: [turn, three, one])])
    browser.see 'something else'
    expect(browser.run('return document.activeElement === held')).to be true
    expect(browser.driver.find_elements(css: '#waits li').map(&:text)).to match [/its turn/, /failed/, /something else/]
    expect(browser.run('return getSelection().toString().trim()')).to eq 'db3.example.com'
    fake.show([Clusters.healthy(revision: 10, waits: [more])])
    browser.await('the end of it') { !browser.text.include?('agent --enable') }
    expect(browser.run('return document.activeElement.id')).to eq 'waiting-title'
  end

  it 'shows where the tokens of the plan are, action by action' do
    visit Clusters.healthy('desk', plan: 'desk::counter')
    browser.driver.find_element(css: '#net summary').send_keys(:enter)
    browser.see 'Show all 2 actions'
    expect(browser.text('#actions').split("\n")).to eq ['takes numbers 2 tokens', 'count', 'where $number > 5',
                                                        'sets $last']
    browser.driver.find_element(id: 'all-actions').click
    expect(browser.text('#actions').split("\n")).to end_with('takes words', 'repeat', 'sends words')
    expect(browser.complaints).to be_empty
  end

  it 'says aloud only that the health of a cluster changed' do
    visit Clusters.one_failed
    browser.run('window.said = []; new MutationObserver(() => said.push(document.querySelector("#news").textContent))' \
                '.observe(document.querySelector("#news"), { childList: true, subtree: true, characterData: true })')
    fake.show([Clusters.one_failed(revision: 7, state: 'other')])
    browser.see ', other', '#cluster-sum'
    fake.show([Clusters.healthy(revision: 8)])
    browser.await('health') { browser.text('#cluster-health').include?('healthy') }
    expect(browser.run('return said')).to eq ['cluster_1 is healthy now']
  end

  it 'says since when the orchestrator does not answer, and goes on when it does' do
    visit Clusters.healthy
    fake.stop
    browser.see 'No answer from the orchestrator since', '#loss'
    expect(browser.driver.title).to eq 'No connection: cluster_1'
    expect(browser.text).to include 'db1.example.com'
    fake.start
    fake.show([Clusters.one_failed])
    browser.see 'has a database server that failed'
    expect(browser.driver.find_element(id: 'loss')).not_to be_displayed
  end

  it 'is loaded anew from an upgraded orchestrator' do
    visit Clusters.healthy
    browser.run('window.old = true')
    fake.version = '9.9.9'
    browser.await('a new page') { !browser.run('return window.old') }
    browser.await('an answer') { browser.text('#connection') == 'up to date' }
  end

  it 'says why the orchestrator refuses' do
    visit Clusters.healthy
    fake.refuse(403, "no rule allows 'db1' to read this")
    browser.see "no rule allows 'db1' to read this. Ask an operator.", '#loss'
  end

  # Of each text against what is behind it, as WCAG 2 defines it.
  contrasts = <<~SCRIPT
    const parts = (colour) => colour.match(/[\\d.]+/g).map(Number);
    const light = (colour) => {
      const [r, g, b] = parts(colour).map((c) => c / 255).map((c) => c <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
      return 0.2126 * r + 0.7152 * g + 0.0722 * b;
    };
    const behind = (one) => parts(getComputedStyle(one).backgroundColor)[3] === 0 && one.parentElement
      ? behind(one.parentElement) : getComputedStyle(one).backgroundColor;
    const poor = [];
    for (const one of document.querySelectorAll('body *')) {
      if (!one.checkVisibility() || ![...one.childNodes].some((n) => n.nodeType === 3 && n.data.trim())) continue;
      const [a, b] = [light(getComputedStyle(one).color), light(behind(one))].sort((x, y) => y - x);
      if ((a + 0.05) / (b + 0.05) < 4.5) poor.push(one.outerHTML);
    }
    return poor;
  SCRIPT

  %w[light dark].product([1280, 400]).each do |scheme, width|
    it "can be read on a #{scheme} screen of #{width} pixels" do
      browser.look(width: width, scheme: scheme)
      long = Clusters.member(4, certname: "#{'a' * 63}.#{'b' * 63}.example.com", health: 'unknown', state: nil)
      stopped = Clusters.stopped
      away = Clusters.in_maintenance[:members].last.merge(certname: 'db5.example.com')
      visit stopped.merge(members: [*stopped[:members], long, away]),
            events: Clusters.events([5, long[:certname], 'x' * 200])
      browser.see 'x' * 200
      expect(browser.run(contrasts)).to be_empty
      expect(browser.run('return document.documentElement.scrollWidth')).to be <= width
    end
  end

  it "words the timeline as 'puppet galera history' does" do
    entry = PuppetX::Galera::Cli::HistoryEntry
    cases = YAML.safe_load(File.read(File.expand_path('../fixtures/timeline.yaml', __dir__))) +
            entry::COMMANDS.map { |input, command| ["ann sent #{input}: x", 'ann', "#{command}: x"] } +
            entry::STATES.map { |state, text| ["The state of the cluster is '#{state}'", nil, text] }
    events = JSON.parse(JSON.generate(Clusters.events(*cases.map { |stored, _| [1, nil, stored] })))
    visit Clusters.healthy('words'), events: events.map { |one| PuppetX::Galera::Cli::StoredEvent.complete(one) }
    browser.await('the timeline') { browser.text('#events').include?('rows are lost') }
    browser.run('document.getElementById("more").click()')
    expect(browser.text('#events')).to include(*cases.map { |_, by, text| [by, text].compact.join(' ran ') })
  end
end
