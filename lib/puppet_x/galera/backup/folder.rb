# frozen_string_literal: true

require 'pathname'
require_relative '../system/command'
require_relative '../system/disk'
require_relative 'storage'

module PuppetX
  module Galera
    module Backup
      # Storage in a folder of this machine, usually a mount that all members share. rclone syncs nothing there.
      # Only child processes touch the folder, because they can be killed if the mount hangs.
      class Folder < Storage
        # These change a folder's ctime with its entries. FUSE and SMB mounts may not.
        DATED = %w[btrfs ext2 ext3 ext4 nfs nfs4 overlay tmpfs xfs zfs].freeze
        # On these, a write ends the cached listing of its folder.
        COHERENT = [*DATED, 'ceph', 'gfs2', 'ocfs2'].freeze
        # Two changes in quick succession can have the same time.
        SETTLED_SECONDS = 10

        # find has finished long before rclone has started.
        def list(folder, **)
          lines = find(folder, '-type', 'f', '-name', "*#{Rclone::SUFFIX}", '-printf', '%s %T@ %P\0') or return super

          lines.to_h do |line|
            size, time, path = line.split(/ /, 3)
            ["#{folder}/#{path}".delete_prefix('/').delete_suffix(Rclone::SUFFIX),
             Entry.new(Rclone.decrypted_size(Integer(size)), Time.at(time.to_i).utc)]
          end
        end

        def folders(folder)
          settled = Time.now.to_i - SETTLED_SECONDS
          lines = find(folder, '-maxdepth', '1', '-type', 'd', '-printf', '%f/%F/%i/%C@\0') or return super

          lines.to_h do |line|
            name, type, _, changed = line.split('/')
            [name, (line if DATED.include?(type) && changed.to_i < settled)]
          end
        end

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

          raise Missing.new("#{missing.first} is in /etc/fstab, but is not mounted",
                            "run 'mount #{missing.first.gsub(' ') { '\ ' }}'")
        end

        def check_room(datadir)
          Disk.check(location.path) if beside?(datadir)
        end

        def incoherence
          type = (find('', '-maxdepth', '1', '-printf', '%F\0').to_a - COHERENT).first or return
          Error.new("the repository #{location} is on #{type}, whose cache can hide a promotion from the first site",
                    'use NFS, or give the storage as s3:// or sftp://')
        end

        def notice(datadir)
          cache = incoherence if @config.replicas?
          return { 'code' => 'repository_caches', 'text' => cache.text, 'next' => cache.advice } if cache
          return unless beside?(datadir)

          { 'code' => 'repository_beside_data', 'next' => 'use a shared mount, S3 or SFTP',
            'text' => "the repository #{location} is on the same file system as the data, and is lost with it" }
        end

        private

        # What it prints, or nil if it fails. A missing folder is empty.
        def find(folder, *expression)
          result = @rclone.execute('find', File.join(location.path, folder, ''), '-mindepth', '1', *expression,
                                   timeout: Rclone::TIMEOUT)
          raise error('read', result.complaint) if result.timed_out

          result.out.split("\0") if result.ok? || result.err.match?(%r{\Afind: '.*/': No such file or directory\n\z})
        end

        def beside?(datadir)
          @device ||= Integer(run('read', 'stat', '--dereference', '--format=%d', '--', location.path))
          @device == File.stat(datadir).dev
        end

        def publish(incoming, folder, files)
          source = File.join(location.path, incoming)
          targets = files.group_by { |file| File.dirname(File.join(location.path, folder, file)) }
          targets.each do |target, names|
            paths = names.map { |name| File.join(source, "#{name}#{Rclone::SUFFIX}") }
            sync_files(paths)
            run('write to', 'mkdir', '--parents', '--', target)
            paths.each_slice(500) { |some| run('write to', 'mv', '--force', "--target-directory=#{target}", *some) }
          end
          sync_with_parents(targets.keys)
          remove_incoming(source)
        end

        # The files are stored, also on a share that forbids deletion.
        def remove_incoming(path)
          run('delete from', 'rm', '--recursive', '--force', '--', path)
        rescue Error => e
          Puppet.warning(e.text)
        end

        def sync_with_parents(paths)
          above = enclosing(location.path).drop(2)
          sync_files(paths.flat_map { |path| enclosing(path) }.uniq - above)
        end

        def sync_files(paths)
          paths.each_slice(500) { |some| run('write to', 'sync', '--data', '--', *some, timeout: TRANSFER_TIMEOUT) }
        end

        def run(action, *command, timeout: Rclone::TIMEOUT)
          result = @rclone.execute(*command, timeout: timeout)
          result.ok? ? result.out.chomp : raise(error(action, result.complaint))
        end

        # The path itself, and all folders above it.
        def enclosing(path)
          Pathname.new(path).cleanpath.ascend.map(&:to_s)
        end

        # Without symbolic links, as far as it exists.
        def resolved(path)
          run('read', 'realpath', '--canonicalize-missing', '--', path)
        end

        # findmnt fails if there are none. It prints spaces and bytes outside ASCII as \xNN.
        def mount_points(*source)
          Command.run('findmnt', *source, '--raw', '--noheadings', '--output=TARGET').out.lines(chomp: true)
                 .map { |point| point.gsub(/(?:\\x\h\h)+/) { |codes| %("#{codes}").undump }.scrub('?') }
                 .map { |point| point.sub(%r{(?<=.)/+\z}, '') }
        end
      end
    end
  end
end
