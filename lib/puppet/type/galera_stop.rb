# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_stop) do
  @doc = <<~DOC
    @summary Stops MariaDB cleanly, even if it is Primary, and keeps it stopped across reboots.

    Requested by plans, for a maintenance or a stop of the whole cluster. `galera_member` or `galera_bootstrap` allows the
    server to start again. The server keeps running during a state transfer or a schema change, and while its component
    is too small; `reason` in the plan's `data` says so, and is undef otherwise.

    @example
      galera_stop { 'server':
        members => 3,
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

  newparam(:run) do
    desc 'The id of the agent run that may act. In any other run the resource does nothing. Default: any run.'
  end

  newparam(:members) do
    desc 'The number of members that a Primary component must have, including this one.'
    defaultto 1
    validate { |value| PuppetX::Galera::Parameters.check_members(value) }
    munge { |value| Integer(value) }
  end

  newparam(:settle) do
    desc 'The maximum number of seconds to wait until no member writes any more. Members that stop together then
      stop at the same position, and need no state transfer afterwards.'
    defaultto 0
    validate { |value| PuppetX::Galera::Parameters.check_seconds('settle', value) }
    munge { |value| Integer(value) }
  end

  newparam(:archive) do
    desc 'Whether it waits up to a minute for each `galera::backup` with `binlogs` to upload the last writes.'
    newvalues(:true, :false)
    defaultto :false
  end

  newproperty(:stopped) do
    desc 'Whether the server is stopped and kept stopped; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def insync?(current)
      current == :not_now || super
    end

    def change_to_s(_current, _desired)
      "stopped #{resource[:service]}; it is kept stopped until the cluster allows it to start"
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_stop, applied_once: true, provider_data: true)
