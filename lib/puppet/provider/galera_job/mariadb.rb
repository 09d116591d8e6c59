# frozen_string_literal: true

Puppet::Type.type(:galera_job).providify
# All environments of a Puppet Server would share what this file loads.
return if Puppet.run_mode.server?

require_relative '../../../puppet_x/galera/member/job_record'
require_relative '../../../puppet_x/galera/resources/machine'
require_relative '../../../puppet_x/galera/member/workspace'

Puppet::Type.type(:galera_job).provide(:mariadb) do
  include PuppetX::Galera::Machine

  desc 'MariaDB run by systemd, on Linux.'

  def ensure
    last = record.summary
    now = last['state'] if last && last['id'] == resource[:id]
    return %w[running interrupted done].include?(now) ? :started : :cancelled if resource[:ensure] == :cancelled

    [nil, 'interrupted'].include?(now) ? :absent : :started
  end

  def ensure=(value)
    value == :cancelled ? cancel : start
  end

  private

  def start
    request = %w[service member members options context].to_h { |name| [name, resource[name]] }
    record.start(resource[:id], request.compact)
  end

  def cancel
    record.stop
    PuppetX::Galera::Restore::Workspace.new(server.datadir).discard if resource[:name] == 'restore'
    record.update('state' => 'cancelled', 'progress' => nil)
  end

  def record
    @record ||= PuppetX::Galera::Background::JobRecord.new(resource[:name], state)
  end
end
