# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_upgrade_check) do
  @doc = <<~DOC
    @summary Fails if this member must not be upgraded to a version of its package while the others keep running.

    Requested by plans before they upgrade the package. It changes nothing. It fails for a downgrade, for releases that
    MariaDB does not support in one cluster, and for settings with which the new release would not start. `release` in
    the plan's `data` is the release that the package would install, such as `11.8`, or undef if that is unknown.

    @example
      galera_upgrade_check { 'package':
        package => 'mariadb-server',
        version => 'latest',
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd.'
    defaultto 'mariadb'
    validate { |value| PuppetX::Galera::Parameters.check_service(value) }
  end

  newparam(:package) do
    desc 'The package of the database server.'
    defaultto 'mariadb-server'
  end

  newparam(:version) do
    desc '`latest` or a version, as `ensure` of the package.'
    defaultto 'latest'
  end

  newparam(:releases) do
    desc 'The versions of MariaDB on the other members.'
  end

  newproperty(:passed) do
    desc 'Whether nothing stands against the upgrade; `true` is the only value.'
    newvalues(:true)
    defaultto :true
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_upgrade_check, applied_once: true, provider_data: true)
