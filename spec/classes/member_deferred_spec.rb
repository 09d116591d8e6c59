# frozen_string_literal: true

require_relative '../support/site_catalog'

# Puppet 7 calls Deferred functions before the run, Puppet 8 by default only for whole attributes, and later.
RSpec.describe 'galera::member with Deferred values' do
  include_context "with a site's catalog"

  let(:secret) { path('secret').tap { |file| File.write(file, "apples\n") } }

  it 'still refuses a wrong name beside them' do
    options = "{ 'mysqld' => { '!include' => Deferred('file', ['/a']) } }"
    expect { compile("class { 'galera::member': cluster => 'c', override_options => #{options} }") }
      .to raise_error(Puppet::Error, /'override_options'.*!include/)
  end

  [true, false].each do |preprocess|
    context "when preprocess_deferred is #{preprocess}" do
      define_method(:member) do |attributes|
        data = compile_data("class { 'galera::member': cluster => 'c', #{attributes} }")
        environment = Puppet::Node::Environment.create(:production, modulepath)
        Puppet.push_context(current_environment: environment, loaders: Puppet::Pops::Loaders.new(environment))
        catalog = Puppet::Resource::Catalog.from_data_hash(JSON.parse(JSON.generate(data)))
        Puppet::Pops::Evaluator::DeferredResolver.resolve_and_replace(nil, catalog, environment, preprocess)
        catalog.to_ral.tap(&:finalize)
      end

      before { Puppet.push_context(rich_data: true) }

      def started(options)
        process = member("override_options => #{options}").resource('Plan_process[Galera::Host[member]]')
        PuppetX::Plan::Run.new(process).start.tap(&:close)
      end

      it 'gives the plan their results, as Sensitive values without a line end' do
        started(<<~PUPPET)
          { 'backup' => { 'password' => Deferred('file', ['#{secret}']),
                          'list'     => ['a', Sensitive(Deferred('file', ['#{secret}']))],
                          'wrapped'  => Sensitive(Deferred('dig', [[Sensitive('pears')], 0])) } }
        PUPPET
        hidden = ->(text) { { '__ptype' => 'Sensitive', '__pvalue' => text } }
        expect(FakeSession.opened.last.config.dig('parameters', 'override_options', 'backup'))
          .to eq('password' => hidden.call('apples'), 'list' => ['a', hidden.call('apples')],
                 'wrapped' => hidden.call('pears'))
      end

      it 'names the setting whose value has several lines, and does not show them' do
        File.write(secret, "apples\npears")
        run = -> { started("{ 'backup' => { 'password' => Deferred('file', ['#{secret}']) } }") }
        expect { raise Puppet::Error, run.call.failure }
          .to raise_error(/\A(?!.*apples).*password in \[backup\] .*several lines/m)
      end

      unless preprocess
        it 'does not run the plan if a function fails, and names the cause' do
          run = started("{ 'backup' => { 'password' => Deferred('file', ['#{path('missing')}']) } }")
          expect(run.failure).to match(/Deferred.*before the first resource.*#{path('missing')}/)
        end
      end

      it 'resolves those of the snapshot' do
        catalog = member("snapshot_source => Deferred('join', [['/srv', 'shop.sql'], '/']),
                          snapshot_sha256 => Deferred('sha256', ['a']),
                          snapshot_schema => Deferred('downcase', ['APPLES'])")
        snapshot = catalog.resource('Db_snapshot_install[member]')
        prioritizer = Puppet::Graph::SequentialPrioritizer.new
        catalog.relationship_graph(prioritizer)
        Puppet::Transaction.new(catalog, nil, prioritizer).send(:resolve_resource, snapshot)
        expect([snapshot[:source], snapshot[:sha256], snapshot[:schema]])
          .to eq(['/srv/shop.sql', Digest::SHA256.hexdigest('a'), 'apples'])
      end
    end
  end
end
