# frozen_string_literal: true

# Checks a parameter of the calling class or defined type. Its error shows a valid value, where that of a data type
# would show a regular expression.
#
# @api private
Puppet::Functions.create_function(:'galera::checked', Puppet::Functions::InternalFunction) do
  # @param kind What the parameter holds, such as `duration` or `path`.
  # @param name The parameter, or `PARAMETER.KEY` for an entry of a hash.
  # @return [Any] Its value in the standard spelling, such as `20M` for `20 MB`. A duration is in seconds.
  dispatch :checked do
    scope_param
    param 'String', :kind
    param 'String', :name
  end

  def checked(scope, kind, name)
    forms = call_function('galera::library', 'galera/resources/parameter_forms')
    type, wanted = forms::KINDS.fetch(kind)
    given = name.split('.').reduce(scope) { |holder, key| holder[key] }
    value = forms.normalize(kind, given)
    return value if value.nil? || (instance?(type, value) && forms.valid?(kind, value, given))

    shown = ", not #{given.inspect}" unless given.inspect.match?(forms::CREDENTIALS)
    raise ArgumentError, "#{scope.resource.ref}: #{name} must be #{wanted}#{shown}#{forms.hint(kind, given)}"
  end

  def instance?(type, value)
    Puppet::Pops::Types::TypeParser.singleton.parse(type, loader).instance?(value)
  end
end
