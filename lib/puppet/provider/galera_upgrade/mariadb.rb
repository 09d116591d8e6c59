# frozen_string_literal: true

Puppet::Type.type(:galera_upgrade).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/upgrade/table_upgrade'

Puppet::Type.type(:galera_upgrade).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def upgraded
    upgrade.needed? ? :false : :true
  end

  def upgraded=(_value)
    upgrade.run
  end

  private

  def upgrade
    @upgrade ||= PuppetX::Galera::TableUpgrade.new(server, server_pids: unit.look.pids)
  end
end
