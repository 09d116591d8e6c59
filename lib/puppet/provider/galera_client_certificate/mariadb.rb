# frozen_string_literal: true

require 'fileutils'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/mariadb/unit'
require_relative '../../../puppet_x/galera/system/owned_file'
require_relative '../../../puppet_x/galera/transfer/site_certificate'
require_relative '../../../puppet_x/plan/expiry'

Puppet::Type.type(:galera_client_certificate).provide(:mariadb) do
  desc 'MariaDB run by systemd, on Linux.'

  def current
    check_settings
    copy.right?(pem) && !File.exist?(unread) ? :true : :false
  rescue PuppetX::Galera::SiteCertificate::Unfit => e
    @refusal = e.message
    raise
  end

  def current=(_value)
    FileUtils.mkdir_p(File.dirname(resource[:path]), mode: 0o755)
    PuppetX::Galera::Durable.write(unread, installed.to_s) unless File.exist?(unread)
    copy.write(pem)
    PuppetX::Galera::Durable.unlink(unread) if reload
  end

  def plan_data
    used = File.size?(unread) ? OpenSSL::X509::Certificate.new(File.read(unread)) : installed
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

  # It has the previous certificate while a running server may still use that.
  def unread
    "#{resource[:path]}.unread"
  end

  def server
    @server ||= PuppetX::Galera::Server.new(resource[:service])
  end

  # The last option counts.
  def check_settings
    own = "--ssl_cert=#{resource[:path]}"
    later = server.options.drop_while { |option| option != own }.drop(1)
    rival = later.grep(/\A--(loose[-_])?(ssl[-_](cert|key)=|(skip|disable)[-_]ssl\z|ssl=(0|off|false)\z)/i)
                 .find { |option| !option.end_with?("=#{resource[:path]}") }
    raise PuppetX::Galera::SiteCertificate::Unfit, "another option file overrides them: remove #{rival}" if rival
  end

  # Returns whether no server uses the previous certificate any more. One that is starting takes no SQL yet.
  def reload
    return !PuppetX::Galera::Unit.new(resource[:service]).look.running? if server.status.sql == 'none'

    server.execute("SET SESSION wsrep_on = OFF; FLUSH LOCAL SSL;\n")
    true
  end
end
