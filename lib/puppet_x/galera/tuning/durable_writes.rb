# frozen_string_literal: true

require_relative '../mariadb/option'
require_relative '../system/account_files'
require_relative '../system/sync_attribute'

module PuppetX
  module Galera
    module Tuning
      # Makes each write to InnoDB's data files durable before it completes.
      #
      # InnoDB syncs its files, and then writes a checkpoint for all pages that are written by now. A page whose write
      # completes in between is neither on disk nor recovered from the log (docs/development/durable-writes.md).
      #
      # A server from 11.0 on is safe if it was started with write-through. For all others, the files get the attribute
      # S. So do their folders, from which new tables and schemas, and the files of a state transfer, inherit it.
      class DurableWrites
        NAME = 'innodb_data_file_write_through'
        # SET GLOBAL does not count: it ends the syncs of all files, but does not reopen the busy ones with O_DSYNC.
        QUERY = 'SELECT GLOBAL_VALUE FROM information_schema.SYSTEM_VARIABLES ' \
                "WHERE VARIABLE_NAME = '#{NAME.upcase}' AND GLOBAL_VALUE_ORIGIN <> 'SQL';\n"

        def initialize(server, datadir = server.datadir)
          @server = server
          @datadir = datadir
        end

        # +release+: of the running server, or else of the installed one. +answers+: whether a server takes queries.
        # Returns whether a folder or a data file has changed.
        def apply(release:, answers:)
          return false unless release && File.directory?(@datadir)
          return unmark if declined?
          return mark if release.to_i < 11

          answers && (writes_through? ? unmark : mark)
        rescue Errno::ENOTTY, Errno::EOPNOTSUPP => e
          Puppet.info("the file system has no attribute for synchronous writes: #{e.message}") # the doctor reports it
          false
        rescue SystemCallError, Puppet::Error, AdvisedError => e
          Puppet.warning("cannot make InnoDB's writes in #{@datadir} durable: #{e.message}")
          false
        end

        # Whether the running server lacks this protection, although the user has not turned it off.
        def missing?
          !declined? && !writes_through? && !SyncAttribute.set?(@datadir)
        end

        private

        def declined?
          last = @server.options.map { |text| Option.new(text) }.reverse.find { |option| option.stem == NAME }
          !last.nil? && last.turned_off?
        end

        def writes_through?
          @server.execute(QUERY).strip == 'ON'
        end

        def mark
          change(true)
        end

        def unmark
          SyncAttribute.set?(@datadir) && change(false)
        end

        # The files are changed in a child process, which answers through the pipe.
        def change(on)
          system = system_patterns
          IO.pipe do |reader, writer|
            AccountFiles.of(@datadir).perform { writer.syswrite('.') if change_files(on, system).positive? }
            reader.read_nonblock(1, exception: false) == '.'
          end
        end

        # Folders come first, so a table that is created meanwhile inherits the change or is listed. Other files, such
        # as the redo log, have inherited the attribute and do not need it. They are not in the returned count.
        def change_files(on, system)
          changed = [@datadir, *entries('*/')].count { |folder| SyncAttribute.change(folder, on) }
          data = [*entries('*/*.ibd', *system), *external_tables]
          others = entries('*', '*/*').reject { |file| file.end_with?('.frm') } - data
          changed += data.count { |file| SyncAttribute.change(file, on) }
          others.each { |file| SyncAttribute.change(file, false) if File.file?(file) }
          changed
        end

        def system_patterns
          home = @server.configured('innodb_data_home_dir') || '.'
          undo = @server.configured('innodb_undo_directory') || '.'
          files = (@server.configured('innodb_data_file_path') || 'ibdata1').split(';').map { |one| one[/[^:]*/].to_s }
          [*files.map { |file| file.start_with?('/') ? file : File.join(home, file) }, File.join(undo, 'undo[0-9]*')]
        end

        # Of tables with DATA DIRECTORY
        def external_tables
          entries('*/*.isl').filter_map do |link|
            File.read(link).strip
          rescue Errno::ENOENT
            nil # the table was dropped meanwhile
          end
        end

        # Only the account's own, which leaves out lost+found.
        def entries(*patterns)
          paths = Dir.glob(patterns, base: @datadir).map { |name| File.absolute_path(name, @datadir) }
          paths.select { |path| File.owned?(path) }
        end
      end
    end
  end
end
