# frozen_string_literal: true

require 'open3'
require 'puppet'
require 'tempfile'
require_relative '../../lib/puppet_x/galera/replica/status'

RSpec.describe "a replica's problems" do
  docs = File.expand_path('../../docs', __dir__)
  severities = PuppetX::Galera::Replica::Status::SEVERITIES

  it 'are in the manual, with their severities' do
    expect(File.read("#{docs}/second-site.md").scan(/^\| `(\w+)` \| (\w+) \|/).to_h).to eq(severities)
  end

  it 'each fire an alert, and so does a replica that no longer answers' do
    series = severities.to_h { |code, kind| [%(galera_replica_problem{code="#{code}",severity="#{kind}"}), '0x9 1x9'] }
    series.update('galera_replica_state' => '1x9', 'up' => '1x9 0x9')
    checks = { '9m' => 0, '19m' => severities.size + 1 }.map do |time, count|
      { expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', eval_time: time,
        exp_samples: [{ labels: '{}', value: count }] }
    end
    input = series.map { |name, values| { series: name, values: values } }
    Tempfile.create do |file|
      File.write(file, JSON.generate({ rule_files: ["#{docs}/../files/monitoring/replica-alerts.yaml"],
                                       tests: [{ interval: '1m', input_series: input, promql_expr_test: checks }] }))
      output, status = Open3.capture2e('promtool', 'test', 'rules', file.path)
      expect(status).to be_success, output
    end
  end
end
