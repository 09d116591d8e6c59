# frozen_string_literal: true

require 'etc'
require 'shellwords'
require_relative 'unit'
require_relative '../system/account'
require_relative '../system/command'
require_relative 'datadir_library'
require_relative 'server_program'

module PuppetX
  module Galera
    # How systemd calls mariadbd: the arguments and variables that come from the unit, its drop-ins and `systemctl
    # set-environment`. Each of them may name other option files than the usual ones.
    class ServerCommand
      PROPERTIES = %w[ExecStart Environment EnvironmentFiles User FragmentPath MainPID].freeze
      # The server takes these in front of all others only.
      IN_FRONT = /\A--(?:no-defaults\z|defaults-)/.freeze
      # What passes its arguments on to the server, or is it.
      STARTERS = [*ServerProgram::NAMES, 'start-mariadbd'].freeze
      TIMEOUT = 30
      # Only a member has this directory.
      MEMBER_STATE = '/var/lib/galera-member'
      HELP = %w[--datadir=/nonexistent --verbose --help].freeze
      # What decides which option files are read. A variable of the agent's own must not reach the server.
      READ_BY_SERVER = { 'HOME' => nil, 'MYSQL_HOME' => nil, 'MARIADB_HOME' => nil, 'MYSQL_GROUP_SUFFIX' => nil }.freeze
      # Only a token of a grant starts a new cluster, and the position is another one at each start.
      OF_ONE_START = /\A_WSREP_/.freeze

      attr_reader :service

      def initialize(service)
        @service = service.delete_suffix('.service')
      end

      # The server's answer to options that are read before all others or after them.
      def run(*first, last: [], timeout: TIMEOUT, runner: Command)
        runner.run(*as_account, program, *first, *(first.empty? ? arguments : []), *last, timeout: timeout,
                                                                                          env: environment)
      end

      # All options that it would be started with, of its files and its unit, in their order; or the failed
      # Command::Result. Facts are gathered on every node: one that has nothing to do with MariaDB asks nobody.
      # +given+: arguments to use instead of the unit's.
      def options(given = nil)
        return [] unless ServerProgram.installed? || File.directory?(MEMBER_STATE)

        front, others = (given || arguments).partition { |argument| argument.match?(IN_FRONT) }
        result = run(*front, '--print-defaults', last: others)
        result.ok? ? DatadirLibrary.call(:split_options, result.out) : result
      end

      # The option files with which it begins: those that are there include others.
      def first_files
        self.class.first_files(run(last: HELP)).map { |file| expand(file) }
      end

      def self.first_files(help)
        help.out[/files in the given order:\n(.*)/, 1].to_s.split
      end

      # The value that the server has for a setting when nobody says one. Other data than the running server's is named:
      # that is not to be touched.
      def preset(name)
        run('--no-defaults', last: HELP).out[/^#{name} +(\S.*)$/, 1]
      end

      def arguments
        @arguments ||= words.drop(1).flat_map { |word| expanded(word) }
      end

      # All that decides what the server answers, but for its option files.
      def signature
        [program, arguments, environment.to_a, account&.name]
      end

      # A file as the server names it, of its account's home maybe.
      def expand(file)
        file.sub(/\A~/) { account ? account.dir : '/root' }
      end

      # start-mariadbd starts the same program: the one that its environment names, or else the first that it finds.
      def program
        return variables['GALERA_MARIADBD'] if variables['GALERA_MARIADBD']
        return words.first if ServerProgram::NAMES.include?(File.basename(words.first.to_s))

        DatadirLibrary.call(:program_in_unit, unit['FragmentPath']) || ServerProgram.path
      end

      # The words that end a crash recovery if it spins. galera-unit is missing until the catalog has installed it.
      def recovery_wrapper
        path = script('galera-unit')
        path ? [path, 'recover'] : []
      end

      # Runs a command of galera-unit as the unit would. nil if that is not installed.
      def ask_unit(command)
        path = script('galera-unit') or return
        run_beside(path, command, *arguments, env: variables.select { |name, _| name.start_with?('GALERA_') }
                                                            .merge('GALERA_MARIADBD' => program))
      end

      # The path of what the module has installed beside start-mariadbd, or nil.
      def script(name)
        path = File.expand_path("../#{name}", words.first || '/')
        path if File.exist?(path)
      end

      # Runs another program with the server's account and option files.
      def run_beside(*command, env: {})
        Command.run(*as_account, *command, timeout: TIMEOUT, env: environment.merge(env))
               .tap { |result| result.program = command.first }
      end

      # The options that the server's scripts find in a group
      def options_in(group)
        run_beside('my_print_defaults', *arguments.grep(IN_FRONT), group).out.lines(chomp: true)
      end

      # When this object first asked systemd; 0 if no server ran.
      def main_pid
        unit['MainPID'].to_i
      end

      # Of the server's account; nil if that does not exist.
      def group_id
        account&.gid
      end

      private

      # Only what this account can read counts.
      def as_account
        return [] unless Process.uid.zero? && account

        Account.command_as(account.name)
      end

      def account
        Etc.getpwnam(unit['User'].to_s.empty? ? 'mysql' : unit['User'])
      rescue ArgumentError
        nil
      end

      def environment
        home = account ? { 'HOME' => account.dir } : {}
        READ_BY_SERVER.merge(home, variables.slice(*READ_BY_SERVER.keys))
      end

      # `$NAME` alone stands for any number of words, `${NAME}` for a part of one.
      def expanded(word)
        name = word[/\A\$(\w+)\z/, 1]
        return name.match?(OF_ONE_START) ? [] : split(variables[name]) if name

        [word.gsub(/\$\{(\w+)\}/) { variables[Regexp.last_match(1)].to_s }]
      end

      # Newer units of MariaDB have a shell recover the position, and call the server at the end of its command. SUSE
      # has a program of its own, whose words are not the server's.
      def words
        @words ||= begin
          all = split(unit['ExecStart'].to_s[/argv\[\]=(.*?) ; ignore_errors=/m, 1])
          server = all.rindex { |word| STARTERS.include?(File.basename(word)) }
          server ? all.drop(server) : all.first(1) + all.drop(1).grep(/\A--/)
        end
      end

      def unit
        @unit ||= properties
      end

      def properties
        result = Unit.new(@service).show(PROPERTIES)
        lines = result.out.lines.map { |line| line.chomp.split('=', 2) }.select { |pair| pair.length == 2 }
        @files = lines.select { |name, _| name == 'EnvironmentFiles' }.map { |_, value| value.sub(/ \(.*\)\z/, '') }
        lines.to_h
      end

      # The manager's own, then the unit's, then those of files.
      def variables
        @variables ||= begin
          own = split(unit['Environment'])
          manager = Unit.systemctl('show-environment').out.lines.map(&:chomp)
          (manager.flat_map { |line| split(line) } + own + @files.flat_map { |file| of_file(file) })
            .map { |text| text.split('=', 2) }.select { |pair| pair.length == 2 }.to_h
        end
      end

      def of_file(file)
        File.readlines(file, chomp: true).grep(/\A\s*\w+=/).map { |line| split(line).join(' ') }
      rescue Errno::ENOENT
        []
      end

      # As systemd does it where quotes are in order.
      def split(text)
        Shellwords.split(text.to_s)
      rescue ArgumentError
        text.split
      end
    end
  end
end
