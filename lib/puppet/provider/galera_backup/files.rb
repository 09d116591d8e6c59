# frozen_string_literal: true

Puppet::Type.type(:galera_backup).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/backup/declaration'
require_relative '../../../puppet_x/plan/agent/deferred_values'

# @api private
Puppet::Type.type(:galera_backup).provide(:files) do
  desc 'Files in /etc/galera-backup, on Linux with systemd.'

  def exists?
    declaration.exist?
  end

  def create
    declaration.write(values)
    brief_replica
  end

  def destroy
    declaration.remove
  end

  def settings
    brief_replica unless resource.noop?
    declaration.current?(values) ? :current : :outdated
  end

  def settings=(_settings)
    create
  end

  private

  def declaration
    PuppetX::Galera::Backup::Declaration.new(resource[:name], resource[:launcher])
  end

  def values
    check_alone
    secrets = resource.class.secrets.to_h { |name| [name.to_s, plain(resource[name])] }
    resource[:settings].merge(secrets, replica_settings, 'agent_statedir' => Puppet[:statedir])
  end

  def replica_settings
    own = resource[:settings]['replica'] or return {}
    options = PuppetX::Plan::DeferredValues.resolve(resource[:override_options]) || {}
    secret = plain(options) != options || resource.parameter(:override_options)&.sensitive
    { 'replica' => own.merge('options' => plain(options), 'secret_options' => secret == true) }
  end

  def brief_replica
    return unless resource[:admission]

    require_relative '../../../puppet_x/galera/replica/reporter'
    PuppetX::Galera::Replica::Reporter.brief(resource[:admission], resource[:settings].dig('replica', 'orchestrators'))
  end

  def plain(secret)
    value = PuppetX::Plan::DeferredValues.resolve(secret)
    value = value.unwrap while value.respond_to?(:unwrap)
    return value.map { |inner| plain(inner) } if value.is_a?(Array)

    value.is_a?(Hash) ? value.transform_values { |inner| plain(inner) } : value
  end

  # Each would let the other one's backups expire.
  def check_alone
    others = resource.catalog.resources.grep(resource.class).reject { |other| other.equal?(resource) }
    rival = others.find { |other| other[:ensure] != :absent && place(other) == place(resource) }
    return unless rival

    raise Puppet::Error, "galera::backup '#{rival[:name]}' has the same repository; give each one a folder of its own"
  end

  def place(backup)
    PuppetX::Galera::Backup::Config.new(backup[:settings]).place
  end
end
