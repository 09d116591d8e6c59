# frozen_string_literal: true

# Declares a resource unless the site declares it, too, before or after this call. References with this title then find
# the site's resource. The compilation fails if its `ensure` contradicts the one given here.
#
# @api private
Puppet::Functions.create_function(:'galera::shared_resource', Puppet::Functions::InternalFunction) do
  # @param type The resource type. The module can do without a regular file, but needs a directory.
  # @param title The title, which is also the resource's name.
  # @param attributes The attributes, including `ensure`. None of the others is added to the site's resource.
  # @return [Undef]
  dispatch :shared_resource do
    scope_param
    param "Enum['file', 'package', 'service']", :type
    param 'String[1]', :title
    param 'Hash[String[1], Any]', :attributes
    return_type 'Undef'
  end

  def shared_resource(scope, type, title, attributes)
    shared = call_function('galera::library', 'galera/resources/shared_resources').of(scope.compiler)
    shared.share(type, title, attributes.fetch('ensure')) do
      call_function_with_scope(scope, 'create_resources', type, { title => attributes })
    end
    nil
  end
end
