# frozen_string_literal: true

# Whether needrestart is installed; for galera::needrestart and galera::haproxy.
Facter.add(:galera_needrestart) do
  setcode { true if %w[conf.d restart.d].all? { |name| File.directory?("/etc/needrestart/#{name}") } }
end
