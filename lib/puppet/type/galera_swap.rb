# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_swap) do
  @doc = <<~DOC
    @summary Replaces the data of a stopped member with what a restore has prepared, and keeps the old data.

    Requested by plans for `puppet galera restore`, after `galera_job` and `galera_stop`. If it is interrupted, the next
    `galera_observe` finishes it.

    @example
      galera_swap { 'data':
        id => 'after-the-accident',
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:id) do
    desc 'The id of the `galera_job` that has prepared the data. Without such data the resource does nothing.'
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd. It must be stopped, and kept stopped.'
    defaultto 'mariadb'
    validate { |value| PuppetX::Galera::Parameters.check_service(value) }
  end

  newproperty(:swapped) do
    desc 'Whether the data was replaced; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      "replaced the data with the restored one; the old data is kept in #{provider.kept}"
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_swap, applied_once: true)
