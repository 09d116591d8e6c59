# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_self_signed_certificate) do
  @doc = <<~DOC
    @summary Creates the key and certificate with which a member before MariaDB 11.4 offers TLS to clients.

    Requested by the plan `galera::host`. The server uses them from its next start, unless the site has settings for TLS.

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'Any name.'
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd.'
    defaultto 'mariadb'
    validate { |value| PuppetX::Galera::Parameters.check_service(value) }
  end

  newproperty(:ensure) do
    desc '`present` is the only value.'
    newvalue(:present) { provider.create }
    defaultto :present

    def retrieve
      provider.exists? ? :present : :absent
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_self_signed_certificate, applied_once: true)
