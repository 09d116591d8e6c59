# frozen_string_literal: true

require 'puppet/parameter/boolean'
require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_binlog_settings) do
  @doc = <<~DOC
    @summary Writes the settings that the archive of binary logs needs, unless the user has set them.

    Declared by `galera::backup`. It looks at the server's other option files and at `override_options`. If these
    prevent archiving, it warns and changes nothing, so that the member's own plan still runs.

    @api private
  DOC

  newparam(:path, namevar: true) do
    desc 'The option file.'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('path', value) }
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd.'
    defaultto 'mariadb'
  end

  newparam(:dynamic, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether this file has the settings that need no restart. They are also set in a running server.'
    defaultto false
  end

  newproperty(:archiving) do
    desc 'Whether binary logs are archived. With `off` the file is removed.'
    newvalues(:on, :off)
    defaultto :off

    def insync?(_current)
      provider.current?
    end

    def change_to_s(_current, _desired)
      provider.names.empty? ? 'removed its settings' : "set #{provider.names.join(', ')}"
    end
  end

  autorequire(:package) do
    catalog.resources.select { |resource| resource.type == :package }.map(&:title)
           .grep(/\A(mariadb\z|(mariadb|mysql)[\w.-]*server)/i)
  end
end
