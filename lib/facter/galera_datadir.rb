# frozen_string_literal: true

require_relative '../puppet_x/galera/mariadb/server'

# MariaDB's data directory without links, on a node with an AppArmor profile for mariadbd; for the class galera.
Facter.add(:galera_datadir) do
  confine { Process.uid.zero? && File.exist?('/etc/apparmor.d/mariadbd') }
  setcode do
    datadir = PuppetX::Galera::Server.new.datadir
    File.realpath(datadir) if File.directory?(datadir)
  rescue PuppetX::Galera::DatadirLibrary::Unavailable
    nil # on a member, the plan's resource reports that
  end
end
