# frozen_string_literal: true

Puppet::Type.type(:galera_sst_secret).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/transfer/sealed'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/transfer/sst_account'
require_relative '../../../puppet_x/galera/transfer/sst_method'

Puppet::Type.type(:galera_sst_secret).provide(:mariadb) do
  desc 'MariaDB on Linux; the private key of the node is that of Puppet.'

  def account
    PuppetX::Galera::SstMethod.check(resource[:sst_method])
    current = file.account
    return current || :absent if resource[:sealed].nil? || current == resource[:account]

    @auth = PuppetX::Galera::Sealed.open(resource[:sealed])
    return current || :absent if @auth

    Puppet.warning("#{resource.ref}: cannot decrypt the password of account #{resource[:account]}: it was not " \
                   "encrypted for this node's current certificate")
    :sealed_for_others
  end

  def account=(name)
    unless @auth.start_with?("#{name}:")
      raise Puppet::Error, "the decrypted credentials are not for account #{name}; nothing was written"
    end

    file.write(@auth)
  ensure
    @auth = nil
  end

  def privileges
    outdated = checks? && server.status.synced? && database_account.outdated?(server)
    outdated ? :incomplete : :complete
  end

  def privileges=(_value)
    database_account.update(server)
  end

  def plan_data
    { 'account' => file.account, 'accepted' => accepted }
  end

  private

  def checks?
    resource[:check] == :true && file.account
  end

  def accepted
    server.admits?(*file.entry) if checks?
  end

  def database_account
    PuppetX::Galera::SstAccount.new(file.account)
  end

  def server
    @server ||= PuppetX::Galera::Server.new
  end

  def file
    PuppetX::Galera::SstSecretFile.new(resource[:path], resource[:user])
  end
end
