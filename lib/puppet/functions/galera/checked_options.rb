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
    options.each_value { |settings| settings.each { |name, value| check_text(name, value) } }
    map_deferred(options) do |setting, value|
      types::PSensitiveType::Sensitive.new(types::TypeFactory.deferred.create('galera::option_value', [setting, value]))
    end
  end

  def check_text(name, value)
    placeholder = call_function('galera::library', 'galera/system/placeholder')
    [value].flatten.each { |one| placeholder.refuse("override_options: #{name}", one) }
    meant = call_function('galera::library', 'galera/resources/yaml_values').meant(name, value) or return

    raise ArgumentError, "override_options: MariaDB refuses #{value} for #{name}. YAML may have converted it: " \
                         "write '#{meant}' with the quotes"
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
