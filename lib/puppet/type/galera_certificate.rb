# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_certificate) do
  @doc = <<~DOC
    @summary Keeps the member's certificate for replication where mariadbd can read it.

    Requested by plans, for clusters whose members use TLS. `directory` contains `member.pem` (key and certificate, mode 0600)
    and `ca.pem`. They are made from the cluster's keyring, or are copies of Puppet's files. When they change, a running
    server uses them for new connections at once.

    | key of the plan's data | value |
    | --- | --- |
    | `keyring` | the `Galera::Keyring` on this node, if it has one |
    | `holders` | all `holders` that it was ever given with that revision of the keyring |
    | `loaded` | whether no running server still uses earlier files |
    | `stale_invocation` | the systemd invocation of a server that trusts a dropped authority until it restarts |
    | `entropy` | a new random secret, from which the cluster can make an authority |

    @example
      galera_certificate { 'member': }

    @api private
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

  newparam(:service) do
    desc 'The systemd service of mariadbd.'
  end

  newparam(:keys) do
    desc <<~DOC
      A `Galera::Keyring`, which the node stores unless it has a later revision; or `puppet`, which removes the stored one.
      By default the node uses the stored one, or else Puppet's certificate. `undecided` is the same, but creates no files.
    DOC
  end

  newparam(:holders) do
    desc 'The nodes that have these `keys`. This node remembers them for an orchestrator that loses its store.'
  end

  newproperty(:current) do
    desc 'Whether the files are up to date; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      "wrote this node's certificate to #{resource[:directory]}"
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_certificate, provider_data: true)
