# frozen_string_literal: true

# What an administrator has set on a machine long before the module came: for the agent, and for the database.

module Lab
  # A member that has it.
  class Scenario
    # The proxy is for other hosts, and nobody listens there.
    OWN_PUPPET_SETTINGS = <<~CONF.freeze
      server_list = #{Settings.certname(Settings::SERVER)}:8140
      certificate_revocation = leaf
      http_proxy_host = 127.0.0.1
      http_proxy_port = 9
      no_proxy = localhost, .#{Settings::DOMAIN}
    CONF
    OWN_SOCKET = '/var/lib/mysql/own.sock'
    OWN_LOG = '/var/lib/mysql/own.err'
    OWN_DATABASE_SETTINGS = <<~CONF.freeze
      log_error = #{OWN_LOG}
      socket = #{OWN_SOCKET}
      [client]
      socket = #{OWN_SOCKET}
    CONF

    private

    # Before its first run. `values`: the rest of the member's own data.
    def give_own_settings(machine, values = {})
      file = "#{machine.platform.confdir}/puppet.conf"
      machine.write(file, File.read(File.join(machine.disk, file)) + OWN_PUPPET_SETTINGS)
      server.environment.write_node(machine.certname, values.merge('extra_settings' => OWN_DATABASE_SETTINGS))
    end

    def expect_own_settings(machine)
      said = Status.query(machine, 'SELECT @@socket, @@log_error').to_s.split
      expect said == [OWN_SOCKET, OWN_LOG], "#{machine.name} runs with #{said}, not with the settings of its own"
      expect File.read(File.join(machine.disk, OWN_LOG)).include?('WSREP'), "#{machine.name} writes its log elsewhere"
    end
  end
end
