# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/system/account'

RSpec.describe PuppetX::Galera::Account do
  # On Debian the group of nobody is nogroup, and a site may have mysql in a group of its own.
  it 'runs a command in the group that the account has, whatever its name is' do
    nobody = Etc.getpwnam('nobody')
    expect(described_class.command_as('nobody'))
      .to eq(['setpriv', '--reuid=nobody', "--regid=#{nobody.gid}", '--init-groups', '--'])
  end

  it 'kills a command with the process that started it, where that is wanted' do
    expect(described_class.command_as('root', die_with_parent: true)).to include('--regid=0', '--pdeathsig=KILL')
  end
end
