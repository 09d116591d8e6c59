# frozen_string_literal: true

require_relative 'agent'

module Heirs
  # One story of one heir, in a real orchestrator. An heir of a member's plan runs as db1, in the native library.
  class Play
    CLUSTER = ReusableDaemon::CLUSTER
    SCRIPTED = %w[join leave empty synced stopped held arm want_turn return_turn].freeze

    def initialize(name, story, daemon, modules)
      @story = story
      @daemon = daemon
      @modules = modules
      @heir = compile(name)
      @agent = Agent.new(daemon, 'db1', @heir) if story['cluster']
      @members = Hash.new { |members, certname| members[certname] = ScriptedMember.new(daemon, certname) }
    end

    # [{step => what has changed by it}]
    def call
      @daemon.serve(@agent ? compile(@story['cluster']) : @heir, @story.fetch('parameters', {}))
      before = {}
      @story.fetch('steps').flatten.map do |step|
        result = perform(*step.split)
        now = observe
        changes = (before.keys | now.keys).sort.reject { |key| before[key] == now[key] }.to_h { |key| [key, now[key]] }
        before = now
        { step => result.merge(changes) }
      end
    end

    # The heir's. Of two variables or queues with one name, one has its module in front.
    def process
      @agent ? @agent.stored_process : @daemon.get(CLUSTER)['state']['processes'].values.first
    end

    private

    # Warnings are allowed: the checker may tell an heir that a name of its own is now one of its parent, too.
    def compile(name)
      bundle = PuppetX::Plan::Bundler.bundle(name, @modules)
      errors = JSON.parse(PlanEngine.check(JSON.generate(bundle))).select { |found| found['severity'] == 'error' }
      lines = errors.map { |error| error.values_at('file', 'line', 'code', 'message').join(': ') }
      raise "#{name} does not compile:\n#{lines.join("\n")}" unless lines.empty?

      bundle
    end

    def perform(verb, *words)
      case verb
      when 'operator' then order(*words)
      when 'status' then status
      when 'run' then { 'applied' => @agent.run(words) }
      when *SCRIPTED then dictate(verb, words)
      else raise ArgumentError, "there is no step '#{verb}'"
      end
    end

    def order(input, value)
      response = @daemon.post("#{CLUSTER}/inputs/#{input}", { value: YAML.safe_load(value), dry_run: false })
      { 'answer' => JSON.parse(response.body).dig('error', 'code') || 'taken' }
    end

    def status
      overview = @daemon.get("#{CLUSTER}/overview")
      states = overview['members'].to_h { |member| member.values_at('certname', 'state') }
      { 'health' => overview['health'], 'members' => states.sort.to_h }
    end

    def dictate(verb, words)
      pairs, certnames = words.partition { |word| word.include?('=') }
      fields = pairs.to_h { |pair| pair.split('=').then { |name, value| [name.to_sym, YAML.safe_load(value)] } }
      certnames.each { |certname| @members[certname].public_send(verb, **fields) }
      {}
    end

    def observe
      decisions = @members.flat_map do |certname, member|
        member.decisions.map { |name, value| ["#{certname} #{name}", value] }
      end
      cluster = @daemon.get(CLUSTER)
      root = cluster['state']['processes'].values.first
      dead_letters = cluster['dead_letters'].size + (@agent&.dead_letters || 0)
      { 'state' => root['states'].join(', '), 'dead letters' => dead_letters.nonzero?, **decisions.to_h,
        **own_names(@agent ? @agent.process : root) }.compact
    end

    def own_names(process)
      @story.fetch('observe', []).to_h do |name|
        value = name.start_with?('$') ? process.dig('variables', name[1..]) : process.dig('queues', name)
        [name, value == [] ? nil : value]
      end
    end
  end
end
