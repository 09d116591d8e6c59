# frozen_string_literal: true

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

  def content
    File.exist?(resource[:path]) ? File.read(resource[:path], encoding: Encoding::UTF_8).scrub : ''
  end

  def wanted
    @wanted ||= resource[:archiving] == :on ? needed : ''
  end

  def needed
    settings = PuppetX::Galera::Backup::Logs::Settings.new(
      PuppetX::Galera::Server.new(resource[:service]).options, content,
      PuppetX::Galera::Snapshot::DataSettings.all_of_catalog(resource.catalog), Puppet[:certname]
    )
    settings.conflicts.empty? ? settings.content : unchanged("#{settings.conflicts.join('; ')}. Correct these settings")
  rescue PuppetX::Galera::Server::Unreadable => e
    unchanged(e.message)
  end

  def unchanged(reason)
    resource.warning("binary logs cannot be archived: #{reason}")
    content
  end
end
