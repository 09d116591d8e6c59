# frozen_string_literal: true

Puppet::Type.type(:galera_sst_account).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/system/node_certificate'
require_relative '../../../puppet_x/galera/transfer/sealed'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/transfer/sst_account'

Puppet::Type.type(:galera_sst_account).provide(:mariadb) do
  desc 'MariaDB on Linux, accessed as root.'

  # Nothing is to be made or removed where the server is not Synced: whoever wants it asks another member.
  def ensure
    @sealed = nil
    @reason = nil
    status = server.status
    unless status.synced?
      @reason = status.reason || "the database server is not Synced (#{status.local_state || 'no answer'})"
      Puppet.notice("#{resource.ref}: refused: #{@reason}")
      return resource[:ensure]
    end

    resource[:ensure] == :absent && !account.exist?(server) ? :absent : :made_before
  end

  def ensure=(value)
    value == :absent ? account.drop(server) : make
  rescue Puppet::Error => e
    @reason = e.message
    raise
  end

  def summary
    "created account #{resource[:name]} and encrypted its password for #{@readers} certificate(s)"
  end

  def plan_data
    { 'account' => resource[:name], 'ensure' => resource[:ensure].to_s, 'sealed' => @sealed, 'reason' => @reason }
  end

  private

  def make
    good = resource[:certificates].select { |pem| good?(pem) }
    raise Puppet::Error, "cannot encrypt the account's password: no member has a valid certificate" if good.empty?

    @sealed = PuppetX::Galera::Sealed.seal(account.create(server), good)
    @readers = good.length
  end

  def good?(pem)
    objection = PuppetX::Galera::NodeCertificate.objection(pem)
    Puppet.warning("#{resource.ref}: #{objection}; its owner does not get the password") if objection
    objection.nil?
  end

  def account
    PuppetX::Galera::SstAccount.new(resource[:name])
  end

  def server
    @server ||= PuppetX::Galera::Server.new
  end
end
