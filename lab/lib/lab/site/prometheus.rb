# frozen_string_literal: true

require 'json'
require 'tmpdir'
require 'yaml'

module Lab
  # The host's Prometheus with the shipped rules, in the network of the Puppet Server's machine.
  class Prometheus
    ADDRESS = '127.0.0.1:9090'
    CONFIG = {
      'global' => { 'scrape_interval' => '5s', 'evaluation_interval' => '5s' },
      'rule_files' => [File.expand_path('../../../../files/monitoring/alerts.yaml', __dir__)],
      'scrape_configs' => [{ 'job_name' => 'orchestrator', 'static_configs' => [{ 'targets' => ['127.0.0.1:8147'] }] }]
    }.freeze

    # Yields when it has the orchestrator's metrics.
    def run(log)
      Dir.mktmpdir do |folder|
        File.write("#{folder}/config.yml", CONFIG.to_yaml)
        pid = spawn(*inside, 'prometheus', "--config.file=#{folder}/config.yml", "--storage.tsdb.path=#{folder}/data",
                    "--web.listen-address=#{ADDRESS}", %i[out err] => log)
        Shell.wait_until('Prometheus to start', seconds: 60) { Shell.try(*curl('/-/ready')).ok? }
        Shell.wait_until('the first metrics', seconds: 60) { query('plan_orchestrator_cluster_size').any? }
        yield self
      ensure
        Process.kill('TERM', pid) && Process.wait(pid) if pid
      end
    end

    # Each alert that has been in this state, with its code, and for about how many seconds in all
    def alerts(state)
      query("max by (alertname, code) (count_over_time(ALERTS{alertstate='#{state}'}[1d])) * 5")
        .to_h { |one| [one['metric'].values.join(' '), Integer(one['value'].last)] }
    end

    private

    def inside
      ['nsenter', "--net=#{Network.namespace_path(Settings::SERVER)}"]
    end

    def curl(path)
      [*inside, 'curl', '--fail', '--silent', '--show-error', '--noproxy', '*', "http://#{ADDRESS}#{path}"]
    end

    def query(expression)
      JSON.parse(Shell.run(*curl('/api/v1/query'), '--data-urlencode', "query=#{expression}")).dig('data', 'result')
    end
  end
end
