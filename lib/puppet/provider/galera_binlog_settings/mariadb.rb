# frozen_string_literal: true

Puppet::Type.type(:galera_binlog_settings).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require 'fileutils'
require_relative '../../../puppet_x/galera/backup/logs/settings'
require_relative '../../../puppet_x/galera/system/durable'
require_relative '../../../puppet_x/galera/mariadb/server'
require_relative '../../../puppet_x/galera/snapshot/data_settings'

Puppet::Type.type(:galera_binlog_settings).provide(:mariadb) do
  desc 'MariaDB on Linux.'

  def archiving
    content.empty? ? :off : :on
  end

  def archiving=(_value)
    if wanted.empty?
      PuppetX::Galera::Durable.unlink(resource[:path])
    else
      return if resource[:dynamic] && !set_in_server

      FileUtils.mkdir_p(File.dirname(resource[:path]), mode: 0o755)
      PuppetX::Galera::Durable.write(resource[:path], wanted)
    end
  end

  def current?
    wanted == content
  end

  def names
    wanted.scan(/^(\w+) =/).flatten
  end

  private

  def server
    @server ||= PuppetX::Galera::Server.new(resource[:service])
  end

  # A failure must not keep the member's plan from running.
  def set_in_server
    server.execute("SET GLOBAL #{wanted.lines(chomp: true).grep(/ = /).join(', ')};\n") if server.status.sql != 'none'
    true
  rescue Puppet::Error => e
    resource.warning("cannot set #{names.join(', ')} now, so the next run tries again: #{e.message}")
    false
  end

  def content
    File.exist?(resource[:path]) ? File.read(resource[:path], encoding: Encoding::UTF_8).scrub : ''
  end

  def wanted
    @wanted ||= resource[:archiving] == :on ? needed : ''
  end

  def needed
    settings = PuppetX::Galera::Backup::Logs::Settings.new(
      server.options, content,
      PuppetX::Galera::Snapshot::DataSettings.all_of_catalog(resource.catalog), Puppet[:certname]
    )
    return unchanged("#{settings.conflicts.join('; ')}. Correct these settings") if settings.conflicts.any?

    resource[:dynamic] ? settings.dynamic_content : settings.content
  rescue PuppetX::Galera::Server::Unreadable => e
    unchanged(e.message)
  end

  def unchanged(reason)
    resource.warning("binary logs cannot be archived: #{reason}") unless resource[:dynamic]
    content
  end
end
