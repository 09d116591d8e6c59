# frozen_string_literal: true

Puppet::Type.type(:galera_certificate).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require 'securerandom'
require_relative '../../../puppet_x/galera/mariadb/unit'
require_relative '../../../puppet_x/galera/system/command'
require_relative '../../../puppet_x/galera/transfer/member_certificate'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/tuning/assignments'
require_relative '../../../puppet_x/galera/tuning/variables'

Puppet::Type.type(:galera_certificate).provide(:mariadb) do
  desc 'MariaDB on Linux.'

  def current
    (!foreign_files || files.adopted?(invocation)) && files.current? ? :true : :false
  end

  def current=(_value)
    files.adopt(foreign_files, invocation, server.datadir) if foreign_files
    files.write(invocation) { resource[:restart] ? restart(resource[:restart]) : reload }
  end

  def plan_data
    files.add_holders(Array(resource[:holders])) unless resource.noop?
    state = foreign_files ? files.state.merge('loaded' => false) : files.state
    state.merge('entropy' => Puppet::Pops::Types::PSensitiveType::Sensitive.new(SecureRandom.hex(32)))
  end

  private

  # Of the running server, or nil
  def invocation
    unit = PuppetX::Galera::Unit.new(resource[:service]).look if resource[:service]
    unit.invocation if unit&.running?
  end

  # The site's own files, with which the server of an adopted cluster may still run; otherwise nil
  def foreign_files
    return @foreign_files if defined?(@foreign_files)

    found = server.status.tls_files if files.first_keys? && invocation
    @foreign_files = (found if found && files.foreign?(found))
  end

  def server
    @server ||= PuppetX::Galera::Server.new
  end

  def reload
    PuppetX::Galera::Reload.in_server(server, resource[:service]) { |status| reload_tls(server) if status.encrypts? }
  end

  def reload_tls(server)
    variables = PuppetX::Galera::Tuning::Variables.new(server)
    PuppetX::Galera::Tuning::ProviderAssignment.new(variables, 'socket.ssl_reload', '1').apply
  end

  # garbd's unit allows two minutes for a stop.
  def restart(service)
    result = PuppetX::Galera::Unit.new(service).control('try-restart', timeout: 150)
    raise Puppet::Error, "#{service} was not restarted for the new certificate: #{result.complaint}" unless result.ok?

    true
  end

  def files
    @files ||= PuppetX::Galera::MemberCertificate.new(resource[:directory], resource[:user],
                                                      group: resource[:group], keys: resource[:keys])
  end
end
