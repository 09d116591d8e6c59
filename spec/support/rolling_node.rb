# frozen_string_literal: true

require_relative 'plan_helper'
require 'puppet_x/galera/rolling/health'
require 'puppet_x/galera/rolling/packages'
require 'puppet_x/galera/rolling/service'
require 'puppet_x/plan/agent/run_id'

# Real catalogs, transactions and loops. The plan is a FakeSession that requests the given steps. The service
# is a fake, too: shell commands that keep its state in files. Each restart appends the settings to the file 'restarts'.
RSpec.shared_context 'with a node of a rolling group' do
  include_context 'with a plan run'

  let(:service) do
    { title: 'web', name: 'httpd', ensure: :running, provider: :base, subscribe: "File[#{path('conf')}]",
      status: "test -e #{path('up')}", start: "touch #{path('up')}",
      restart: "cat #{path('conf')} >> #{path('restarts')}" }
  end
  let(:rolling) { { title: 'web', health_command: "cat #{path('healthy')}", health_timeout: 1 } }
  # More resources of the catalog, as types and attributes. This one fails while the file 'broken' exists, so that
  # Puppet skips the service.
  let(:others) do
    [[:exec, { command: '/bin/false', onlyif: "/usr/bin/test -e #{path('broken')}", before: 'Service[web]' }]]
  end
  # What the fake systemd shows
  let(:unit) { { 'Id' => 'httpd.service', 'InvocationID' => 'a' * 32 } }

  before do
    FileUtils.touch([path('up'), path('healthy'), path('restarts')])
    File.write(path('conf'), '1')
    stub_const('PuppetX::Galera::Rolling::Health::INTERVAL', 0.01)
    stub_const('PuppetX::Galera::Rolling::Packages::POLICY', path('policy-rc.d'))
    stub_const('PuppetX::Galera::Rolling::Packages::HOOKS', path('restart.d'))
  end

  def restarts
    File.read(path('restarts'))
  end

  def record_file
    File.join(Puppet[:statedir], 'galera/rolling/httpd.json')
  end

  def fake_systemd
    allow_any_instance_of(PuppetX::Galera::Rolling::Service).to receive(:property) { |_, name| unit[name] }
    allow_any_instance_of(PuppetX::Galera::Rolling::Service).to receive(:invocation) { unit['InvocationID'] }
    allow_any_instance_of(PuppetX::Galera::Rolling::Service).to receive(:load_unit) { unit.delete('NeedDaemonReload') }
  end

  def start_by_hand
    unit['InvocationID'] = SecureRandom.hex(16)
  end

  # One agent run, with these steps after the catalog. Returns the data of the last step.
  def run(release, *steps, run: nil, force: nil, **attributes)
    declared = rolling.merge(attributes)
    apply_plans(release, { declared[:title] => steps }, declared, run: run, force: force)
    FakeSession.opened.last.told(:synced).last&.dig(2, 0, 'data')
  end

  # +steps+: by the title of the service. A step may also be a resource, as the session describes it.
  def apply_plans(release, steps, declared = rolling, run: nil, force: nil)
    catalog = Puppet::Resource::Catalog.new.tap { |one| one.host_config = false }
    resources = [[:file, { path: path('conf'), content: release.to_s }], [:service, service], *others,
                 [:galera_rolling_service, declared], *steps.keys.map { |title| process_of(title) }]
    catalog.add_resource(*resources.map { |type, attributes| Puppet::Type.type(type).new(attributes) })
    script(steps, 'run' => run || PuppetX::Plan::RunId.of(catalog), 'force' => force)
    @report = Puppet::Transaction::Report.new.tap { |report| catalog.apply(report: report) }
  end

  def process_of(title)
    [:plan_process, { title: title, plan: 'galera::rolling::service', bundle: { 'files' => [] },
                      parameters: { 'service' => title }, orchestrator: 'https://puppet.example.com:8146' }]
  end

  def script(steps, parameters)
    left = steps.transform_values(&:dup)
    answer = lambda do |session, _seconds|
      title = session.config['parameters']['service']
      step = left[title].shift or next { 'kind' => 'settled' }
      own = parameters.merge('service' => title, 'step' => step.to_s)
      batch(1, step.is_a?(Hash) ? step : resource('Galera_rolling_step', "#{step} #{title}", own))
    end
    FakeSession.prepare(script: Array.new(10, answer))
  end

  def failures
    @report.resource_statuses.values.flat_map(&:events).select { |event| event.status == 'failure' }.map(&:message)
  end
end
