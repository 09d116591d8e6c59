# frozen_string_literal: true

require_relative '../system/data_file'
require_relative 'datadir_library'
require_relative 'release'

module PuppetX
  module Galera
    # For which release of MariaDB the system tables in a data directory were made.
    #
    # mariadb-upgrade keeps a file about that, but state transfers do not copy it: rsync leaves the joiner's own in
    # place, and mariadb-backup removes it. The tables' .frm files do come with the data, and name the release that
    # wrote them.
    class SystemTables
      # The first name is used up to MariaDB 10.11. The file is empty from the start of mariadb-upgrade to its success.
      INFO_FILES = %w[mysql_upgrade_info mariadb_upgrade_info].freeze
      # mariadb-upgrade always rewrites the first table, and never the second.
      REWRITTEN = 'proc'
      KEPT = 'gtid_slave_pos'

      def initialize(datadir)
        @datadir = datadir
      end

      # Whether a server of this Release has to run or finish mariadb-upgrade. Debian also runs it after each transfer
      # with mariadb-backup, which does not count for data that no older release has had.
      def need_upgrade?(release)
        return true if older?(REWRITTEN, release)

        text = info
        !text.nil? && Release.parse(text) != release && older?(KEPT, release)
      end

      # The newest Release that has prepared this data, or nil.
      def newest_release
        [writer_of(REWRITTEN), Release.parse(info)].compact.max
      end

      # Makes the next mariadb-upgrade do its work, also if that one is interrupted. The files stay, because they are
      # its lock.
      def forget_upgrade
        INFO_FILES.each do |name|
          File.open(File.join(@datadir, name), File::WRONLY | File::TRUNC | File::NOFOLLOW | File::NONBLOCK, &:fsync)
        rescue Errno::ENOENT
          next
        end
      end

      # For data from a backup, which lacks the file. Debian would run mariadb-upgrade at the next start, and a power
      # cut soon after that destroys the Aria tables that it rewrites.
      def record_version
        DatadirLibrary.call(:record_version, @datadir)
      end

      private

      def older?(table, release)
        writer = writer_of(table)
        !writer.nil? && writer < release
      end

      def writer_of(table)
        Release.parse(DatadirLibrary.call(:table_version, @datadir, table))
      end

      # The newer name counts if both are there.
      def info
        INFO_FILES.filter_map { |name| read(name, 64) }.last
      end

      def read(name, bytes)
        DataFile.read(@datadir, name, bytes)
      rescue Errno::ENOENT, Errno::ENOTDIR, Errno::EACCES
        nil # a server that cannot read its tables reports that itself
      end
    end
  end
end
