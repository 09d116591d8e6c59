# frozen_string_literal: true

require_relative 'values'

module Sites
  # The class that a site writes for one node, and the data that it needs. Each habit is chosen independently.
  class Profile
    # Classes that declare resources from the parameter `instances`.
    LISTS = { 'galera::backup' => 'galera::backups', 'galera::cluster' => 'galera::clusters',
              'galera::haproxy' => 'galera::proxies' }.freeze
    DEFERRED = Puppet::Pops::Types::TypeFactory.deferred
    Code = Struct.new(:text)

    # +levels+: those of Hiera that the node sees, the highest first.
    def initialize(dice, values, hiera, signatures, levels)
      @dice = dice
      @values = values
      @hiera = hiera
      @signatures = signatures
      @levels = levels
      @lines = []
      @keys = {} # the module's keys that the node has in Hiera
      @variables = []
    end

    def declare_class(definition, parameters)
      level = @dice.pick(@levels)
      passed = @dice.some(parameters, @dice.pick([0, 0.5, 1]))
      parameters.each { |name, value| bind(definition, name, value, level) unless passed.key?(name) }
      @variables.concat(parameters.keys.map { |name| "#{definition.name}::#{name}" })
      return @lines << "#{@dice.pick(%w[include contain])} #{definition.name}" if passed.empty?

      @lines << "class { '#{definition.name}':\n#{attributes(arguments(definition, passed, level))}}"
    end

    # +instances+: parameters by title.
    def declare_resources(definition, instances)
      list = LISTS[definition.name]&.then { |name| @signatures[name] }
      return declare_list(list, instances) if list && @dice.chance(0.25)

      defaults = shared(instances)
      own = instances.transform_values { |given| given.reject { |name, value| defaults[name] == value } }
      write = @dice.pick(%i[with_resource_defaults with_default_body with_splat with_create_resources])
      @lines << send(write, definition, arguments(definition, defaults, @levels.first), own)
    end

    def to_puppet(name)
      reads = @dice.some(@keys, @dice.pick([0, 0.5, 1])).map { |key, value| lookup(key, value) }
      reads += @dice.some(@variables, 0.1).map { |variable| ["variable-#{variable}", "$#{variable}", false] }
      body = @lines + reads.each_with_index.map { |read, index| use(index, *read) }
      "class #{name} {\n#{body.join("\n\n").gsub(/^(?=.)/, '  ')}\n}\n"
    end

    private

    # For Puppet's automatic lookup. A lower level may have another value, which is hidden or merged.
    def bind(definition, name, value, level)
      key = "#{definition.name}::#{name}"
      type = definition.types.fetch(name)
      @hiera.make_sensitive(key) if value.is_a?(Secret) && (!type.instance?(value.text) || @dice.chance(0.5))
      level = @levels.first if name == 'cluster'
      store(level, key, value)
      return if level == @levels.last || %w[cluster ensure repository].include?(name) || @dice.chance(0.6)

      @hiera.set(@levels[@levels.index(level) + 1], key, @values.draw(key, type)) unless value.is_a?(Secret)
      @hiera.maybe_merge(key, value)
    end

    def store(level, key, value, plain: false)
      @hiera.set(level, key, value, plain: plain)
      @keys[key] = value if key.start_with?('galera::')
    end

    def declare_list(list, instances)
      key = "#{list.name}::instances"
      store(@levels.first, key, instances, plain: @hiera.sensitive?(key))
      @hiera.maybe_merge(key, instances) if @dice.chance(0.3)
      @lines << "include #{list.name}"
    end

    # What one resource has may become the default of all. Secrets mostly do, so that they are written once.
    def shared(instances)
      return {} if @dice.chance(0.2)

      {}.merge(*instances.values).select { |_, value| @dice.chance(value.is_a?(Secret) ? 0.8 : 0.3) }
    end

    def with_resource_defaults(definition, defaults, own)
      resources = own.map { |title, given| "#{definition.name} { '#{title}':\n#{body(definition, given)}}" }
      reference = definition.name.gsub(/\b[a-z]/, &:upcase)
      [("#{reference} {\n#{attributes(defaults)}}" if defaults.any?), *resources].compact.join("\n")
    end

    def with_default_body(definition, defaults, own)
      bodies = own.map { |title, given| "'#{title}':\n#{body(definition, given)};\n" }
      "#{definition.name} {\ndefault:\n#{attributes(defaults)};\n#{bodies.join}}"
    end

    def with_splat(definition, defaults, own)
      <<~PUPPET.chomp
        each(#{instances_of(definition, own)}) |$label, $given| {
          #{definition.name} { $label: * => #{code(defaults)} + $given }
        }
      PUPPET
    end

    def with_create_resources(definition, defaults, own)
      "create_resources('#{definition.name}', #{instances_of(definition, own)}, #{code(defaults)})"
    end

    def instances_of(definition, own)
      return code(own.transform_values { |given| arguments(definition, given) }) if @dice.chance(0.5)

      key = @hiera.own_key('profile')
      store(@levels.first, key, own)
      "lookup('#{key}', Hash)"
    end

    def body(definition, given)
      attributes(arguments(definition, given))
    end

    # Each is a literal or a lookup. With a +level+, the data may be under the key that Puppet would look up itself.
    def arguments(definition, given, level = nil)
      given.to_h { |name, value| [name, Code.new(argument(definition, name, value, level))] }
    end

    def argument(definition, name, value, level)
      type = definition.types.fetch(name)
      literal, share = value.is_a?(Secret) ? [value.text, 0.2] : [value, 0.6]
      return converted(code(literal), value, type) if @dice.chance(share)

      key = level && @dice.chance(0.6) ? "#{definition.name}::#{name}" : @hiera.own_key('profile')
      store(level && name != 'cluster' ? level : @levels.first, key, value)
      @hiera.sensitive?(key) ? "lookup('#{key}')" : converted("lookup('#{key}')", value, type)
    end

    def converted(expression, value, type)
      return "Deferred('strip', [#{expression}])" if type.assignable?(DEFERRED) && @dice.chance(0.15)
      return expression if !value.is_a?(Secret) || (type.instance?(value.text) && @dice.chance(0.5))

      "Sensitive(#{expression})"
    end

    # As its author would write it for the old module: with the type that the key has there, or with none.
    def lookup(key, value)
      sensitive = @hiera.sensitive?(key)
      type = { Secret => 'String', TrueClass => 'Boolean', FalseClass => 'Boolean' }.fetch(value.class, value.class)
      typed = ", #{sensitive ? 'Sensitive' : type}" if @dice.chance(0.4)
      [key, "lookup('#{key}'#{typed})#{'.unwrap' if sensitive}", sensitive || value.is_a?(Secret)]
    end

    def use(index, key, expression, secret)
      text = @dice.pick(["\"value=${read_#{index}}\\n\"", "String($read_#{index})"])
      "$read_#{index} = #{expression}\n" \
        "file { '/etc/site/#{key.gsub('::', '-')}': content => #{secret ? "Sensitive(#{text})" : text} }"
    end

    def attributes(given)
      given.map { |name, value| "  #{name} => #{code(value)},\n" }.join
    end

    def code(value)
      case value
      when Code then value.text
      when Secret then "Sensitive('#{value.text}')"
      when String then "'#{value}'"
      when Array then "[#{value.map { |inner| code(inner) }.join(', ')}]"
      when Hash then "{ #{value.map { |key, inner| "'#{key}' => #{code(inner)}" }.join(', ')} }"
      else value.to_s
      end
    end
  end
end
