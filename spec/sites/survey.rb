# frozen_string_literal: true

require_relative '../../tools/lib/releases'
require_relative 'comparison'
require_relative 'compiler'
require_relative 'differences'
require_relative 'generator'

module Sites
  # Compiles the sites of some seeds with the last release and with the working tree, and reports what differs.
  class Survey
    Case = Struct.new(:seed, :node, :finding)

    # +refusals+: the errors of the old release.
    attr_reader :unlisted, :refusals

    def initialize
      @differences = Differences.load
      @unlisted = []
      @refusals = []
      @listed = 0
      @compiled = Hash.new { |all, role| all[role] = [] }
    end

    def run(seeds)
      sources = [Releases.source(Releases.last), Releases::PROJECT]
      signatures = Signatures.new(sources.first)
      compilers = []
      sources.each { |source| compilers << Compiler.new(source) }
      seeds.each { |seed| examine(seed, Generator.new(seed, signatures).site, compilers) }
      self
    ensure
      compilers&.each(&:close)
    end

    # The share of the nodes that the old release compiles. The others test nothing.
    def share
      all = @compiled.values.flatten
      all.count(true).fdiv(all.size)
    end

    def summary
      roles = @compiled.sort.map { |role, all| "#{role} #{all.count(true)}/#{all.size}" }
      "#{(share * 100).round} % of the nodes compile with #{Releases.last} " \
        "(#{roles.join(', ')}); #{@listed} findings are listed, #{unlisted.size} are not"
    end

    def report
      groups = unlisted.group_by { |one| one.finding.summary }.sort_by(&:first)
      groups.map { |summary, cases| paragraph(summary, cases.first, cases.map(&:seed).uniq) }.join("\n")
    end

    private

    def examine(seed, site, compilers)
      compilers.each { |compiler| compiler.start(site.files, site.nodes.map(&:identity)) }
      site.nodes.zip(*compilers.map(&:results)) do |node, old, new|
        @refusals << "seed #{seed}, #{node.name}: #{old[:error]}" if old[:error]
        @compiled[node.role] << !old[:error]
        record(seed, node, Comparison.new(site.marks, old, new).findings)
      end
      unlisted.last&.seed == seed ? Compiler.write(site.files, environment(seed)) : FileUtils.rm_rf(environment(seed))
    end

    def record(seed, node, findings)
      listed, others = findings.partition { |finding| @differences.excuse?(finding.summary, node.traits) }
      @listed += listed.size
      unlisted.concat(others.map { |finding| Case.new(seed, node, finding) })
    end

    def environment(seed)
      File.join(Releases::PROJECT, "build/sites/seed_#{seed}")
    end

    def paragraph(summary, first, seeds)
      <<~TEXT
        #{summary}
          seeds (#{seeds.size}): #{seeds.first(10).join(', ')}#{', ...' if seeds.size > 10}
          seed #{first.seed}, #{[first.node.name, *first.node.traits].join(', ')}: #{first.finding.detail}
          files: #{environment(first.seed).delete_prefix("#{Releases::PROJECT}/")}
          repeat: GALERA_SEEDS=#{first.seed} bundle exec rspec spec/sites/generated_sites_spec.rb
      TEXT
    end
  end
end
