# frozen_string_literal: true

require_relative '../mysql_by_client'

Puppet::Type.type(:mysql_user).provide(:client, parent: Puppet::Provider::MysqlByClient) do
  commands client: 'mariadb'

  def self.instances
    names = column("SELECT CONCAT(User, '@', Host) FROM mysql.user WHERE Host != ''")
    names.map { |name| new(name: name, ensure: :present) }
  end

  def self.prefetch(resources)
    prefetch_by("SELECT CONCAT(User, '@', Host) FROM mysql.user", resources)
  end

  def create
    run("CREATE USER #{self.class.account(resource[:name])} IDENTIFIED BY PASSWORD " \
        "#{self.class.quoted(resource[:password_hash])}")
  end

  def destroy
    run("DROP USER #{self.class.account(resource[:name])}")
  end
end
