# frozen_string_literal: true

require 'open3'
require_relative '../support/privileges'

# The real script, with an empty /var/lib and a fake program that only contains its built-in directory.
# It is not in spec/unit, because the chroot of tools/test-on allows no user namespace.
RSpec.describe 'default-datadir', skip: Privileges.lack(:user_namespaces) do
  def default_datadir(built_in:, existing:)
    script = File.expand_path('../../files/default-datadir', __dir__)
    setup = 'mount -t tmpfs none /var/lib; cd /var/lib; printf "\\0/var/lib/%s/\\0" "$1" >fake; mkdir $2; sh "$0"'
    Open3.capture2e({ 'GALERA_MARIADBD' => '/var/lib/fake' }, 'unshare', '--map-root-user', '--mount',
                    'sh', '-ec', setup, script, built_in, existing).first.chomp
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
