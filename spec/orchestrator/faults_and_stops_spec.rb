# frozen_string_literal: true

require 'open3'
require 'tempfile'
require 'yaml'
require_relative '../support/recorded_reports'

# Each fault, as a real watcher has reported it, meets each kind of stop in the real plans of cluster and member.
RSpec.describe 'A member with a fault' do
  root = File.expand_path('../..', __dir__)
  base = YAML.safe_load(File.read("#{root}/spec/plans/duties.test.yaml"), aliases: true)
  healthy = base.dig('resources', 'Galera_observe', 'data')
  all = base['members'].keys
  stops = { 'restart' => [{ restart_requests: { task: 'restart', member: 'db1' } }, 'member'],
            'reboot' => [{ restart_requests: { task: 'reboot', member: 'db1' } }, 'reboot'],
            'rebuild' => [{ rebuild_requests: { member: 'db1' } }, 'member'],
            'maintenance' => [{ maintenance_requests: { member: 'db1', reason: 'disks' } }, 'stop'],
            'stop' => [{ stop_requests: true }, 'stop'] }

  define_method(:observation) do |code|
    report = RecordedReports.read('10.11', code).first
    fields = report[:seen].slice(:cluster_status, :local_state).merge(report[:details].slice(:duties, :codes))
    fields[:sql] = 'refused' if report[:seen][:sql] == 'silent'
    { Galera_observe: { data: healthy.merge(fields.transform_keys(&:to_s)) } }
  end

  define_method(:steps) do |request, resource, faults|
    cured = { Galera_member: 'changed', Galera_observe: { data: healthy.merge('invocation' => 'start-2') } }
    [{ run: all, event: 'install_complete' }, { run: faults.keys, resources: faults },
     { expect: { 'galera::host[db1]' => '$resources_to_sync.empty' } }, { send: request, run: all },
     *([requests('(member|reboot)'), { run: all, resources: { db1: cured } }] if resource == 'reboot'),
     requests(resource)]
  end

  def requests(resource)
    { expect: { 'galera::host[db1]' => %("${resources_to_sync}" =~ /Galera_#{resource}/) } }
  end

  define_method(:expect_to_pass) do |tests|
    resources = base['resources'].merge('Galera_drain' => { data: { drained: true } })
    text = JSON.generate(base.merge('files' => ["#{root}/plans/cluster.plan"], 'resources' => resources,
                                    'tests' => tests))
    Tempfile.create(['stops', '.test.yaml']) do |file|
      File.write(file, text)
      output, status = Open3.capture2e("#{ENV.fetch('PLAN_PROGRAMS', "#{root}/build/release/bin")}/planctl", 'test',
                                       file.path)
      expect(status).to be_success, output.lines.grep_v(/^    /).join
    end
  end

  stops.each do |kind, (request, resource)|
    it "carries out its #{kind}" do
      expect_to_pass(RecordedReports::TABLE.keys.to_h do |code|
                       [code, steps(request, resource, { db1: observation(code) })]
                     end)
    end
  end

  it 'carries out its restart beside another member that has the same fault' do
    expect_to_pass(%w[replication_off member_desynced].to_h do |code|
      [code, steps(*stops['restart'], { db1: observation(code), db2: observation(code) })]
    end)
  end
end
