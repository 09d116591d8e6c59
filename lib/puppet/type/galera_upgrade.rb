# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_upgrade) do
  @doc = <<~DOC
    @summary Runs `mariadb-upgrade` if the running server has the system tables of an older release.

    Requested by plans, after an upgrade of MariaDB or a full state transfer from an older release. If the package has
    started `mariadb-upgrade` itself, the resource waits for it. Nothing of it is replicated to other members.

    @example
      galera_upgrade { 'tables': }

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

  newproperty(:upgraded) do
    desc 'Whether the tables are upgraded; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      'mariadb-upgrade has finished'
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_upgrade, applied_once: true)
