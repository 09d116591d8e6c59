# frozen_string_literal: true

require_relative '../system/data_file'

module PuppetX
  module Galera
    # What in a data directory is somebody's, and would be gone after a transfer of all data. A member without any takes
    # that of its cluster, so a name proves nothing here, and what cannot be read or is not known counts as data.
    #
    # Accounts are no data: a member has those of its cluster.
    class UserData
      # Tables that MariaDB and MySQL make in the schema `mysql`, in any release; those of this module.
      SYSTEM_TABLES = /\A(?:
        column(s_priv|_stats)|db|engine_cost|event|func|general_log|global_priv|gtid_(executed|slave_pos\w*)|
        help_(category|keyword|relation|topic)|host|(innodb_)?(index|table)_stats|ndb_binlog_index|
        password_reuse_check_history|plugin|proc|procs_priv|proxies_priv|roles_mapping|server(s|_cost)|
        slave_(master|relay_log|worker)_info|slow_log|spider_\w+|tables_priv|time_zone\w*|transaction_registry|user|
        wsrep_\w+|galera_(start|writer|comparison(_gate)?|backup_(claims|repositories)|archive)
      )\z/x.freeze
      # What the installed release makes there, which may be a newer one.
      SYSTEM_SCRIPTS = '/usr/share/{mysql,mariadb}/{mysql,mariadb}_system_tables.sql'
      CREATED = /^\s*CREATE (?:OR REPLACE )?TABLE (?:IF NOT EXISTS )?`?(?:mysql\.)?(\w+)/i.freeze
      # Views, and one table with settings of their own.
      SYS_TABLES = /\Asys_config\z/.freeze
      NO_TABLE = /\A(?:db\.opt|\.empty|galera-events-[^.]*|#.*)\z|\.(?:frm|TRN|TRG)\z/.freeze

      # Files that a server writes and that have no rows of a table in them: it may be told to put them into a folder of
      # the data directory.
      WITHOUT_ROWS = /\A(?:
        db\.opt|\.empty|\#.*|ib_logfile\d+|ib_buffer_pool|ibdata\d+|ibtmp\d+|undo\d+|tc\.log|aria_log(_control|\.\d+)|
        .+\.(?:pid|sock|state|index|idx)|.+\.(?:log|err)(?:[.-]\d+)*(?:\.\w{2,3})?
      )\z/x.freeze
      BINARY_LOG = "\xFEbin".b.freeze

      # A dump or an archive beside the server's own files: a transfer removes it, too.
      BACKUP = /\A(?!.*\.log\b).+\.(?:sql|dump|bak|csv|tar|tgz|zip|gz|bz2|xz|zst|xb|xbstream)\z/i.freeze

      # Beside each other in the rows of mysql.proc: schema, name, name again, character set, collation. mysql.event has
      # the name once, and a time zone.
      ROUTINE = '(?<name>.{1,192}?)\k<name>(?<set>[a-z0-9]{3,32})\k<set>'
      EVENT = '.{2,400}?(?<set>[a-z0-9]{3,32})\k<set>'
      ENCODED = /@(\h{4})/.freeze
      # Of a MySQL whose schemas are no files.
      DICTIONARY = 'mysql.ibd'

      FSTAB = '/etc/fstab'
      MOUNTS = '/proc/self/mounts'
      SHOWN = 5

      def initialize(path)
        @path = path
      end

      # The folders and tables in which data is, as `shop` or `mysql/customers`, or why it is not known whether there is
      # any.
      def places
        return [elsewhere].compact unless File.directory?(@path)

        found = [elsewhere, *folders.sort.flat_map { |name| of_folder(name) }, *backups.sort].compact
        found.length > SHOWN ? [*found.first(SHOWN), "and #{found.length - SHOWN} more"] : found
      rescue SystemCallError => e
        ["#{@path} cannot be read: #{e.message}"]
      end

      private

      # MariaDB writes other names for schemas that begin like these.
      def folders
        names = Dir.children(@path).grep_v(/\A[.#]/)
        names.select { |name| File.directory?(inside(name)) || File.symlink?(inside(name)) }
      end

      def backups
        Dir.children(@path).grep(BACKUP).select { |name| File.file?(inside(name)) }
      end

      def inside(*names)
        File.join(@path, *names)
      end

      def of_folder(name)
        case name
        when 'mysql' then tables(name) { |table| SYSTEM_TABLES.match?(table) || made_by_release.include?(table) }
        when 'sys', 'performance_schema' then tables(name) { |table| SYS_TABLES.match?(table) }
        when 'lost+found' then Dir.empty?(inside(name)) ? nil : name # what a check of the file system has saved
        else
          in_schema(name)
        end
      end

      def tables(schema, &made_by_server)
        names = Dir.children(inside(schema)).grep_v(NO_TABLE).map { |file| file[/\A[^.#]+/] }.uniq
        names.reject(&made_by_server).sort.map { |table| "#{schema}/#{table}" }
      end

      def made_by_release
        @made_by_release ||= Dir.glob(SYSTEM_SCRIPTS).flat_map do |file|
          File.read(file, encoding: Encoding::UTF_8).scrub.scan(CREATED).flatten
        end
      end

      def in_schema(name)
        return name if Dir.children(inside(name)).any? { |file| rows?(File.join(name, file)) }

        "#{name} (routines or events)" if routines?(name)
      end

      def rows?(file)
        return false if WITHOUT_ROWS.match?(File.basename(file))
        return true if file.end_with?('.frm', '.ibd') # saves a process for each schema

        !(File.file?(inside(file)) && DataFile.read(@path, file, BINARY_LOG.length) == BINARY_LOG)
      end

      # They are rows in tables of the schema `mysql`. A name that is encoded in another way is not looked for, nor are
      # tables of another kind read: there may be some.
      def routines?(folder)
        return true if File.exist?(inside(DICTIONARY))

        schema = folder.gsub(ENCODED) { [Regexp.last_match(1).hex].pack('U') }
        { 'proc' => ROUTINE, 'event' => EVENT }.any? do |table, rest|
          next false unless File.exist?(inside('mysql', "#{table}.frm"))
          next true if schema.include?('@') || !File.exist?(inside('mysql', "#{table}.MAD"))

          DataFile.read(@path, "mysql/#{table}.MAD").match?(/#{Regexp.escape(schema.b)}#{rest}/mn)
        end
      end

      # Data that should be here and is on a disk that is not there now.
      def elsewhere
        missing = ancestors.find { |place| File.symlink?(place) && !File.exist?(place) }
        return "#{missing} is a link to #{File.readlink(missing)}, which does not exist" if missing

        unmounted = (mount_points(FSTAB) - mount_points(MOUNTS)) & ancestors
        "#{FSTAB} has a file system for #{unmounted.first}, which is not mounted" unless unmounted.empty?
      end

      def ancestors
        [@path, (File.realpath(@path) if File.exist?(@path))].compact.uniq.flat_map do |place|
          parts = File.expand_path(place).split('/').drop(1)
          Array.new(parts.length) { |at| "/#{parts.take(parts.length - at).join('/')}" }
        end.uniq
      end

      # The second word of each line; spaces are in octal.
      def mount_points(table)
        return [] unless File.exist?(table)

        words = File.readlines(table).reject { |line| line.start_with?('#') }.map { |line| line.split[1] }
        words.compact.map { |word| File.expand_path(word.gsub(/\\(\d{3})/) { Regexp.last_match(1).oct.chr }, '/') }
      end
    end
  end
end
