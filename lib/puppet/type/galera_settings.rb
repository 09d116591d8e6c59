# frozen_string_literal: true

require 'puppet/parameter/boolean'
require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_settings) do
  @doc = <<~DOC
    @summary Has MariaDB check a new version of an option file, and applies its dynamic settings to the running server.

    Requested by plans. It never changes the option file. `mariadbd --verbose --help` reads a copy of the configuration
    with the new content, and so decides what each setting means. The resource fails if the server refuses a setting,
    and then leaves the running server as it was.

    What the plan gets (`data` of the token in `synced`):

    | key | value |
    | --- | --- |
    | `applied` | whether a Synced server now has all of `changed` except `pending` |
    | `postponed` | whether `apply` had no effect, because the server is not Synced or refuses the settings |
    | `pending` | the keys that need a start, and `wsrep_provider_options` if `provider_options` do |
    | `has_file` | whether the option file exists |
    | `lockout` | why clients were refused, if `probe` has failed |
    | `restored` | after a failure with changed values: whether the server is as before |

    @example
      galera_settings { 'override_options':
        config_file => '/etc/mysql/mariadb.conf.d/80-galera.cnf',
        content     => "[mysqld]\\nmax_connections = 300\\n",
        changed     => ['mysqld/max_connections'],
        apply       => true,
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'The parameter to correct in the catalog.'
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd.'
    defaultto 'mariadb'
    validate { |value| PuppetX::Galera::Parameters.check_service(value) }
  end

  newparam(:config_file) do
    desc 'The option file of the plan. It need not exist.'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('config_file', value) }
  end

  newparam(:content) do
    desc 'The content to check in its place. It is never logged.'
    sensitive true
  end

  newparam(:defaults) do
    desc 'Lines for the server that count as if they were read before all option files.'
    defaultto ''
  end

  newparam(:changed) do
    desc 'The settings that were added, changed or removed, each as a key `section/name`.'
    defaultto []
    munge { |value| Array(value) }
  end

  newparam(:secret) do
    desc 'The keys of settings with secret values. These are in no statement and no message, so they need a start.'
    defaultto []
    munge { |value| Array(value) }
  end

  newparam(:needs_start) do
    desc 'A regular expression for variables that are not set in a running server although they are dynamic.'
    defaultto '\Awsrep_'
    munge { |value| Regexp.new(value) }
  end

  newparam(:provider_options) do
    desc 'Options of the Galera library to set, as a hash.'
    defaultto({})
  end

  newparam(:apply, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether to apply the changed settings if the server is Synced. Otherwise they are only checked.'
    defaultto false
  end

  newparam(:probe, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether to take the applied settings back, and fail, if the server refuses an ordinary client with them.'
    defaultto false
  end

  newparam(:warn, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether to warn of changed settings that the server adjusts, or that a later option file overrides.'
    defaultto true
  end

  newproperty(:accepted) do
    desc 'Whether the server accepts the settings and has the dynamic ones; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      provider.summary
    end
  end

  validate do
    missing = %i[config_file content].select { |name| self[name].nil? }
    raise Puppet::Error, "galera_settings needs #{missing.join(' and ')}" unless missing.empty?
  end

  private

  # Puppet can only mark properties, and warns about a parameter.
  def set_sensitive_parameters(names) # rubocop:disable Naming/AccessorMethodName -- Puppet's name
    super(names - [:content])
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_settings, applied_once: true, provider_data: true)
