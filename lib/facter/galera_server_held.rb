# frozen_string_literal: true

# Whether `apt-mark hold` keeps MariaDB's server at its version; for galera::host.
Facter.add(:galera_server_held) do
  confine { File.exist?('/usr/sbin/mariadbd') && Facter::Core::Execution.which('dpkg') }
  setcode { true if Facter::Core::Execution.execute("dpkg --get-selections 'mariadb-server*' 2>&1").match?(/\shold$/) }
end
