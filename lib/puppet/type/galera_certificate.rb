# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters'

Puppet::Type.newtype(:galera_certificate) do
  @doc = <<~DOC
    @summary Keeps a copy of the node's Puppet certificate where mariadbd can read it.

    Requested by plans, for clusters whose members use TLS. `directory` contains `member.pem` (key and certificate, mode 0600)
    and `ca.pem`. When Puppet's certificate is renewed, the copy is updated, and a running server uses it for new connections
    at once.

    @example
      galera_certificate { 'member': }
  DOC

  # What no purge may remove (PuppetX::Plan::Needs).
  def self.plan_needs(parameters)
    { folders: [*parameters['directory']] }
  end

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:directory) do
    desc 'The directory of the two files.'
    defaultto '/var/lib/galera-member/tls'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('directory', value) }
  end

  newparam(:user) do
    desc 'The account that runs mariadbd.'
    defaultto 'mysql'
  end

  newparam(:group) do
    desc 'A group that may read the key, too; `member.pem` then has mode 0640.'
  end

  newparam(:restart) do
    desc 'A service that cannot reload certificates, such as that of garbd. If it runs, it is restarted for new ones.'
  end

  newproperty(:current) do
    desc "Whether the copies are identical to Puppet's files; `true` is the only value."
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      "copied this node's certificate to #{resource[:directory]}"
    end
  end
end
