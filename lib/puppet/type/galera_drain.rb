# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_drain) do
  @doc = <<~DOC
    @summary Sends the clients of a member away before a planned stop, and takes them again afterwards.

    Requested by plans. With `drained`, the health port answers 503, the command runs, and the resource waits until the
    clients have left. It closes connections that are idle outside of a transaction. With `serving`, it waits until the
    server has caught up; then the health port answers 200, and the command runs.

    A drain does not begin during a state transfer or a schema change, or while the component is too small. The plan's
    `data` has `drained`, whether the server may be stopped now; `reason`, why not; and `started`, whether a drain has
    begun that `serving` must end.

    @example
      galera_drain { 'clients':
        ensure  => drained,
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

  newparam(:timeout) do
    desc 'The number of seconds that clients get to finish, or the server to catch up.'
    defaultto 60
    validate { |value| PuppetX::Galera::Parameters.check_seconds('timeout', value) }
    munge { |value| Integer(value) }
  end

  newparam(:command) do
    desc 'A shell command that switches the member off or on in a proxy. The resource fails if the command does, or if
      it takes longer than both `timeout` and 30 seconds.'
    validate do |value|
      raise ArgumentError, 'command must be a string without NUL' unless value.is_a?(String) && !value.include?("\0")
    end
  end

  newproperty(:ensure) do
    desc 'Whether the member is `drained` or `serving`.'
    newvalues(:drained, :serving)

    def insync?(current)
      current == :not_now || super
    end

    def change_to_s(_current, desired)
      desired == :drained ? "drained #{resource[:service]}" : "#{resource[:service]} takes clients again"
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_drain, applied_once: true, provider_data: true)
