# frozen_string_literal: true

# Checks the result of a Deferred function in `override_options`, on the agent. An error does not show the value.
#
# @api private
Puppet::Functions.create_function(:'galera::option_value') do
  # @param setting The name of the setting, for the error message.
  # @param value The result.
  # @return [String] The value as text, without the line end that a file usually has.
  dispatch :option_value do
    param 'String', :setting
    param 'Any', :value
    return_type 'String'
  end

  def option_value(setting, value)
    value = value.unwrap while value.respond_to?(:unwrap)
    call_function('galera::library', 'galera/system/placeholder').refuse("override_options: #{setting}", value)
    text = value.to_s.chomp if [String, Numeric, TrueClass, FalseClass].any? { |kind| value.is_a?(kind) }
    return text if text && !text.match?(/[\n\0]/)

    raise Puppet::Error, "override_options: the Deferred function of #{setting} must return one line of text, a " \
                         "number or a Boolean, but returned #{text ? 'several lines' : value.class}"
  end
end
