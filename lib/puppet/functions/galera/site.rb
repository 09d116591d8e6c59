# frozen_string_literal: true

# Returns an entry of the Hiera key `galera::site`, or of its `repository`. Secrets are made Sensitive.
Puppet::Functions.create_function(:'galera::site', Puppet::Functions::InternalFunction) do
  # @param name The entry, or `orchestrator_url` for the URLs of the `orchestrators`.
  # @param default For a site without this entry. Only `cluster` needs one.
  # @return [Any]
  # @example A proxy for the site's cluster
  #   galera::haproxy { galera::site('cluster'): }
  dispatch :site do
    scope_param
    param 'String[1]', :name
    optional_param 'Any', :default
  end

  def site(scope, name, default = nil)
    site = checked_site(scope)
    refuse_hidden(scope, site, name)
    value = entries(site)[name]
    value = default if value.nil?
    if value.nil? && name == 'cluster'
      raise ArgumentError, "#{scope.resource.ref}: expects a value for parameter 'cluster', or galera::site in Hiera"
    end

    secret = value.is_a?(String) && name.match?(/(key|key_id|token|password|proxy)\z/)
    secret ? Puppet::Pops::Types::PSensitiveType::Sensitive.new(value) : value
  end

  def checked_site(scope)
    site = call_function_with_scope(scope, 'lookup', 'galera::site', { 'default_value' => nil }) or return {}
    type = Puppet::Pops::Types::TypeParser.singleton.parse('Galera::Site', loader)
    Puppet::Pops::Types::TypeAsserter.assert_instance_of('galera::site in Hiera', type, site)
    warn_of_hidden(scope, site)
    site
  end

  def entries(site)
    urls = site['orchestrators']&.map { |certname| "https://#{certname}:8146" }
    site.merge(site['repository'].to_h, 'repository' => site.dig('repository', 'url'), 'orchestrator_url' => urls)
  end

  # Hiera takes the first galera::site whole.
  def hidden(scope, site)
    call_function_with_scope(scope, 'galera::hidden_by_level', 'galera::site', site, 'cluster')
  end

  # Without these entries, clients would connect in clear text, and backups would stay on the member's own disk. A node
  # that does not ask for them, such as a proxy, may lack them.
  def refuse_hidden(scope, site, name)
    path = { 'client_tls' => %w[client_tls], 'repository' => %w[repository url] }[name]
    return if !path || site.empty? || site.dig(*path) || !hidden(scope, site).dig(*path)

    raise ArgumentError, "galera::site of #{scope.compiler.node.name} hides #{path.join('.')} of a lower level of " \
                         "Hiera, which #{scope.resource.ref} would use. Repeat it, or write '#{path.last}: ~' to do " \
                         'without it'
  end

  def warn_of_hidden(scope, site)
    top = scope.compiler.topscope
    return if top.instance_variable_defined?(:@galera_site_compared)

    top.instance_variable_set(:@galera_site_compared, true)
    names = paths(hidden(scope, site), site)
    return if names.empty?

    Puppet.warning("galera::site of #{scope.compiler.node.name} hides #{names.join(', ')} of a lower level of " \
                   'Hiera. Repeat them, or use galera::member::extra_options to add a setting')
  end

  def paths(hidden, own)
    hidden.flat_map { |name, inner| own.key?(name) ? paths(inner, own[name]).map { |path| "#{name}.#{path}" } : name }
  end
end
