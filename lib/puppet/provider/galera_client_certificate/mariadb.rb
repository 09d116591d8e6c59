# frozen_string_literal: true

require 'fileutils'
require_relative '../../../puppet_x/galera/mariadb/option'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/system/owned_file'
require_relative '../../../puppet_x/galera/transfer/reload'
require_relative '../../../puppet_x/galera/transfer/site_certificate'
require_relative '../../../puppet_x/plan/expiry'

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
    reload.request(installed.to_s)
    copy.write(pem)
    reload.attempt do
      PuppetX::Galera::Reload.in_server(server, resource[:service]) do
        server.execute("SET SESSION wsrep_on = OFF; FLUSH LOCAL SSL;\n")
      end
    end
  end

  def plan_data
    used = reload.in_use ? OpenSSL::X509::Certificate.new(reload.in_use) : installed
    dates = used && { 'expires' => used.not_after.to_i,
                      'renew_from' => PuppetX::Plan::Expiry.warn_from(used.not_before..used.not_after).to_i }
    dates.to_h.merge('refusal' => @refusal).compact
  end

  private

  def pem
    @pem ||= PuppetX::Galera::SiteCertificate.new(certificate: resource[:certificate], key: resource[:key],
                                                  names: Array(resource[:names])).pem
  end

  def copy
    PuppetX::Galera::OwnedFile.new(resource[:path], resource[:user], 0o600)
  end

  def installed
    OpenSSL::X509::Certificate.new(File.read(resource[:path])) if File.exist?(resource[:path])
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

    option.stem == 'ssl' && (option.off? || %w[0 off false].include?(option.value&.downcase))
  end
end
