# frozen_string_literal: true

# Returns the entries of a key that only lower levels of Hiera have, and that the node lacks without a merge.
#
# @api private
Puppet::Functions.create_function(:'galera::hidden_by_level', Puppet::Functions::InternalFunction) do
  # @param key The key.
  # @param value What the node has got.
  # @param identity An entry in which the lowest level differs if it describes something else, and so loses nothing.
  # @return [Hash] Those entries, nested as in Hiera, such as `{ 'nightly' => { 'keep_for' => '90d' } }`.
  dispatch :hidden_by_level do
    scope_param
    param 'String', :key
    param 'Hash', :value
    optional_param 'String', :identity
  end

  # In a reversed merge, the lowest level wins.
  def hidden_by_level(scope, key, value, identity = nil)
    all = call_function_with_scope(scope, 'lookup', key, { 'merge' => 'reverse_deep', 'default_value' => {} })
    all = all.unwrap if all.respond_to?(:unwrap)
    identity && all[identity] != value[identity] ? {} : missing(all, value)
  rescue Puppet::Error => e
    Puppet.info("the lower levels of #{key} cannot be read: #{e.class}")
    {}
  end

  def missing(all, own)
    return {} unless all.is_a?(Hash) && own.is_a?(Hash)

    all.to_h { |name, value| [name, own.key?(name) ? missing(value, own[name]) : value] }
       .reject { |name, inner| own.key?(name) && inner.empty? }
  end
end
