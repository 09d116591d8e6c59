# frozen_string_literal: true

module PuppetX
  module Plan
    # What a plan process needs on its node without declaring it in the catalog. Each part is a Hash with some of:
    #
    #   files      paths of single files or folders
    #   folders    paths of folders with all that is in them
    #   data       paths of folders that no purge may enter, and in which a `tidy` may still remove files such as logs
    #   resources  by type, the names of other resources, as Strings or Regexps
    #
    # A type whose provider creates such things returns a part from its class method `plan_needs(parameters)`.
    class Needs
      def initialize(parts)
        @files, @folders, @data = %i[files folders data].map do |key|
          parts.flat_map { |part| part.fetch(key, []) }.map { |path| File.expand_path(path) }
        end
        @resources = parts.filter_map { |part| part[:resources] }
      end

      # The folders above a needed path count, too: Puppet removes a folder with all that is in it.
      def path?(path)
        (@files + @folders + @data).any? { |needed| within?(needed, path) } ||
          @folders.any? { |folder| within?(path, folder) }
      end

      def data?(path)
        @data.any? { |folder| within?(path, folder) }
      end

      def resource?(resource)
        return path?(resource[:path]) if resource.type == :file

        names = @resources.flat_map { |by_type| by_type.fetch(resource.type, []) }
        names.any? { |name| name.is_a?(Regexp) ? name.match?(resource.name) : name == resource.name }
      end

      private

      def within?(path, folder)
        path == folder || path.start_with?(File.join(folder, ''))
      end
    end
  end
end
