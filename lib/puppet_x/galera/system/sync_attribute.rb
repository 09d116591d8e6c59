# frozen_string_literal: true

module PuppetX
  module Galera
    # The attribute S of chattr(1), which not every system has installed. A write to such a file completes only when it
    # is durable, also through descriptors that were open before. A file system without the attribute raises
    # Errno::ENOTTY or Errno::EOPNOTSUPP.
    module SyncAttribute
      FS_IOC_GETFLAGS = 0x80086601
      FS_IOC_SETFLAGS = 0x40086602
      FS_SYNC_FL = 0x8

      def self.set?(path)
        File.open(path, File::RDONLY | File::NONBLOCK) { |file| flags(file).anybits?(FS_SYNC_FL) }
      rescue Errno::ENOTTY, Errno::EOPNOTSUPP
        false
      end

      # Setting it also syncs what was written before. The file may be gone. Returns whether it changed.
      def self.change(path, on)
        File.open(path, File::RDONLY | File::NONBLOCK) do |file|
          old = flags(file)
          next false if old.anybits?(FS_SYNC_FL) == on

          file.ioctl(FS_IOC_SETFLAGS, [old ^ FS_SYNC_FL].pack('Q'))
          file.fsync if on
          true
        end
      rescue Errno::ENOENT
        false
      end

      def self.flags(file)
        buffer = [0].pack('Q')
        file.ioctl(FS_IOC_GETFLAGS, buffer)
        buffer.unpack1('L').to_i
      end
      private_class_method :flags
    end
  end
end
