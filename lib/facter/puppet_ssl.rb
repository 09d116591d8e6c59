# frozen_string_literal: true

# Where this node's Puppet has its certificates, as its settings say it; for galera::orchestrator.
Facter.add(:puppet_ssl) do
  setcode do
    next unless defined?(Puppet) && Puppet.respond_to?(:settings)

    # An agent that checks no revocation has no list. The host of the CA has one all the same.
    list = Puppet[:hostcrl] if Puppet[:certificate_revocation] || File.exist?(Puppet[:hostcrl])
    { 'directory' => Puppet[:ssldir], 'certificate' => Puppet[:hostcert], 'private_key' => Puppet[:hostprivkey],
      'ca' => Puppet[:localcacert], 'crl' => list, 'revocation' => Puppet[:certificate_revocation].to_s }.compact
  end
end
