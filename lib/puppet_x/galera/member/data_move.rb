# frozen_string_literal: true

require 'fileutils'
require_relative '../mariadb/site_files'
require_relative '../system/command'
require_relative '../system/durable'

module PuppetX
  module Galera
    module Restore
      # Moves a stopped server's data between directories of one file system. An interrupted move can be repeated.
      class DataMove
        RELABEL_TIMEOUT = Command::Stall.new(600).freeze

        # +files+: the AccountFiles of the data's owner.
        def initialize(files)
          @files = files
        end

        def call(from:, to:)
          move(movable(from), from: from, to: to)
        end

        # Like `call`, but the site's files stay. What the new data in +staging+ has, too, is not the site's.
        def vacate(datadir, to:, staging:)
          names = movable(datadir)
          replaced = names.select { |name| data?(File.join(staging, name)) }
          move(names - (SiteFiles.in(datadir) - replaced), from: datadir, to: to)
        end

        # Under SELinux a renamed file keeps the label of the place where it was made.
        def relabel(path)
          return unless Command.run('selinuxenabled').ok?

          result = Command.run('restorecon', '-R', path, timeout: RELABEL_TIMEOUT)
          raise Puppet::Error, "restorecon -R #{path}: #{result.complaint}" unless result.ok?
        end

        private

        def movable(folder)
          Dir.children(folder).reject { |name| name.b.match?(SiteFiles::OF_SITE) }
        end

        # A backup has an empty db.opt for each folder that was empty.
        def data?(path)
          return File.file?(path) unless File.directory?(path)

          Dir.children(path).any? { |name| File.size?(File.join(path, name)) }
        end

        # Root renames, because the data directory may have folders of root.
        def move(names, from:, to:)
          refused = @files.pin(from) do |source|
            @files.pin(to) { |target| names.reject { |name| rename(File.join(source, name), File.join(target, name)) } }
          end
          refused.each { |name| move_contents(File.join(from, name), File.join(to, name)) }
          [to, File.dirname(to), from].each { |folder| Durable.sync_directory(folder) }
        end

        # An overlay file system does not rename the folders of its lower layer, but it does rename their files.
        def rename(source, target)
          File.rename(source, target)
          true
        rescue Errno::EXDEV, Errno::ENOTEMPTY, Errno::EEXIST
          raise unless File.lstat(source).directory?

          false
        end

        def move_contents(source, target)
          @files.perform { FileUtils.mkdir_p(target, mode: File.lstat(source).mode & 0o777) }
          move(Dir.children(source), from: source, to: target)
          @files.perform { Dir.rmdir(source) }
        end
      end
    end
  end
end
