# frozen_string_literal: true

# Checks `override_options`, in which a value may be Deferred. Such a value is made Sensitive, because Puppet 8 unwraps
# what a Deferred function returns, and is checked on the agent.
#
# No type alias can describe this: plans use the module's aliases, too, and have no type Deferred.
#
# @api private
Puppet::Functions.create_function(:'galera::checked_options') do
  # @param options The settings by section.
  # @return [Hash] The settings for the plan.
  dispatch :checked_options do
    param 'Hash[String, Hash]', :options
    return_type 'Hash'
  end

  def checked_options(options)
    types = Puppet::Pops::Types
    wanted = types::TypeParser.singleton.parse('Galera::Override_options', loader)
    types::TypeAsserter.assert_instance_of("parameter 'override_options'", wanted, map_deferred(options) { '' })
    map_deferred(options) do |setting, value|
      types::PSensitiveType::Sensitive.new(types::TypeFactory.deferred.create('galera::option_value', [setting, value]))
    end
  end

  def map_deferred(options)
    options.to_h do |section, settings|
      mapped = settings.to_h do |name, value|
        replace = ->(one) { deferred?(one) ? yield("#{name} in [#{section}]", one) : one }
        [name, value.is_a?(Array) ? value.map(&replace) : replace.call(value)]
      end
      [section, mapped]
    end
  end

  def deferred?(value)
    Puppet::Pops::Types::TypeFactory.deferred.instance?(value.respond_to?(:unwrap) ? value.unwrap : value)
  end
end
