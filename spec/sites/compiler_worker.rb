# frozen_string_literal: true

# The process behind a Sites::Compiler. Its argument is a folder with modules/galera and environments/production.
require 'puppet'

module Sites
  class CompilerWorker
    # Each site is a new environment, in which Puppet would parse the module's files again. That takes a fifth of the
    # time. Syntax trees are immutable.
    module ParseOnce
      def self.trees
        @trees ||= {}
      end

      def parse_string(source, file = nil)
        file&.include?('/modules/galera/') ? ParseOnce.trees[[file, source]] ||= super : super
      end

      def parse_file(file)
        file.include?('/modules/galera/') ? ParseOnce.trees[file] ||= super : super
      end
    end

    # Puppet asks Facter about the compiler's own machine when it loads providers. That is slow, and no catalog may
    # depend on it.
    class NoFacter
      %i[add debugging reset search trace value].each { |name| define_method(name) { |*| nil } }
    end

    CONTEXT = /Evaluation Error: |Error while evaluating [^,]*, | on node \S+\z/.freeze

    def initialize(home)
      @home = home
      @modules = File.join(home, 'modules')
      @environments = File.join(home, 'environments')
      $LOAD_PATH.unshift(File.join(@modules, 'galera/lib'))
      folders = %w[conf code var run log ssl public].map { |kind| "--#{kind}dir=#{home}/#{kind}" }
      settings = %w[--certname=compiler.example.com --strict_variables --environment_timeout=unlimited]
      Puppet.initialize_settings(folders + settings, true, true, facter: NoFacter.new)
      Puppet::Pops::Parser::EvaluatingParser.prepend(ParseOnce)
      # Errors arrive as exceptions, and a new warning is no difference.
      Puppet::Util::Log.newdestination(File.join(home, 'puppet.log'))
    end

    def serve(requests, replies)
      until requests.eof?
        Marshal.dump(compile_all(Marshal.load(requests)), replies) # rubocop:disable Security/MarshalLoad
        replies.flush
      end
    end

    private

    def compile_all(nodes)
      directories = Puppet::Environments::Directories.new(@environments, [@modules])
      environments = Puppet::Environments::Cached.new(directories)
      Puppet.override(environments: environments, rich_data: true) do
        environment = environments.get!(:production)
        nodes.map { |node| compile(environment, **node) }
      end
    end

    def compile(environment, name:, facts:, extensions:)
      node = Puppet::Node.new(name, environment: environment)
      node.fact_merge(Puppet::Node::Facts.new(name, facts))
      node.trusted_data = Puppet::Context::TrustedInformation.new('remote', name, extensions).to_h
      { resources: Puppet::Parser::Compiler.compile(node).resources.map { |resource| describe(resource) } }
    rescue Puppet::Error => e
      { error: e.message.gsub(CONTEXT, '').gsub("#{@home}/", '') }
    end

    def describe(resource)
      parameters = resource.to_hash.to_h do |name, value|
        [name.to_s, resource.sensitive_parameters.include?(name) ? { sensitive: plain(value) } : plain(value)]
      end
      { type: resource.type, title: resource.title, applied: resource.builtin_type?, parameters: parameters }
    end

    # Without Puppet's classes. A Sensitive becomes { sensitive: }, and a Deferred its arguments.
    def plain(value)
      case value
      when Hash then value.to_h { |key, inner| [key.to_s, plain(inner)] }
      when Array then value.map { |inner| plain(inner) }
      when Puppet::Pops::Types::PSensitiveType::Sensitive then { sensitive: plain(value.unwrap) }
      when Puppet::Pops::Types::TypeFactory.deferred.implementation_class then plain(value.arguments)
      when Numeric, true, false, nil then value
      else String.new(value.to_s)
      end
    end
  end
end

replies = $stdout.dup.binmode
$stdout.reopen($stderr)
Sites::CompilerWorker.new(ARGV.fetch(0)).serve($stdin.binmode, replies)
