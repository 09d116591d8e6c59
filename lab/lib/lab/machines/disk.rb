# frozen_string_literal: true

require 'fileutils'

module Lab
  # A machine's disk: an overlay over a root tree, with the changes on an ext4 of its own in a sparse image file. It
  # stays mounted while the machine is off. The kernel frees the loop device when the last mount is gone.
  class Disk
    BYTES = 8 * (1024**3)
    # No barriers: the host does not lose power, so a sync need not reach the host's disk. No periodic commits: only
    # what a program syncs is safe.
    MOUNT_OPTIONS = 'loop,barrier=0,commit=600,noinit_itable'
    EXT4_IOC_SHUTDOWN = 0x8004587d
    NO_LOG_FLUSH = 2
    RELEASE_SECONDS = 5

    class << self
      # The size of new disks, if not the usual one
      attr_reader :bytes

      def with_gigabytes(count)
        @bytes = count << 30
        yield
      ensure
        @bytes = nil
      end
    end

    # `dir`: the machine's directory.
    def initialize(dir)
      @dir = dir
    end

    # Where the machine's files are on the host.
    def root
      path('root')
    end

    def create(tree)
      File.write(path('lowerdir'), tree)
      File.open(image, 'w') { |file| file.truncate(self.class.bytes || BYTES) }
      Shell.run('mkfs.ext4', '-qF', '-m0', '-J', 'size=32', '-E', 'nodiscard,assume_storage_prezeroed=1', image)
      mount
    end

    # Also completes a power cut whose command was interrupted.
    def mount
      raise Error, "#{@dir} has no disk image; remove the lab with: lab down" unless File.exist?(image)

      release if File.exist?(power_lost)
      FileUtils.mkdir_p([volume, root])
      Shell.run('mount', '-t', 'ext4', '-o', MOUNT_OPTIONS, image, volume) unless mounted?(volume)
      mount_overlay unless mounted?(root)
    end

    # Mounts it first if needed.
    def sync
      mount
      Shell.run('sync', '--file-system', volume)
    end

    # Drops everything that was not synced. The disk is unusable until the next `mount`.
    def lose_power
      FileUtils.touch(power_lost)
      File.open(volume) { |dir| dir.ioctl(EXT4_IOC_SHUTDOWN, [NO_LOG_FLUSH].pack('L')) } if mounted?(volume)
    end

    # Without writing anything back.
    def discard
      return unless File.directory?(@dir)

      lose_power
      unmount
    end

    # Copies the disk. Nothing may write to it meanwhile.
    def save(file)
      sync
      copy(image, file)
    end

    # Replaces the disk of a machine that is off by a saved one.
    def restore(file)
      discard
      copy(file, image)
      mount
    end

    def frozen
      Shell.run('fsfreeze', '--freeze', volume)
      yield
    ensure
      Shell.run('fsfreeze', '--unfreeze', volume)
    end

    private

    def path(name)
      File.join(@dir, name)
    end

    def image
      path('disk.img')
    end

    def volume
      path('volume')
    end

    def power_lost
      path('power-lost')
    end

    def mounted?(point)
      File.foreach('/proc/self/mounts').any? { |line| line.split[1] == point }
    end

    def mount_overlay
      upper, work = FileUtils.mkdir_p(%w[upper work].map { |name| File.join(volume, name) })
      Shell.run('mount', '-t', 'overlay', "#{Settings.prefix}-#{File.basename(@dir)}", '-o',
                "lowerdir=#{File.read(path('lowerdir'))},upperdir=#{upper},workdir=#{work}", root)
    end

    # Every container that was booted later, in any lab, has a copy of these mounts. Removing a mount point unmounts
    # them there too.
    def unmount
      [root, volume].each do |point|
        Shell.run('umount', '--lazy', point) if mounted?(point)
        Dir.rmdir(point) if File.directory?(point)
      end
    end

    # An image that is still attached would be mounted as the stopped file system again. If a process of the host keeps
    # a file open there, the machine continues with a copy.
    def release
      unmount
      deadline = Shell.now + RELEASE_SECONDS
      sleep 0.01 while attached? && Shell.now < deadline
      copy(image, image) if attached?
      FileUtils.rm_f(power_lost)
    end

    def attached?
      !Shell.run('losetup', '--associated', image).empty?
    end

    def copy(source, target)
      Shell.run('cp', '--sparse=always', source, "#{target}.new")
      FileUtils.rm_f(target) # ext4 would write the whole copy out before it replaces a file
      File.rename("#{target}.new", target)
    end
  end
end
