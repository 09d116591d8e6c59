# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_sst_secret) do
  @doc = <<~DOC
    @summary Writes the account for state transfers to a file that only MariaDB's scripts can read.

    Requested by plans. The file has mode 0600 and belongs to the user that runs mariadbd. It is replaced when the account
    changes. If the secret was encrypted for a certificate that this node does not have, nothing is written and there is a
    warning; the next secret will be encrypted for the node's present certificate.

    The resource fails if a package that state transfers need is missing, and names it.

    What the plan gets (`data` of the token in `synced`, all keys always there):

    | key | value |
    | --- | --- |
    | `account` | the account in the file, or undef |
    | `accepted` | with `check`: whether the account can log in to the database; undef if no server runs |

    @example
      galera_sst_secret { 'sst':
        path => '/etc/mysql/mariadb.conf.d/80-galera-sst.cnf',
      }

    @api private
  DOC

  # What no purge may remove (PuppetX::Plan::Needs).
  def self.plan_needs(parameters)
    { files: [*parameters['path']] }
  end

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:path) do
    desc 'The file, which MariaDB must read with its other option files.'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('path', value) }
  end

  newparam(:sealed) do
    desc 'The account and its secret, as encrypted by `galera_sst_account`. Default: nothing is written.'
  end

  newparam(:user) do
    desc 'The user that runs mariadbd.'
    defaultto 'mysql'
  end

  newparam(:sst_method) do
    desc 'The method of state transfers, whose packages must be installed.'
    defaultto 'mariabackup'
  end

  newparam(:check) do
    desc 'Whether to check that the account can log in to the database.'
    newvalues(:true, :false)
    defaultto :false
  end

  newproperty(:account) do
    desc 'The name of the account that the file must contain. `any` (the default) changes nothing.'
    defaultto 'any'

    def insync?(current)
      should == 'any' || current == :sealed_for_others || super
    end

    def change_to_s(_current, desired)
      "state transfers use account #{desired}"
    end
  end

  newproperty(:privileges) do
    desc 'With `check`, a Synced member grants the account what it lacks.'
    newvalues(:complete)
    defaultto :complete
  end

  validate do
    raise Puppet::Error, 'galera_sst_secret needs path: the file that MariaDB reads' if self[:path].nil?
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_sst_secret, provider_data: true)
