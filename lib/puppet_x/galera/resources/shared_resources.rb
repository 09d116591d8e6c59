# frozen_string_literal: true

module PuppetX
  module Galera
    # The resources of one compilation that the module needs and that a site may declare, too. The site's declaration
    # is used, whether it is evaluated before or after the module's.
    #
    # `defined()` only sees earlier declarations. Postponing ours would see all, but would change catalogs that rely on
    # it, for example through `ensure_packages`. So ours is declared at once, and removed if another one arrives.
    class SharedResources
      # Extends one Puppet::Parser::Compiler, which compiles one catalog.
      module Hooks
        def galera_shared_resources
          @galera_shared_resources ||= SharedResources.new(self)
        end

        def add_resource(scope, resource)
          replaced = galera_shared_resources.withdraw(resource)
          super.tap { galera_shared_resources.adopt(resource, replaced.title) if replaced }
        end

        private

        def finish
          super.tap { galera_shared_resources.finish }
        end
      end

      def self.of(compiler)
        compiler.extend(Hooks).galera_shared_resources
      end

      def initialize(compiler)
        @compiler = compiler
        @catalog = compiler.catalog
        @ours = []
        @needs = []
      end

      # The block declares the module's resource. It is not called if the site has declared one.
      def share(type, title, needed_ensure)
        @needs << [type, title, needed_ensure] unless needed_ensure == 'file'
        existing = @catalog.resource(type, title)
        return adopt(existing, title) if existing

        yield
        @ours << @catalog.resource(type, title)
      end

      # Removes and returns the module's resource that +resource+ would duplicate; nil if there is none.
      def withdraw(resource)
        index = @ours.index { |ours| duplicates?(ours, resource) }
        return unless index

        ours = @ours.delete_at(index)
        @catalog.remove_resource(ours)
        @compiler.resources.delete_if { |one| one.equal?(ours) }
        ours
      end

      # References with the module's title must find the site's resource, in the compiler and on the agent.
      def adopt(resource, title)
        resource.virtual = false
        return if resource.title == title

        resource[:alias] = [resource[:alias], title].flatten.compact.uniq
        @catalog.alias(resource, title)
      end

      # Called when overrides are merged and metaparameters such as `noop` are inherited.
      def finish
        @needs.each do |type, title, needed_ensure|
          resource = @catalog.resource(type, title)
          check_ensure(resource, needed_ensure) if @ours.none? { |ours| ours.equal?(resource) }
          uncontain(resource) if resource.type == 'File'
        end
      end

      private

      def duplicates?(ours, other)
        ours.type == other.type && (ours.title == other.title || ours.uniqueness_key == other.uniqueness_key)
      end

      def check_ensure(resource, needed)
        resource[:ensure] = needed if resource[:ensure].nil?
        refused, advice = conflict(resource.type)
        return unless refused.include?(resource[:ensure].to_s)

        message = "#{resource.ref} has ensure => #{resource[:ensure]}, but #{advice}"
        raise Puppet::ParseError.new(message, resource.file, resource.line)
      end

      def conflict(type)
        case type
        when 'Service'
          [%w[running true], 'only the Galera cluster may start the database. Remove `ensure` or this declaration; ' \
                             'with mysql::server, set service_manage => false']
        when 'Package'
          [%w[absent purged], 'galera::member needs it. Remove this declaration, or take the package out of `packages`']
        else
          [%w[absent false file], 'the class galera keeps files in this directory. Set ensure => directory']
        end
      end

      # Files autorequire their directory, and both the module and the site have files in it. Inside a class or define
      # of either, the directory would cause a cycle whenever the other one is ordered first.
      def uncontain(resource)
        @catalog.adjacent(resource, direction: :in, type: :edges).each { |edge| @catalog.remove_edge!(edge) }
      end
    end
  end
end
