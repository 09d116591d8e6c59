# frozen_string_literal: true

require_relative '../../../puppet_x/galera/system/command'
require_relative '../../../puppet_x/galera/transfer/member_certificate'
require_relative '../../../puppet_x/galera/mariadb/server'

Puppet::Type.type(:galera_certificate).provide(:mariadb) do
  desc 'MariaDB on Linux; the certificate of the node is that of Puppet.'

  def current
    files.current? ? :true : :false
  end

  def current=(_value)
    files.write { resource[:restart] ? restart(resource[:restart]) : reload }
  end

  private

  # A server that gives no answer may encrypt its replication.
  def reload
    server = PuppetX::Galera::Server.new
    status = server.status
    reload_tls(server) if status.encrypts?
    return if %w[ok none].include?(status.sql)

    raise Puppet::Error, "the database server still uses its old certificate: #{status.reason}"
  end

  # With the plugin wsrep-provider, which MariaDB 11.8 loads, each option of Galera is a variable of its own.
  def reload_tls(server)
    server.execute("SET GLOBAL wsrep_provider_options = 'socket.ssl_reload=1';\n")
  rescue Puppet::Error => e
    raise unless PuppetX::Galera::ClientWords.number(e.message) == 1210 # ER_WRONG_ARGUMENTS

    server.execute("SET GLOBAL wsrep_provider_socket_ssl_reload = 1;\n")
  end

  # garbd's unit allows two minutes for a stop.
  def restart(service)
    result = PuppetX::Galera::Command.run('systemctl', 'try-restart', service, timeout: 150)
    raise Puppet::Error, "#{service} was not restarted for the new certificate: #{result.complaint}" unless result.ok?
  end

  def files
    @files ||= PuppetX::Galera::MemberCertificate.new(resource[:directory], resource[:user], group: resource[:group])
  end
end
