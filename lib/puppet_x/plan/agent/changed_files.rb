# frozen_string_literal: true

module PuppetX
  module Plan
    # Puppet syncs the content of a file that it replaces, but not the directory: after a power cut the old file may be
    # back, or none. A plan stores that a change was made, so the change must be on disk first.
    module ChangedFiles
      module_function

      # Syncs the directories of the File resources that this run has changed so far, except those in +done+, a Set
      # to which they are added.
      def sync(catalog, traversal, done)
        files = catalog.resources.select do |resource|
          resource.type == :file && traversal.status(resource)&.changed && done.add?(resource.ref)
        end
        files.map { |file| File.dirname(file[:path]) }.uniq.each { |directory| sync_directory(directory) }
      end

      def sync_directory(directory)
        File.open(directory, &:fsync)
      rescue Errno::ENOENT, Errno::EINVAL => e # it was removed since, or its file system has no such operation
        Puppet.debug("#{directory} is not synced: #{e.message}")
      rescue SystemCallError => e
        Puppet.warning("Changes in #{directory} may not survive a power cut: #{e.message}")
      end
    end
  end
end
