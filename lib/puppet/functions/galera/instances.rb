# frozen_string_literal: true

# Returns the parameter `instances` of the calling class, and fails if it hides a parameter of a lower level of Hiera.
# The default would replace that parameter, and a member without `keep_for` deletes the backups of all.
#
# @api private
Puppet::Functions.create_function(:'galera::instances', Puppet::Functions::InternalFunction) do
  # @return [Hash[String, Hash]] The parameters by title.
  dispatch :instances do
    scope_param
  end

  def instances(scope)
    key = "#{scope['name']}::instances"
    given = plain(scope['instances'])
    found = given.transform_values(&:to_h)
    # A class that the manifest gives its instances does not get those of Hiera.
    return found if scope.resource.parameters[:instances].line

    hidden = call_function_with_scope(scope, 'galera::hidden_by_level', key, found)
    check_parameters(scope, key, hidden, found)
    check_titles(scope, key, hidden.keys - found.keys)
    found
  end

  def check_parameters(scope, key, hidden, found)
    partly, lost = hidden_parameters(hidden, found).partition { |title, name| found[title].key?(name) }
                                                   .map { |paths| paths.map { |path| path.join('.') } }
    if lost.any?
      raise ArgumentError, "#{complaint(scope, key, lost)}. Otherwise repeat the parameter, or give it the value ~ " \
                           'for its default'
    end
    Puppet.warning(complaint(scope, key, partly.map { |path| "a part of #{path}" })) if partly.any?
  end

  # Title and name of each, for the resources that the node has
  def hidden_parameters(hidden, found)
    hidden.select { |title, _| found.key?(title) && found[title]['ensure'] != 'absent' }
          .flat_map { |title, parameters| [title].product(parameters.keys) }
  end

  # A backup with another title can use the hidden one's repository, and would expire its backups by other rules.
  def check_titles(scope, key, titles)
    return if titles.empty?
    return Puppet.warning(complaint(scope, key, titles)) unless scope['name'] == 'galera::backups'

    raise ArgumentError, "#{complaint(scope, key, titles)}. If the node is not to have that backup, add " \
                         "'#{titles.first}: { ensure: absent }'"
  end

  def complaint(scope, key, names)
    "#{key} of #{scope.compiler.node.name} hides #{names.join(', ')} of a lower level of Hiera. " \
      "To combine the levels, give this key 'merge: deep' in lookup_options"
  end

  def plain(value)
    value.respond_to?(:unwrap) ? value.unwrap : value
  end
end
