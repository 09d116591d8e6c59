# frozen_string_literal: true

require 'json'
require_relative 'types'

module Surface
  # What only a running orchestrator shows: metrics, variables and operator inputs in the API, and the JSON of
  # `puppet galera`. Its cluster is the one that the specs form from a recording.
  class RunningCluster
    # The API shows all variables of a plan. These are promised, because `puppet galera` of 0.1.0 reads them.
    VARIABLES = %w[cluster_size decisions evidence members].freeze
    STATE = 'route GET /plan/v1/clusters/{title} response 200 application/json.state'
    # They are null in a healthy cluster, and the recorded one has a problem.
    NULLABLE = ['command puppet galera status json.clusters[].step'].freeze
    GAUGES = { recv_queue: 1, send_queue: 1, lag_seconds: 1, paused_percent: 1 }.freeze

    def initialize(tree, listing)
      @tree = tree
      @listing = listing
    end

    def collect
      ENV['PLAN_PROGRAMS'] = @tree.programs
      require_relative '../../../spec/support/backup_files'
      require_relative '../../../spec/support/formed_cluster'
      @cluster = FormedCluster.new(root: @tree.root)
      add_metrics
      add_checks
      add_variables
      add_operator_inputs
      %w[status members].each { |action| add_json("command puppet galera #{action} json", watched { face(action) }) }
    ensure
      @cluster&.stop
    end

    private

    # Some fields and metrics are there only while the members' watchers report.
    def watched(&block)
      report
      work = Thread.new(&block)
      work.report_on_exception = false
      report until work.join(2)
      work.value
    end

    def report
      return unless File.exist?(@tree.program('galera-watch'))

      @cluster.members.each_key do |name|
        @cluster.see(name, gauges: GAUGES, agent: 'disabled', work: BackupFiles.at(Time.now.to_i))
      end
    end

    def add_metrics
      @cluster.daemon.call('GET', '/no-such-route', @cluster.daemon.own) # refusals have labels only after the first
      text = watched { @cluster.get('/metrics') }
      text.scan(/^# TYPE (\w+) (\w+)$/) do |name, kind|
        @listing.add("metric #{name}")
        @listing.add("metric #{name} kind #{kind}")
        text.scan(/^#{name}(?:_bucket)?\{(.*)\}/).join(',').scan(/(\w+)="(?:[^"\\]|\\.)*"/) do |(label)|
          @listing.add("metric #{name} label #{label}")
        end
      end
    end

    def add_checks
      return unless File.exist?(@tree.path('types/check.pp'))

      overview = JSON.parse(@cluster.get("/plan/v1/clusters/#{FormedCluster::TITLE}/overview"))
      overview.fetch('checks').each_key { |code| @listing.add("check #{code}") }
    end

    def add_variables
      state = JSON.parse(@cluster.get("/plan/v1/clusters/#{FormedCluster::TITLE}")).fetch('state')
      state.fetch('processes').values.first.fetch('variables').slice(*VARIABLES).each do |name, value|
        @listing.add("#{STATE}.processes.*.variables.#{name}", Listing::OUTPUT, Types.of_value(value))
      end
    end

    # `planctl names` has only those that heirs can see.
    def add_operator_inputs
      JSON.parse(@cluster.get("/plan/v1/clusters/#{FormedCluster::TITLE}")).fetch('inputs').each do |input|
        @listing.add("operator input #{input.fetch('name')}", Listing::INPUT, input.fetch('type'))
      end
    end

    def face(action)
      daemon = @cluster.daemon
      settings = { hostcert: daemon.file('face.pem', daemon.own.first.to_pem), localcacert: daemon.ca,
                   hostprivkey: daemon.file('face.key', daemon.own.last.to_pem), certname: 'localhost',
                   confdir: daemon.directory, vardir: daemon.directory, ssldir: daemon.directory,
                   codedir: daemon.directory, certificate_revocation: false,
                   orchestrator: "https://localhost:#{daemon.port}", 'render-as': 'json' }
      JSON.parse(@tree.output({ 'RUBYLIB' => @tree.path('lib') }, 'puppet', 'galera', action,
                              *settings.flat_map { |name, value| ["--#{name}", value.to_s] }, codes: 0..2))
    end

    def add_json(name, value)
      type = Types.of_value(value)
      @listing.add(name, Listing::OUTPUT, type && NULLABLE.include?(name) ? "Optional[#{type}]" : type)
      case value
      when Hash then value.each { |key, one| add_json("#{name}.#{key}", one) }
      when Array then value.each { |one| add_json("#{name}[]", one) }
      end
    end
  end
end
