# frozen_string_literal: true

require_relative 'plan_helper'

# The same for all examples: Puppet loads the module's functions again from each new path.
SITE_MODULES = Dir.mktmpdir('galera-site-modules')
File.symlink(PlanHelper::MODULE_ROOT, File.join(SITE_MODULES, 'galera'))
RSpec.configure { |config| config.after(:suite) { FileUtils.remove_entry(SITE_MODULES) } }

# Compiles a site's manifest with the real module, and builds the graph by which an agent would apply it.
RSpec.shared_context "with a site's catalog" do
  include_context 'with a plan run'

  let(:site_facts) do
    { 'networking' => { 'ip' => '192.0.2.1' }, 'kernel' => 'Linux', 'path' => '/usr/bin:/bin',
      'os' => { 'name' => 'Debian', 'family' => 'Debian', 'release' => { 'full' => '12.9', 'major' => '12' } } }
  end

  before do
    Puppet[:log_level] = 'notice'
    allow(CompilerLibrary.checker).to receive(:check)
    allow(Puppet::Node::Facts).to receive(:new).and_wrap_original do |make, name, _|
      make.call(name, site_facts.dup)
    end
  end

  def modulepath
    [SITE_MODULES]
  end

  # Fails on a duplicate, an unknown reference or a cycle.
  def agent_catalog(manifest)
    compiled = compile(manifest)
    # Deferred values become lazy, as in an agent, and are never called.
    environment = Puppet::Node::Environment.create(:production, [])
    Puppet::Pops::Evaluator::DeferredResolver.resolve_and_replace(nil, compiled, environment, false)
    catalog = compiled.to_ral
    catalog.finalize
    graph = catalog.relationship_graph(Puppet::Graph::SequentialPrioritizer.new)
    cycles = graph.find_cycles_in_graph.map { |cycle| cycle.map(&:ref).join(', ') }
    raise "dependency cycle: #{cycles.first}" unless cycles.empty?

    catalog
  end

  def ordered?(catalog, first, second)
    earlier, later = [first, second].map { |reference| catalog.resource(reference) || raise("no #{reference}") }
    catalog.relationship_graph.dependents(earlier).any? { |resource| resource.equal?(later) }
  end
end
