# frozen_string_literal: true

# Checks a password, also on the agent as the result of a Deferred function. An error does not show the value.
#
# @api private
Puppet::Functions.create_function(:'galera::password_line') do
  # @param parameter The name of the parameter, for the error message.
  # @param value The password.
  # @return [String] The password without the line end that a file usually has.
  dispatch :password_line do
    param 'String', :parameter
    param 'Any', :value
    return_type 'String'
  end

  def password_line(parameter, value)
    value = value.unwrap while value.respond_to?(:unwrap)
    call_function('galera::library', 'galera/system/placeholder').refuse(parameter, value)
    line = value[/\A([^\r\n]+)[\r\n]*\z/, 1] if value.is_a?(String)
    line or raise Puppet::Error, "#{parameter} must be one line of text, and not empty"
  end
end
