# frozen_string_literal: true

require_relative '../support/plan_helper'
require 'puppet_x/galera/member/member_state'

# What a member needs besides the resources of its catalog, against each way in which Puppet removes unmanaged things.
RSpec.describe 'a catalog that purges' do
  include_context 'with a plan run'

  let(:member) { <<~PUPPET }
    plan_process { 'member':
      plan       => 'galera::host',
      bundle     => { 'files' => [] },
      parameters => { 'config_file' => '#{path('root/etc/conf.d/80-galera.cnf')}', 'datadir' => '#{path('root/data/db')}' },
      acts_by    => ['Galera_bootstrap', 'Galera_member'],
    }
  PUPPET
  let(:needed) do
    %w[etc/conf.d/80-galera.cnf etc/conf.d/80-galera-sst.cnf member/released member/grants/c.0.1 watch/components.json
       data/db/galera-ready data/db/grastate.dat state/galera/Plan_process%5Bmember%5D.json
       state/galera/Plan_process%5Bmember%5D.taken]
  end
  let(:data) { %w[data/db/shop/orders.ibd data/db.diverged-20260101T000000Z/ibdata1] }
  let(:purge) { "file { '#{path('root')}': ensure => directory, recurse => true, purge => true, force => true }" }
  let(:tidy) { "tidy { '#{path('root')}': recurse => true, rmdirs => true }" }

  before do
    Puppet[:statefile] = path('state.yaml')
    Puppet[:transactionstorefile] = path('transactions.yaml')
    Puppet[:statedir] = path('root/state')
    stub_const('PuppetX::Galera::MemberState::DEFAULT_PATH', path('root/member'))
    stub_const('PuppetX::Plan::WatchCard::DIRECTORY', path('root/watch'))
    create(*needed, *data, 'etc/conf.d/stray.cnf', 'stray/file')
  end

  def create(*names)
    names.each do |name|
      FileUtils.mkdir_p(File.dirname(path("root/#{name}")))
      File.write(path("root/#{name}"), '{}')
    end
  end

  def files
    Dir.glob('**/*', base: path('root')).select { |name| File.file?(path("root/#{name}")) }
  end

  it 'removes from folders only what the member does not need, and then changes nothing' do
    apply("#{member} #{purge}")
    expect(files).to match_array(needed + data)
    expect(apply("#{member} #{purge}").exit_code).to eq(0)
  end

  it 'tidies none of the files that the member needs, nor their folders' do
    apply("#{tidy} #{member}")
    expect(files).to match_array(needed)
    expect(apply("#{member} #{tidy}").exit_code).to eq(0)
  end

  it 'spares them in a run that leaves the member out, or in which its plan cannot run' do
    FakeSession.refuse = StandardError.new('no engine')
    apply("#{member} #{purge}")
    Puppet[:skip_tags] = 'plan_process'
    apply("#{member} #{purge}")
    expect(files).to match_array(needed + data)
  end

  it 'spares the files of resources that the plan has requested, wherever they are' do
    requested = %w[my.cnf.d/zz-galera.cnf my.cnf.d/zz-galera-sst.cnf arbitrator/member.pem]
    create(*requested)
    desired = [resource('File', path('root/my.cnf.d/zz-galera.cnf')),
               resource('Galera_sst_secret', 'sst', 'path' => path('root/my.cnf.d/zz-galera-sst.cnf'), 'noop' => true),
               resource('Galera_certificate', 'member', 'directory' => path('root/arbitrator'), 'noop' => true)]
    FakeSession.prepare(status: { 'desired' => desired })
    [purge, tidy].each { |removal| apply("#{member} #{removal}") }
    expect(files).to match_array(needed + requested)
  end

  it 'removes a file that the manifest itself declares absent' do
    apply("#{member} #{tidy} file { '#{path('root/member/released')}': ensure => absent, tag => 'tidy' }")
    expect(files).to match_array(needed - ['member/released'])
  end

  it 'spares no file of a member that has left' do
    FileUtils.rm_r(path('root/state/galera'))
    apply("#{member.sub('plan  ', 'ensure => absent, plan')} #{purge}")
    expect(files).to be_empty
  end

  # Names as the providers of puppetlabs-mysql list them.
  { mysql_user: [%w[galera_sst_0_1@localhost galera_sst_1797_12@localhost], %w[galera_sst_0_1@% shop@localhost]],
    mysql_grant: [%w[galera_sst_0_1@localhost/*.*], %w[shop@localhost/shop.*]],
    user: [%w[mysql], %w[ann]], group: [%w[mysql], %w[staff]] }.each do |type, (spared, others)|
    context "with resources { '#{type}': purge => true }" do
      let(:there) { spared + others }

      before do
        names = there
        Puppet::Type.newtype(type) { ensurable && newparam(:name) } unless Puppet::Type.type(type)
        provider = Puppet::Type.type(type).provide(:spec_list) do
          define_method(:exists?) { names.include?(resource[:name]) }
          define_method(:destroy) { names.delete(resource[:name]) }
          alias_method :delete, :destroy
          define_method(:create) { nil }
        end
        allow(Puppet::Type.type(type)).to receive(:instances) do
          names.map { |name| Puppet::Type.type(type).new(name: name, provider: provider.name) }
        end
      end

      after { type.start_with?('mysql') ? Puppet::Type.rmtype(type) : Puppet::Type.type(type).unprovide(:spec_list) }

      it "spares #{spared.join(' and ')}" do
        apply("#{member} resources { '#{type}': purge => true, unless_system_user => false }")
        expect(there).to eq(spared)
      end
    end
  end
end
