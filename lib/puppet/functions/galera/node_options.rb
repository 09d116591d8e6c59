# frozen_string_literal: true

# Returns the settings of MariaDB for a node. It fails if they have lost one that protects the data, to a level of Hiera
# or by replacing the site's, and warns if they lack another of the site's.
#
# @api private
Puppet::Functions.create_function(:'galera::node_options', Puppet::Functions::InternalFunction) do
  # @param options The parameter `override_options`.
  # @param extra The parameter `extra_options`.
  # @return [Hash] The settings by section.
  dispatch :node_options do
    scope_param
    param 'Hash[String, Hash]', :options
    param 'Optional[Hash[String, Hash]]', :extra
  end

  def node_options(scope, options, extra)
    all = options.merge(extra.to_h) do |_, given, added|
      given.reject { |name, _| added.keys.any? { |other| plain(other) == plain(name) } }.merge(added)
    end
    check(scope, options, flat(all))
    all
  end

  def check(scope, options, own)
    title, site = { 'cluster' => '', 'override_options' => {} }.map do |name, default|
      call_function_with_scope(scope, 'galera::site', name, default)
    end
    is_of_site = title == scope['cluster']
    expected = [hidden_in_class(scope), *([site, hidden_in_site(scope)] if is_of_site)]
    refuse_lost(scope, expected.flat_map { |one| flat(one).keys }.uniq - own.keys)
    if is_of_site
      warn_of_dropped(scope, flat(site).keys - own.keys)
    elsif options == site && !scope.resource.parameters[:override_options].line
      refuse_secrets(scope, flat(site), own, title)
    end
  end

  def hidden_in_site(scope)
    site = call_function_with_scope(scope, 'lookup', 'galera::site', { 'default_value' => {} })
    call_function_with_scope(scope, 'galera::hidden_by_level', 'galera::site', site, 'cluster')['override_options']
  end

  # The class is galera::replica itself, or the galera::member that has declared this galera::host.
  def hidden_in_class(scope)
    owner = scope.resource.class? ? scope.resource : scope.catalog.resource('Class[Galera::Member]')
    return if !owner || owner.parameters[:override_options].line

    key = "#{owner.title.downcase}::override_options"
    call_function_with_scope(scope, 'galera::hidden_by_level', key, owner[:override_options])
  end

  # Options for encryption, for who may connect and read files, for the audit log, and for how long logs are kept
  def protects_data?(name)
    name.match?(/ssl|tls|\At(ca|cert|key)\z|encrypt|key_management|audit|expire_logs|password_check/) ||
      %w[bind_address skip_networking require_secure_transport secure_file_priv local_infile].include?(name)
  end

  def refuse_lost(scope, names)
    lost = names.select { |name| protects_data?(name) }
    return if lost.empty?

    raise ArgumentError, "#{place(scope)} would lose #{lost.join(', ')}: its override_options, or its level of " \
                         'Hiera, replace all settings below them. Use extra_options to add a setting. To leave one ' \
                         'out, give it the value undef, or ~ in Hiera'
  end

  def warn_of_dropped(scope, names)
    return if names.empty?

    Puppet.warning("#{place(scope)} lacks #{names.join(', ')} of galera::site, because override_options replaces " \
                   'all of its settings. Use extra_options to add one, or give it the value undef to leave it out')
  end

  def refuse_secrets(scope, site, own, title)
    names = site.select { |name, value| value.respond_to?(:unwrap) && own[name] == value }.keys
    return if names.empty?

    raise ArgumentError, "#{place(scope)} would get the secret #{names.join(', ')} of cluster '#{title}'. Give it " \
                         "its own override_options, or pass override_options => galera::site('override_options')"
  end

  def place(scope)
    "#{scope.resource.ref} on #{scope.compiler.node.name}"
  end

  def flat(options)
    {}.merge(*options.to_h.values.compact).transform_keys { |name| plain(name) }
  end

  def plain(name)
    name.tr('-', '_').delete_prefix('loose_')
  end
end
