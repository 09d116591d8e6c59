# frozen_string_literal: true

module PuppetX
  module Plan
    # Calls the Deferred functions inside a value. Without `preprocess_deferred`, the default from Puppet 8 on, Puppet
    # only calls those that are a whole attribute, and not before it evaluates the resource.
    module DeferredValues
      module_function

      def resolve(value)
        case value
        when Array then value.map { |element| resolve(element) }
        when Hash then value.transform_values { |element| resolve(element) }
        when Puppet::Pops::Types::PSensitiveType::Sensitive
          inner = resolve(value.unwrap)
          inner.is_a?(value.class) ? inner : value.class.new(inner) # the function may return a Sensitive itself
        else
          value.class.name.to_s.end_with?('::DeferredValue') ? call(value) : value # no such class before Puppet 7.17
        end
      end

      def call(deferred)
        deferred.resolve
      rescue StandardError => e
        raise Puppet::Error, 'a Deferred function in its parameters failed. It is called before the first resource ' \
                             "of the run, so everything it needs must already exist: #{e.message}"
      end
      private_class_method :call
    end
  end
end
