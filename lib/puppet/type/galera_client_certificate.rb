# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_client_certificate) do
  @doc = <<~DOC
    @summary Checks the site's certificate for database clients, and gives mariadbd a copy of it.

    Requested by plans for `client_tls`. A running server uses a new copy for new connections at once. If the files fail
    the check, the resource fails and the last copy stays. The plan's data is a `Galera::Client_certificate`.

    @example
      galera_client_certificate { 'clients':
        certificate => '/etc/ssl/certs/db.pem',
        key         => '/etc/ssl/private/db.key',
        names       => ['db.example.com'],
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:certificate) do
    desc 'The PEM file with the certificate and its intermediate certificates.'
  end

  newparam(:key) do
    desc 'The PEM file with its key.'
  end

  newparam(:names) do
    desc 'The host names and addresses for which it must be valid.'
  end

  newparam(:path) do
    desc 'The copy, which has key and certificates.'
    defaultto '/var/lib/galera-member/tls/clients.pem'
  end

  newparam(:user) do
    desc 'The account that runs mariadbd.'
    defaultto 'mysql'
  end

  newparam(:service) do
    desc 'The systemd service of mariadbd.'
    defaultto 'mariadb'
  end

  newproperty(:current) do
    desc 'Whether the copy is up to date and in use; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      "installed #{resource[:certificate]} for database clients"
    end
  end

  validate do
    %i[certificate key path].each { |name| PuppetX::Galera::Parameters.check_absolute_path(name.to_s, self[name]) }
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_client_certificate, applied_once: true, provider_data: true)
