# frozen_string_literal: true

Puppet::Type.type(:galera_self_signed_certificate).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/member/self_signed_certificate'
require_relative '../../../puppet_x/galera/resources/machine'

Puppet::Type.type(:galera_self_signed_certificate).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def exists?
    certificate.exist?
  end

  def create
    certificate.create
  end

  private

  def certificate
    PuppetX::Galera::SelfSignedCertificate.new(state.path, server.command)
  end
end
