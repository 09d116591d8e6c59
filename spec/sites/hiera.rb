# frozen_string_literal: true

require 'yaml'
require_relative 'values'

module Sites
  # The Hiera data of a site: its levels, its lookup_options, and the ways in which one key refers to another.
  class Hiera
    LEVELS = ['nodes/%{trusted.certname}', 'clusters/%{trusted.extensions.pp_cluster}',
              'roles/%{trusted.extensions.pp_role}', 'common'].freeze
    MERGES = { Hash => %w[deep hash first], Array => %w[unique deep first] }.freeze

    def initialize(dice, module_options)
      @dice = dice
      @module_options = module_options
      @hierarchy = LEVELS.dup.insert(dice.within(0..LEVELS.size), 'secrets')
      @data = Hash.new { |all, level| all[level] = {} }
      @options = {}
      @own_keys = 0
    end

    # A Secret that is the whole value may go to the level of secrets. One inside a value gets a key of its own.
    # With +plain+, the module is known to take the secrets in the value as ordinary texts.
    def set(level, key, value, plain: false)
      level = 'secrets' if value.is_a?(Secret) && @dice.chance(0.7)
      @data[level][key] = value.is_a?(Secret) ? indirect(level, value.text) : data(level, value, plain)
    end

    def own_key(prefix)
      "#{prefix}::value_#{@own_keys += 1}"
    end

    def make_sensitive(key)
      option(@dice.chance(0.7) ? key : "^#{key}$", 'convert_to' => 'Sensitive') unless sensitive?(key)
    end

    # Whether a lookup of the key gives a Sensitive, by the options of the site or else of the old module.
    def sensitive?(key)
      all = @module_options.merge(@options)
      options = all[key] || all.find { |pattern, _| pattern.start_with?('^') && key.match?(pattern) }&.last
      options.to_h.key?('convert_to')
    end

    def maybe_merge(key, value)
      option(key, 'merge' => @dice.pick(MERGES[value.class])) if MERGES.key?(value.class) && @dice.chance(0.7)
    end

    def files
      levels = @hierarchy.map { |level| { 'name' => level[/\w+/], 'path' => "#{level}.yaml" } }
      @data['common']['lookup_options'] = @options unless @options.empty?
      @data.to_h { |level, keys| ["data/#{level}.yaml", YAML.dump(keys)] }
           .merge('hiera.yaml' => YAML.dump('version' => 5, 'hierarchy' => levels))
    end

    private

    def option(key, setting)
      @options[key] = @options[key].to_h.merge(setting)
    end

    def data(level, value, plain)
      case value
      when Hash then value.transform_values { |inner| data(level, inner, plain) }
      when Array then value.map { |inner| data(level, inner, plain) }
      when Secret then plain && @dice.chance(0.6) ? indirect('secrets', value.text) : sensitive_alias(value.text)
      else @dice.chance(0.3) ? indirect(level, value) : value
      end
    end

    def sensitive_alias(text)
      key = own_key('secrets')
      @data['secrets'][key] = text
      make_sensitive(key)
      "%{alias('#{key}')}"
    end

    def indirect(level, value)
      return value if @dice.chance(0.5)

      key = own_key('site')
      @data[level][key] = value
      "%{#{value.is_a?(String) ? @dice.pick(%w[alias lookup]) : 'alias'}('#{key}')}"
    end
  end
end
