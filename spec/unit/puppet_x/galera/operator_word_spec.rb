# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/operator_word'

RSpec.describe PuppetX::Galera::OperatorWord do
  def check(*members)
    api = instance_double(PuppetX::Plan::Operator, overviews: [{ 'members' => members }])
    described_class.new(api, 'c', 'db1').refuse_while_primary
  end

  def member(state, watched: true)
    { 'certname' => 'db2', 'role' => 1, 'state' => state, 'watched' => watched }
  end

  it 'refuses a bootstrap while a watcher sees a Primary member, and names the command that comes first' do
    expect { check(member('Primary/Synced')) }.to raise_error(Puppet::Error, /running on db2.*'systemctl stop mariadb'/)
  end

  it 'does not refuse because of reports that may be out of date' do
    expect { check(member('was Primary/Synced'), member('Primary/Synced', watched: false), member(nil)) }
      .not_to raise_error
  end
end
