# frozen_string_literal: true

require_relative '../system/command'
require_relative 'option'

module PuppetX
  module Galera
    # Runs the program `mariadb` as root against this node's own server, over its Unix socket.
    #
    # The program reads no option file: settings that people make for their own sessions (`table`, `tee`, `pager`, an
    # option of a newer release) would change its output or stop it. This class reads the same sections and passes on
    # only what a login needs. It ignores host and port, because a proxy or another member may answer there.
    class Client
      GROUPS = %w[mysql mariadb-client client client-server client-mariadb].freeze
      # Login options besides user and password.
      LOGIN = %w[ssl ssl_ca ssl_capath ssl_cert ssl_cipher ssl_crl ssl_crlpath ssl_key ssl_verify_server_cert
                 tls_version default_auth plugin_dir].freeze
      # The server's global settings must not change how our statements are parsed, replicated or delayed.
      SESSION = "SET SESSION sql_mode = '', old_passwords = 0, wsrep_osu_method = 'TOI', wsrep_sync_wait = 0, " \
                'sql_safe_updates = 0'
      # The server answers and rejects the account: wrong password, another authentication plugin, account locked,
      # blocked or expired.
      DENIED = /ERROR (1045|1130|1131|1251|1275|1524|1698|1820|1862|2059|4150|4151) /.freeze
      NO_PASSWORD = /ERROR (1045|1698) /.freeze
      # The account mysql controls the server's answers, and some of them go into later statements. Without these
      # options, the client would run shell commands in its input, and send any file that the server asks for.
      SAFE = %w[--binary-mode --local-infile=0].freeze
      TIMEOUT = 3
      ROOT = { 'HOME' => '/root' }.freeze
      OWN_FILE = '/root/.my.cnf'

      Login = Struct.new(:user, :password, :options, keyword_init: true) do
        def environment
          password ? ROOT.merge('MYSQL_PWD' => password) : ROOT
        end
      end

      # The options that connect any of MariaDB's clients to the server behind +socket+. They come first.
      # Since MariaDB 11.4, clients verify a certificate by default, and so refuse a server with `ssl = false`. A Unix
      # socket needs no such proof.
      def self.connection(socket, user: 'root')
        ['--no-defaults', '--protocol=socket', '--host=localhost', "--socket=#{socket}", "--user=#{user}",
         '--skip-ssl-verify-server-cert']
      end

      # The command line for short answers, one row a line.
      def self.command(socket, user: 'root')
        ['mariadb', *connection(socket, user: user), "--connect-timeout=#{TIMEOUT}", '--default-character-set=utf8mb4',
         *SAFE, '--batch', '--skip-column-names']
      end

      def self.denied?(result)
        !result.timed_out && result.err.match?(DENIED)
      end

      def initialize(socket)
        @socket = socket
      end

      # Logs in as root. If the server denies that, it tries the account that root's option files name.
      def run(*arguments, timeout: TIMEOUT, input: '')
        result = nil
        (@admitted ? [@admitted] : logins).each do |login|
          result = as(login, *arguments, timeout: timeout, input: input)
          next if self.class.denied?(result)

          @admitted = login
          break
        end
        result
      end

      # The Login that the server has accepted, or else the first one to try.
      def admitted
        @admitted || logins.first
      end

      # How to fix a missing or wrong password. nil for other errors, which explain themselves.
      def advice(result)
        return unless result.err.match?(NO_PASSWORD)
        return "cannot read root's option files: #{@unread}" if @unread
        return "correct the user and password under [client] in #{OWN_FILE}" if logins.any?(&:password)

        "add 'password=…' under [client] in #{OWN_FILE}"
      end

      # The accounts to try, root first.
      def logins
        @logins ||= ['root', option('user')].compact.uniq.map do |user|
          of_files = options.select { |text| LOGIN.include?(Option.new(text).stem) }
          Login.new(user: user, password: option('password'), options: of_files)
        end
      end

      # What root's option files say, or nil. The last value wins. MariaDB accepts abbreviated names, such as `pass`.
      def option(name)
        given = options.map { |one| Option.new(one) }.select { |one| one.name.size >= 4 && name.start_with?(one.name) }
        text = given.last&.value
        text unless text.to_s.empty?
      end

      private

      def as(login, *arguments, timeout:, input:)
        Command.run(*self.class.command(@socket, user: login.user), *login.options, "--init-command=#{SESSION}",
                    *arguments, timeout: timeout, env: login.environment, input: input)
      end

      # All options in the files, as arguments. A value may span several lines.
      def options
        @options ||= read_options
      end

      def read_options
        result = Command.run('my_print_defaults', *GROUPS, timeout: TIMEOUT, env: ROOT)
        @unread = result.err.lines.first&.strip unless result.status == Command::NOT_FOUND
        result.out.chomp.split(/\n(?=--)/)
      end
    end
  end
end
