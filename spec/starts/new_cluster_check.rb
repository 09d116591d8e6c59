# frozen_string_literal: true

# tools/with-mariadb debian12 ruby -r rspec/autorun spec/starts/new_cluster_check.rb

require_relative '../rig/rig'

# As at a boot: no agent run checks the configuration. The member's data says safe_to_bootstrap, as that of the last
# member to leave does.
RSpec.describe 'A start without a grant, beside a running cluster' do
  before(:all) do
    @running, @member = Rig.members(2, **Rig::SMALL)
    Rig.form(@running, @member)
    @member.stop
  end

  after(:all) { [@running, @member].compact.each(&:remove) }
  after { member.stop }

  attr_reader :member

  # Returns when the server answers, or its start has ended.
  def launch(*lines, arguments: [])
    state = member.data('grastate.dat')
    File.write(state, File.read(state).sub('bootstrap: 0', 'bootstrap: 1'))
    File.truncate(member.path('server.log'), 0)
    member.settings = Rig::SMALL[:settings] + lines
    member.launch(*arguments)
    expect(Rig::Waiting.within(240) { !member.alive? || member.status.any? }).to be_truthy
  end

  def expect_refusal
    expect([member.state, member.log]).to match(['', /would bootstrap a new cluster, so mariadbd is not started/])
  end

  ['wsrep_new_cluster', 'loose-wsrep-new = on', 'skip_wsrep_new_cluster = 0', 'wsrep_cluster_address = gcomm://',
   'wsrep_cluster_address = gcomm://,127.0.1.1', 'wsrep-cluster-addr = "gcomm://0.0.0.0:4567"',
   'wsrep_cluster_address = dummy://'].each do |line|
    it "S26: is refused with #{line}" do
      launch(line)
      expect_refusal
    end
  end

  [%w[--wsrep-new-cluster], %w[--wsrep-cluster-address gcomm://]].each do |arguments|
    it "S26: is refused with #{arguments.join(' ')} in MYSQLD_OPTS" do
      launch(arguments: arguments)
      expect_refusal
    end
  end

  it 'S26: takes no writes with an empty address' do
    launch('wsrep_cluster_address =')
    expect { member.sql('CREATE DATABASE alone') }.to raise_error(/ERROR 1047|ERROR 2002/)
  end

  it 'joins where a later line takes the setting back, and with options that only sound like a bootstrap' do
    member.provider += ['pc.bootstrap=true']
    launch('wsrep_new_cluster', 'wsrep_new_cluster = OFF')
    member.await_start
    expect(member.status).to include('cluster_size' => '2')
  end
end
