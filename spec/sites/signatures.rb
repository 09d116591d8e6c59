# frozen_string_literal: true

require 'puppet'
require 'yaml'

module Sites
  # What one version of the module offers to a site. Read with Puppet's parser, without loading the module's Ruby.
  class Signatures
    Definition = Struct.new(:name, :class?, :types, :required)

    def initialize(source)
      @source = source
      @definitions = {}
      @types = {}
    end

    # A class or defined type, or nil if this version lacks it.
    def [](name)
      @definitions.fetch(name) do
        file = path('manifests', name == 'galera' ? 'galera::init' : name)
        @definitions[name] = (definition(parse(file)) if File.exist?(file))
      end
    end

    # The type behind an alias, or nil if this version lacks it.
    def type(name)
      @types[name] ||= (resolve(parse(path('types', name)).type_expr) if File.exist?(path('types', name)))
    end

    # The module's own, by key or pattern.
    def lookup_options
      @lookup_options ||= Dir.glob('data/common.yaml', base: @source).reduce({}) do |_, file|
        YAML.safe_load(File.read(File.join(@source, file))).fetch('lookup_options', {})
      end
    end

    private

    def path(folder, name)
      "#{File.join(@source, folder, *name.downcase.split('::').drop(1))}.pp"
    end

    def parse(file)
      Puppet::Pops::Parser::EvaluatingParser.new.parse_string(File.read(file, encoding: 'UTF-8'), file).definitions[0]
    end

    def definition(model)
      types = model.parameters.to_h { |parameter| [parameter.name, resolve(parameter.type_expr)] }
      required = model.parameters.reject(&:value).map(&:name)
      Definition.new(model.name, model.is_a?(Puppet::Pops::Model::HostClassDefinition), types, required)
    end

    def resolve(expression)
      type_parser.parse(expanded(expression), Puppet::Pops::Loaders.static_loader)
    end

    # The type as text, with the module's aliases replaced by their definitions.
    def expanded(expression)
      return 'Any' unless expression

      type = type_parser.interpret(expression, Puppet::Pops::Loaders.static_loader)
      type.to_s.gsub(/TypeReference\['([^']*)'\]/, '\1')
          .gsub(/\bGalera(::\w+)+/) { |name| expanded(parse(path('types', name)).type_expr) }
    end

    def type_parser
      Puppet::Pops::Types::TypeParser.singleton
    end
  end
end
