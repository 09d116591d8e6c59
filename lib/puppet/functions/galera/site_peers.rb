# frozen_string_literal: true

# Returns the site's `proxies` or `monitors` as the orchestrator's rules need them.
#
# @api private
Puppet::Functions.create_function(:'galera::site_peers', Puppet::Functions::InternalFunction) do
  # @param role `proxies` or `monitors`.
  # @param certname With it, only the entries that match it are returned.
  # @return [Array[String]] Certnames and patterns in lower case, and regular expressions between slashes.
  dispatch :site_peers do
    scope_param
    param 'String', :role
    optional_param 'String', :certname
  end

  def site_peers(scope, role, certname = nil)
    peers = call_function_with_scope(scope, 'galera::site', role, []).map do |peer|
      expression(peer, role) ? peer : peer.downcase
    end
    return peers unless certname

    peers.select { |peer| expression(peer, role)&.match?(certname) || File.fnmatch?(peer, certname) }
  end

  def expression(peer, role)
    peer[%r{\A/(.+)/\z}, 1]&.then { |source| /\A(?:#{source})\z/ }
  rescue RegexpError
    raise ArgumentError, "galera::site: #{peer} in '#{role}' is no valid regular expression. Write a pattern " \
                         "such as '*.example.com' without slashes"
  end
end
