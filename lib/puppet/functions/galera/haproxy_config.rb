# frozen_string_literal: true

# Puts the members of a cluster into the configuration of `galera::haproxy`. It runs on the agent, as a `Deferred`.
#
# @api private
Puppet::Functions.create_function(:'galera::haproxy_config') do
  # @param template The configuration, whose lines between `# each member` and `# end` are repeated.
  # @param source `cluster`, `orchestrator`, `member_port`, `health_port`, and the `path` of the present configuration.
  # @return [String]
  dispatch :haproxy_config do
    param 'String', :template
    param 'Hash[String, Data]', :source
    return_type 'String'
  end

  def haproxy_config(template, source)
    require_relative '../../../puppet_x/galera/resources/haproxy_config'
    PuppetX::Galera::HaproxyConfig.new(source).fill(template)
  end
end
