# frozen_string_literal: true

Puppet::Type.type(:galera_client_certificate).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require 'fileutils'
require_relative '../../../puppet_x/galera/mariadb/option'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/system/owned_file'
require_relative '../../../puppet_x/galera/transfer/reload'
require_relative '../../../puppet_x/galera/transfer/site_certificate'
require_relative '../../../puppet_x/plan/agent/expiry'

Puppet::Type.type(:galera_client_certificate).provide(:mariadb) do
  desc 'MariaDB run by systemd, on Linux.'

  def current
    check_settings
    copy.right?(pem) && !reload.pending? ? :true : :false
  rescue PuppetX::Galera::SiteCertificate::Unfit => e
    @refusal = e.message
    raise
  end

  def current=(_value)
    FileUtils.mkdir_p(File.dirname(resource[:path]), mode: 0o755)
    last_good = read_copy
    reload.request(installed&.to_pem.to_s)
    copy.write(pem)
    reload.attempt { PuppetX::Galera::Reload.in_server(server, resource[:service]) { load_copy(last_good) } }
  end

  def plan_data
    used = (PuppetX::Galera::CertificateChain.parse(reload.in_use.to_s) || installed)&.first_to_expire
    dates = used && { 'expires' => used.not_after.to_i,
                      'renew_from' => PuppetX::Plan::Expiry.warn_from(used.not_before..used.not_after).to_i }
    dates.to_h.merge('refusal' => @refusal).compact
  end

  private

  def pem
    @pem ||= PuppetX::Galera::SiteCertificate.new(certificate: resource[:certificate], key: resource[:key],
                                                  names: Array(resource[:names])).pem(installed)
  end

  # The server's TLS library may refuse what Puppet's accepts, and the server would not start with that copy.
  def load_copy(last_good)
    server.execute("SET SESSION wsrep_on = OFF; FLUSH LOCAL SSL;\n")
  rescue Puppet::Error => e
    copy.write(last_good) if last_good
    @refusal = "the database server has not loaded them: #{e.message}"
    raise
  end

  def copy
    PuppetX::Galera::OwnedFile.new(resource[:path], resource[:user], 0o600)
  end

  def installed
    PuppetX::Galera::CertificateChain.parse(read_copy.to_s)
  end

  def read_copy
    File.binread(resource[:path]) if File.exist?(resource[:path])
  end

  def reload
    PuppetX::Galera::Reload.new("#{resource[:path]}.unread")
  end

  def server
    @server ||= PuppetX::Galera::Server.new(resource[:service])
  end

  # The last option counts.
  def check_settings
    own = "--ssl_cert=#{resource[:path]}"
    later = server.options.drop_while { |option| option != own }.drop(1)
    rival = later.find { |text| overrides?(PuppetX::Galera::Option.new(text)) }
    raise PuppetX::Galera::SiteCertificate::Unfit, "another option file overrides them: remove #{rival}" if rival
  end

  def overrides?(option)
    return option.value != resource[:path] if %w[ssl_cert ssl_key].include?(option.name)

    option.stem == 'ssl' && option.turned_off?
  end
end
