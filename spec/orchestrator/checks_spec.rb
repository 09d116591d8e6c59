# frozen_string_literal: true

require_relative '../support/check_cases'
require_relative '../../lib/puppet_x/galera/cli/local_status'

# Reports of fake members go through the real daemon, and its metrics through promtool with the shipped rules.
RSpec.describe 'the table of checks' do
  read = ->(path) { File.read(File.join(StagedCluster::ROOT, path)) }
  manual = read['docs/checks.md'].split(/^## Other services$/).first # see rolling_group_spec.rb
  sections = manual.scan(/^### (\w+)\n\n\*\*(\w+)\*\*(?: \(`(\w+)`\))?/)
  acceptable, required = %w[acceptable required].map { |kind| read["types/#{kind}_check.pp"].scan(/'(\w+)',/).flatten }
  db3 = FakeMembers::NAMES.last
  # A second code in the same real report
  companions = { 'member_behind' => 'writes_stalled', 'no_writer' => 'client_port_unreachable',
                 'client_port_unreachable' => 'no_writer', 'large_transaction' => 'writes_stalled' }

  before(:all) { @daemon = ReusableDaemon.new }
  after(:all) { @daemon.stop }

  it 'has the same codes and severities in the plan, the types, the manual and the status on a member' do
    cluster = StagedCluster.new(@daemon).tap(&:see_backup)
    table = cluster.members.overview['checks']
    expect(sections.map { |code, severity| [code, severity.downcase] }).to match_array(table.to_a)
    expect(acceptable + required).to match_array(table.keys)
    expect(table).to include(PuppetX::Galera::LocalStatus::SEVERITIES)
    expect(cluster.entries + cluster.alerts).to eq([])
  end

  sections.select { |_, severity| %w[Critical Warning].include?(severity) }.each do |code, severity, alert|
    generic = alert.nil? # the manual names an alert only if it is not that of the severity
    alert ||= "GaleraCheck#{severity}"

    it "fires #{alert} for #{code}" do
      cluster = CheckCases.stage(@daemon, code)
      expect(cluster.entries).to include(include('code' => code, 'severity' => severity.downcase))
      of_members = cluster.entries.select { |one| one['member'] }.map { |one| one['code'] }
      expect(of_members - RecordedReports::TABLE.keys - CheckCases::WITHOUT_LIMITS).to eq([])
      alerts = cluster.alerts
      expect(alerts).to include(include('alertname' => alert, 'severity' => severity.downcase))
      expect(alerts.any? { |labels| labels['code'] == code }).to eq(generic)
      others = alerts.reject { |labels| labels['code'] && labels['code'] == companions[code] }
      expect(others).to all(include('severity' => 'warning')) if severity == 'Warning'
    end

    next unless acceptable.include?(code) && (!generic || %w[member_desynced no_watcher no_writer].include?(code))

    it "fires nothing if the site has accepted #{code}" do
      codes = [code, *companions[code]]
      cluster = CheckCases.stage(@daemon, code, accepted_checks: codes.map { |one| { code: one } })
      expect(cluster.members.overview).to include('health' => 'healthy', 'accepted' => include(include('code' => code)))
      expect(cluster.alerts).to eq([])
    end
  end

  it 'accepts a code for one member, and still shows its next problem' do
    cluster = StagedCluster.new(@daemon, accepted_checks: [{ code: 'queries_rejected', member: db3 }])
    cluster.see([2, 3], rejects_queries: true, writes_stalled: true)
    expect(cluster.entries.map { |one| one['code'] }).to eq(%w[queries_rejected writes_stalled writes_stalled])
  end

  it 'accepts a code for one table, but not for those that a member had no room to name' do
    cluster = StagedCluster.new(@daemon, accepted_checks: [{ code: 'comparison_failed', table: 'a.log' }])
    shown = [[%w[log], 1], [%w[log Log], 2], [%w[log], 2]].map do |names, count|
      tables = names.map { |name| { key: name.unpack1('H*'), table: "`a`.`#{name}`", text: name } }
      cluster.see(3, work: { findings: { tables: tables, count: count } })
      cluster.entries.map { |one| one['text'] }
    end
    expect(shown).to eq([[], ['failed a comparison: Log'], ['failed a comparison: log']])
  end

  it 'follows a chain of consequences to its cause' do
    cluster = StagedCluster.new(@daemon)
    cluster.see(StagedCluster::ALL, read_only: true, writer: 'ineligible', writer_checked: true,
                                    details: { proxies: { a: { state: 'no_writer' } } })
    expect(cluster.entries.to_h { |one| one.values_at('code', 'cause') })
      .to eq('all_read_only' => nil, 'no_writer' => 'all_read_only', 'proxy_without_writer' => 'all_read_only')
  end
end
