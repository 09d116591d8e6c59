# frozen_string_literal: true

module PuppetX
  module Plan
    # The files in which modules define resource types, for the check of a plan that requests resources. Their Ruby is
    # read and not loaded: a Puppet Server keeps what it has loaded, for all environments.
    module ResourceTypes
      module_function

      # As the files of a bundle. What the plans do not name has no text: there the name is enough, to which a misspelt
      # one is near. +modules+: {name => folder}.
      def files(bundle, modules)
        named = bundle['files'].flat_map { |file| file['text'].scan(/\b([A-Z]\w*)\.new\b/) }.flatten.map(&:downcase)
        modules.flat_map do |name, root|
          ruby_types(name, root, named) + (named.include?(name) ? main_manifest(name, root) : [])
        end
      end

      def ruby_types(name, root, named)
        folder = File.join(root, 'lib/puppet/type/')
        Dir.glob("#{folder}**/*.rb").sort.map do |file|
          below = file.delete_prefix(folder)
          text = named.include?(below[/\A\w+/]) ? File.read(file, encoding: 'UTF-8').scrub : ''
          { 'path' => "#{name}/lib/puppet/type/#{below}", 'text' => text }
        end
      end

      # It shows whether the module's name is a defined type, such as `concat`, which a plan cannot request.
      def main_manifest(name, root)
        file = File.join(root, 'manifests/init.pp')
        return [] unless File.file?(file)

        [{ 'path' => "#{name}/manifests/init.pp", 'text' => File.read(file, encoding: 'UTF-8').scrub }]
      end

      private_class_method :ruby_types, :main_manifest
    end
  end
end
