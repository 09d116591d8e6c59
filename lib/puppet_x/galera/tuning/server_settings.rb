# frozen_string_literal: true

require_relative 'checked_settings'
require_relative '../mariadb/option_files'
require_relative '../mariadb/refused_settings'
require_relative '../mariadb/server'
require_relative '../mariadb/server_command'
require_relative '../mariadb/option'

module PuppetX
  module Galera
    # What mariadbd would run with if it were started now, compared with the file that a plan writes.
    #
    # Only mariadbd knows what its option files come to: names may be abbreviated, negated and repeated, and files
    # include each other. So it is asked, by `--verbose --help`: once for all that it reads, and once for the plan's
    # file alone.
    class ServerSettings
      # With another value of one of these the server is in no cluster, or makes one; or it replicates what the others
      # cannot apply.
      OF_ANY_MEMBER = { 'wsrep_on' => 'TRUE', 'wsrep_new_cluster' => 'FALSE', 'binlog_format' => 'ROW',
                        'innodb_autoinc_lock_mode' => '2', 'default_storage_engine' => 'InnoDB' }.freeze
      # These are the cluster's own.
      AS_PLANNED = %w[wsrep_provider wsrep_cluster_name wsrep_cluster_address].freeze
      ENCRYPTION = /\Asocket\.(?:ssl|dynamic)/.freeze
      # MariaDB 11 has a plugin of the same name as the setting, and tells in a line of its own whether it is on.
      PLUGIN = /\Awsrep-provider\s+(?:ON|OFF|FORCE\w*)$/.freeze
      SHOWN = { 'TRUE' => 'ON', 'FALSE' => 'OFF' }.freeze
      QUOTED_LINES = 3
      # Of a file that it cannot make out it leaves out the rest, and starts all the same.
      LEFT_OUT = /\Aerror: |World-writable config file/.freeze
      MARKS = ["\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"].map(&:b).freeze

      # What it answers: values by name, the files it begins with, and the groups that it reads in them.
      Answer = Struct.new(:settings, :files, :groups, keyword_init: true)

      # +file+: the plan's own. +state+: the MemberState that remembers what was found in order.
      def initialize(file, state:, service: 'mariadb', server: Server.new(service))
        @file = file
        @service = service
        @server = server
        @command = server.command
        @checked = CheckedSettings.new(file, command: @command, state: state)
      end

      # Why no server may be started with what it would read, and what to do; nil when all is as the plan's file says.
      # That it cannot be found out is a reason, too.
      def contradiction
        ask unless @checked.unchanged?
      end

      # Whether that contradiction lies in the user's settings, so that the last good ones may help.
      def bad_settings?
        !@bad_settings.nil?
      end

      private

      def ask
        said  = @command.run(last: ServerCommand::HELP)
        found = answer(said)
        wanted = answer(@command.run("--defaults-file=#{@file}", last: ServerCommand::HELP)) if found.is_a?(Answer)
        refused = [found, wanted].grep(String).first || RefusedSettings.new(@server.datadir).in(said.err)
        return @bad_settings = "mariadbd does not accept its configuration: #{refused}" if refused
        return 'this mariadbd was built without Galera' unless found.settings.key?('wsrep_on')

        @bad_settings = against_itself(wanted)
        reason = @bad_settings || explain(found, wanted) || without_library(found) || without_script(found)
        remember(found) unless reason
        reason
      end

      def remember(found)
        @checked.remember(files: found.files.map { |file| @command.expand(file) },
                          programs: [found.settings['wsrep_provider'], script(found)].compact)
      end

      def script(found)
        method = found.settings['wsrep_sst_method']
        Command.which("wsrep_sst_#{method}") unless [nil, 'skip'].include?(method)
      end

      # A String: its complaint, when it came to no answer.
      def answer(result)
        table = result.out[/^-+ -+\n(.*?)\n\n/m, 1]
        return complaint(result) if table.nil? || result.err.lines.any? { |line| line.match?(LEFT_OUT) }

        settings = table.lines.grep_v(PLUGIN).to_h { |line| line.chomp.split(/\s+/, 2) }
                        .transform_keys { |name| Option.new(name).spelling }
        settings['default_storage_engine'] = 'InnoDB' if settings['default_storage_engine'].to_s.casecmp?('innodb')
        Answer.new(settings: settings, files: ServerCommand.first_files(result),
                   groups: result.out[/groups are read:(.*)/, 1].to_s.downcase.split)
      end

      def complaint(result)
        lines = result.complaint.lines.map(&:strip)
        telling = [lines.grep(LEFT_OUT), lines.grep(/error/i), lines].find(&:any?)
        "#{telling.first(QUOTED_LINES).join('; ')}#{mark(telling.first)}"
      end

      def mark(line)
        file = line[/config file: (.+) at line/, 1]
        return unless file && File.binread(file, 3).to_s.start_with?(*MARKS)

        '. The file begins with a byte-order mark: save it as UTF-8 without one'
      end

      # From MariaDB 12.3 on the server's package no longer brings Galera with it.
      def without_library(found)
        library = found.settings['wsrep_provider']
        return if File.exist?(library)

        "Galera's library #{library} is missing: install its package (mariadb-server-galera if available, otherwise " \
          "galera-4), or set wsrep_provider of galera::host to the library's path"
      end

      # Nor does the package of the library bring what sends and takes a state.
      def without_script(found)
        method = found.settings['wsrep_sst_method']
        return if [nil, 'skip'].include?(method) || script(found)

        "wsrep_sst_#{method} is missing: install the package that provides it (mariadb-server-galera since MariaDB " \
          '12.3)'
      end

      # An option of the user's, under a name that the plan does not know it by
      def against_itself(wanted)
        name, value = OF_ANY_MEMBER.find { |one, needed| wanted.settings[one] != needed }
        return unless name

        "#{@file} sets #{name} to '#{shown(wanted, name)}', but every member needs '#{SHOWN.fetch(value, value)}': " \
          'remove that setting from override_options'
      end

      def shown(answer, name)
        SHOWN.fetch(answer.settings[name], answer.settings[name])
      end

      def explain(found, wanted)
        files = OptionFiles.new(found.files.map { |file| @command.expand(file) })
        spoilt = files.without_lines
        return "mariadbd reads #{spoilt} as one line because its lines end in CR: save it with LF" if spoilt

        name = [*OF_ANY_MEMBER.keys, *AS_PLANNED].find { |one| found.settings[one] != wanted.settings[one] }
        return not_read(files) if name && !files.read?(@file)
        return contradicts(name, found, wanted, files) if name

        in_the_clear(found, wanted, files)
      end

      def not_read(files)
        says = "mariadbd does not read #{@file}, and would run outside the cluster"
        return "#{says}: the file is world-writable" if File.stat(@file).mode.anybits?(0o002)

        start = files.files.first
        return "#{says}: it finds no option file; restore #{first_file}" unless start

        included = files.includes.empty? ? 'includes no other file' : "includes only #{files.includes.join(', ')}"
        "#{says}: #{start} #{included}; add the line '!includedir #{File.dirname(@file)}' at its end"
      end

      # Of Debian's packages, or of all others
      def first_file
        @file.start_with?('/etc/mysql/') ? '/etc/mysql/my.cnf' : '/etc/my.cnf'
      end

      def contradicts(name, found, wanted, files)
        "the server would run with #{name} = '#{shown(found, name)}', but #{@file} sets '#{shown(wanted, name)}': " \
          "#{culprit(name, found, files)}; remove the setting there"
      end

      # Options of the library that another file gives take the place of all of the plan's.
      def in_the_clear(found, wanted, files)
        has, needs = [found, wanted].map { |answer| encryption(answer.settings['wsrep_provider_options']) }
        return if has == needs

        "the server would run with the encryption options '#{has.join(';')}' in wsrep_provider_options, but #{@file} " \
          "sets '#{needs.join(';')}': #{culprit('wsrep_provider_options', found, files)}; remove the setting there, " \
          'and pass your other options in wsrep_provider_options of galera::host'
      end

      def encryption(options)
        options.to_s.split(';').map { |option| option.delete(' ') }.grep(ENCRYPTION).sort
      end

      def culprit(name, found, files)
        known = found.settings.keys
        later = files.later_than(@file, name, found.groups, known)
        return "it is overridden in #{later.join(' and ')}" unless later.empty?

        argument = @command.arguments.find { |one| files.means?(Option.new(one).spelling, name, known) }
        "#{@service}.service overrides it with #{argument ? "the argument #{argument}" : 'its arguments'}"
      end
    end
  end
end
