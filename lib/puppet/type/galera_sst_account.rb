# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_sst_account) do
  @doc = <<~DOC
    @summary Creates the database account for state transfers, with a secret that only the members can read, or removes it.

    Requested by plans on a Synced member, from which the change is replicated to all. The account can log in on the node
    itself only, and has the privileges that mariadb-backup needs on a donor. The secret leaves this resource only as a CMS
    message, encrypted for the holders of `certificates`. Certificates that are expired, revoked, or not signed by the Puppet
    CA are left out, with a warning.

    What the plan gets (`data` of the token in `synced`, all keys always there):

    | key | value |
    | --- | --- |
    | `account` | the account's name |
    | `ensure` | `present` or `absent`, as requested |
    | `sealed` | the account and its secret, encrypted; undef if it was not created |
    | `reason` | why it was not created or removed; else undef |

    @example
      galera_sst_account { 'galera_sst_0_1':
        certificates => [file('/var/lib/puppet/ssl/certs/db1.pem')],
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'The name of the account: letters, digits and `_`.'
    validate do |value|
      unless value.to_s.match?(/\A[A-Za-z0-9_]{1,64}\z/)
        raise ArgumentError, "name must consist of letters, digits and _, not #{value.inspect}"
      end
    end
  end

  newparam(:certificates, array_matching: :all) do
    desc 'Certificates (PEM) of the members that may read the secret.'
    defaultto []
    munge { |value| Array(value).map(&:to_s) }
  end

  newproperty(:ensure) do
    desc 'Whether the account exists. An existing one is replaced, with a new secret.'
    newvalue(:present)
    newvalue(:absent)
    defaultto :present

    def change_to_s(_current, desired)
      desired == :absent ? "removed account #{resource[:name]}" : provider.summary
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_sst_account, applied_once: true, provider_data: true)
