# frozen_string_literal: true

# Returns the settings of MariaDB for a node, and warns if they lack some of the site's.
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
    title, site = { 'cluster' => '', 'override_options' => {} }.map do |name, default|
      call_function_with_scope(scope, 'galera::site', name, default)
    end
    text = title == scope['cluster'] ? dropped(flat(site), flat(all)) : shared(flat(site), flat(all), title)
    Puppet.warning("#{scope.resource.ref} on #{scope.compiler.node.name} #{text}") if text
    all
  end

  def dropped(site, own)
    names = site.keys - own.keys
    return if names.empty?

    "lacks #{names.join(', ')} of galera::site, because override_options replaces all of its settings. Use " \
      'extra_options to add one, or give it the value undef to leave it out'
  end

  def shared(site, own, title)
    names = site.select { |name, value| value.respond_to?(:unwrap) && own[name] == value }.keys
    "gets the secret #{names.join(', ')} of cluster '#{title}'. Give it its own override_options" if names.any?
  end

  def flat(options)
    {}.merge(*options.values).transform_keys { |name| plain(name) }
  end

  def plain(name)
    name.tr('-', '_').delete_prefix('loose_')
  end
end
