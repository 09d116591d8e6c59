# frozen_string_literal: true

require 'pathname'
require_relative '../system/command'
require_relative '../system/disk'
require_relative 'storage'

module PuppetX
  module Galera
    module Backup
      # Storage in a folder of this machine, usually a mount that all members share. rclone syncs nothing there.
      class Folder < Storage
        def sync(path)
          sync_with_parents(["#{File.join(location.path, path)}#{Rclone::SUFFIX}"])
        end

        def check_place(datadir)
          if enclosing(resolved(location.path)).include?(resolved(datadir))
            raise Error.new("the repository #{location} is inside the data directory, which a state transfer empties",
                            'choose another folder')
          end

          missing = (mount_points('--fstab') - mount_points) & enclosing(resolved(location.path))
          return if missing.empty?

          raise Missing.new("#{missing.first} is in /etc/fstab, but is not mounted", "run 'mount #{missing.first}'")
        end

        def check_room(datadir)
          Disk.check(location.path) if beside?(datadir)
        end

        def notice(datadir)
          return unless beside?(datadir)

          "the repository #{location} is on the same file system as the data, and is lost with it; use a shared " \
            'mount, S3 or SFTP'
        end

        private

        # Asked only once: a mount that begins to hang would block the caller.
        def beside?(datadir)
          @device ||= File.stat(location.path).dev
          @device == File.stat(datadir).dev
        end

        def publish(incoming, folder, files)
          source = File.join(location.path, incoming)
          names = files.map { |file| "#{file}#{Rclone::SUFFIX}" }
          sync_files(names.map { |name| File.join(source, name) })
          targets = names.map do |name|
            File.join(location.path, folder, name).tap do |target|
              FileUtils.mkdir_p(File.dirname(target))
              File.rename(File.join(source, name), target)
            end
          end
          FileUtils.rm_rf(source)
          sync_with_parents(targets.map { |target| File.dirname(target) })
        rescue SystemCallError => e
          raise error('write to', e.message)
        end

        def sync_with_parents(paths)
          above = enclosing(location.path).drop(2)
          sync_files(paths.flat_map { |path| enclosing(path) }.uniq - above)
        end

        # In a process of its own, which can be killed if the mount hangs.
        def sync_files(paths)
          paths.each_slice(500) do |some|
            result = Command.run('sync', '--', *some, timeout: TRANSFER_TIMEOUT)
            raise error('write to', result.complaint) unless result.ok?
          end
        end

        # The path itself, and all folders above it.
        def enclosing(path)
          Pathname.new(path).cleanpath.ascend.map(&:to_s)
        end

        # Without symbolic links, as far as it exists.
        def resolved(path)
          File.exist?(path) ? File.realpath(path) : File.join(resolved(File.dirname(path)), File.basename(path))
        end

        # findmnt fails if there are none.
        def mount_points(*source)
          Command.run('findmnt', *source, '--raw', '--noheadings', '--output=TARGET').out.lines(chomp: true)
                 .map { |point| point.sub(%r{(?<=.)/+\z}, '') }
        end
      end
    end
  end
end
