# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_reboot) do
  @doc = <<~DOC
    @summary Reboots the machine of a member.

    Requested by plans when the member has the turn and is drained. systemd stops the database server, and starts it again
    after the boot. With `members`, nothing happens during a state transfer or a schema change, or while the component is
    too small; `reason` in the plan's `data` says so, and is undef otherwise.

    @example
      galera_reboot { 'machine':
        run     => $done.run,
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
    desc 'The id of the agent run that may act. In any other run the resource does nothing. Required, so that no
      catalog reboots a machine in every run.'
  end

  newparam(:members) do
    desc 'The number of members that a Primary component must have, including this one. Default: the
      server is not checked.'
    validate { |value| PuppetX::Galera::Parameters.check_members(value) }
    munge { |value| Integer(value) }
  end

  newparam(:command) do
    desc 'The shell command that begins the reboot.'
    defaultto 'systemctl reboot'
  end

  newparam(:files) do
    desc 'If given, the machine only reboots while one of these files exists.'
    munge { |value| Array(value) }
  end

  newproperty(:begun) do
    desc 'Whether the reboot has begun; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def insync?(current)
      current == :not_now || super
    end

    def change_to_s(_current, _desired)
      'the machine reboots now'
    end
  end

  validate do
    self.fail('`run` is missing: only plans reboot a member; see the class galera::reboot') unless self[:run]
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_reboot, applied_once: true, provider_data: true)
