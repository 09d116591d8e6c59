# frozen_string_literal: true

Puppet::Type.type(:galera_upgrade_check).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/upgrade/upgrade_check'

Puppet::Type.type(:galera_upgrade_check).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def passed
    @target = PuppetX::Galera::Release.parse(resource[:version] == 'latest' ? latest : resource[:version])
    return :true unless @target

    @check = PuppetX::Galera::UpgradeCheck.new(from: running, to: @target, options: server.options, others: others)
    @check.warnings.each { |text| resource.warning(text) }
    @check.refusals.empty? ? :true : :false
  end

  def passed=(_value)
    raise Puppet::Error, "#{resource[:package]} is left as it is: #{@check.refusals.join('; ')}"
  end

  def plan_data
    { 'release' => @target&.to_s }
  end

  private

  def latest
    Puppet::Type.type(:package).new(name: resource[:package], ensure: :latest).provider.latest
  end

  def running
    PuppetX::Galera::Release.parse(server.status.version) or
      raise Puppet::Error, "cannot check the upgrade: #{unit.name} does not answer SQL queries"
  end

  def others
    Array(resource[:releases]).filter_map { |version| PuppetX::Galera::Release.parse(version) }
  end
end
