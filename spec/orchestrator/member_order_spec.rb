# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet_x/galera/cli/cluster_status'
require_relative '../../lib/puppet_x/plan/compiler/bundler'
require_relative '../support/scripted_member'

RSpec.describe 'The order of members' do
  names = %w[db1 db2 db3 db4]

  # db2 comes last, and waits for a role.
  before :all do
    @daemon = ReusableDaemon.new
    @daemon.serve(PuppetX::Plan::Bundler.bundle('galera::cluster', 'galera' => File.expand_path('../..', __dir__)))
    %w[db4 db1 db3 db2].each { |certname| ScriptedMember.new(@daemon, certname).join }
  end

  after(:all) { @daemon.stop }

  ['', '/members', '/overview'].each do |route|
    it "is that of their names in #{ReusableDaemon::CLUSTER}#{route}" do
      expect(@daemon.get(ReusableDaemon::CLUSTER + route)['members'].map { |member| member['certname'] }).to eq(names)
    end
  end

  it "is that of their names in the tables of 'puppet galera'" do
    status = PuppetX::Galera::ClusterStatus
    api = instance_double(PuppetX::Plan::Operator, overviews: @daemon.get('/plan/v1/overview')['clusters'])
    tables = [status.table(status.of(nil, api)), status.members_table(status.members(nil, api))]
    expect(tables.map { |table| table.lines.last(4).map { |row| row[/db\d/] } }).to eq([names, names])
  end
end
