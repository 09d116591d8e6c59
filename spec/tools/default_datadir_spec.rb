# frozen_string_literal: true

require 'open3'
require_relative '../support/privileges'
require_relative '../support/unit_programs'

# With an empty /var/lib, and a fake server that has no options and contains its built-in directory.
# It is not in spec/unit, because the chroot of tools/test-on allows no user namespace.
RSpec.describe 'the data directory of a server whose options name none', skip: Privileges.lack(:user_namespaces) do
  def default_datadir(built_in:, existing:)
    setup = <<~'SH'
      mount -t tmpfs none /var/lib; cd /var/lib; mkdir -p $2; touch released
      printf '#!/bin/sh\necho "wsrep-on FALSE" # /var/lib/%s/\n' "$1" >fake; chmod +x fake
      "$0" explain
    SH
    Open3.capture2e({ 'GALERA_MARIADBD' => '/var/lib/fake', 'GALERA_STATE_DIR' => '/var/lib' }, 'unshare',
                    '--map-root-user', '--mount', 'sh', '-ec', setup, UnitPrograms.path, built_in, existing)
         .first[%r{(/var/lib/\w+)/galera\.cache}, 1]
  end

  it "is forky's directory for forky's server" do
    expect(default_datadir(built_in: 'mariadb', existing: 'mysql mariadb')).to eq('/var/lib/mariadb')
  end

  it 'ignores a directory of that name beside another server' do
    expect(default_datadir(built_in: 'mysql', existing: 'mysql mariadb')).to eq('/var/lib/mysql')
  end

  it 'is the usual one if only that exists' do
    expect(default_datadir(built_in: 'mariadb', existing: 'mysql')).to eq('/var/lib/mysql')
  end
end
