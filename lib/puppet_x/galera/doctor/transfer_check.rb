# frozen_string_literal: true

require_relative '../mariadb/server'
require_relative '../transfer/sst_account'
require_relative 'wrapper_check'

module PuppetX
  module Galera
    module Doctor
      # Finds what would make a full state transfer fail, before an outage needs one. Results are pairs of a problem and
      # its fix.
      class TransferCheck
        # Three of mariadb-backup, and one of files/run-backup
        CONNECTIONS = 4
        # Besides those of InnoDB's tables
        OTHER_FILES = 100

        # +facts+: the server's Facts.
        def initialize(server, facts)
          @server = server
          @facts = facts
        end

        # On the choice of a method
        def advice
          return [] unless rsync?

          text = 'uses rsync for state transfers, so after a power cut writes can stop until all data is copied'
          cause, fix = (causes + wrappers.of_script('mariabackup')).first
          return [["#{text}; but mariabackup would fail: #{cause}", "keep rsync, or first #{fix}"]] if cause

          [[text, "install mariadb-backup and openssl, and set wsrep_sst_method => 'mariabackup' on all members"]]
        end

        # To the method that the member has
        def obstacles
          found = rsync? ? wrappers.of_script('rsync') : login + causes + wrappers.of_script('mariabackup')
          (found + wrappers.of_server).map { |cause, fix| ["a full state transfer is at risk: #{cause}", fix] }
        end

        private

        def rsync?
          @facts['wsrep_sst_method'].to_s.start_with?('rsync')
        end

        def pid
          @pid ||= @server.pid
        end

        def wrappers
          WrapperCheck.new(pid, @server.command.script('sst'))
        end

        def causes
          connections + open_files + tmpdir + aborts
        end

        def login
          login_faults.product(["run 'puppet agent -t' on the members, which repairs or replaces the account"])
        end

        def login_faults
          user, _, password = script_option('wsrep_sst_auth', 'sst').to_s.partition(':')
          return ['it has no account for transfers'] if user.empty?

          result = @server.command.run_beside(*Client.command(@server.socket, user: user), '--execute=SHOW GRANTS',
                                              env: { 'MYSQL_PWD' => password })
          return ["the account #{user} cannot log in (#{result.complaint})"] unless result.ok?

          missing = SstAccount.missing_privileges(result.out)
          missing.empty? ? [] : ["the account #{user} lacks #{missing.join(', ')}"]
        end

        def connections
          used, limit = @facts.values_at('max_used_connections', 'max_connections').map(&:to_i)
          return [] if used.to_i + CONNECTIONS <= limit.to_i

          [["clients have used up to #{used} of its #{limit} connections, and a donor needs #{CONNECTIONS}",
            "raise max_connections, or limit the application's pools; FLUSH LOCAL STATUS resets that peak"]]
        end

        def open_files
          limit = File.read("/proc/#{pid}/limits")[/^Max open files +\d+ +(\d+)/, 1].to_i
          needed = Dir.glob('*/*.{ibd,isl}', base: @server.datadir).size + OTHER_FILES
          return [] if needed <= limit

          [["a donor needs #{needed} open files, and may open #{limit}",
            "set LimitNOFILE=#{needed * 2} in a drop-in of #{@server.command.service}.service, and restart in turn"]]
        end

        # The script does not split a list of folders, as the server does.
        def tmpdir
          folder = script_option('tmpdir', '--mysqld', 'sst', 'xtrabackup', 'mariabackup')
          return [] unless folder
          return [] if @server.command.run_beside('test', '-w', File.expand_path(folder, @server.datadir)).ok?

          [["a donor cannot write to its tmpdir #{folder}",
            "set tmpdir in [mysqld] to one folder of MariaDB's account"]]
        end

        def aborts
          return [] unless @facts['wsrep_mode'].to_s.include?('BF_ABORT_MARIABACKUP')

          [['its wsrep_mode lets DDL abort the copy', 'remove BF_ABORT_MARIABACKUP from wsrep_mode']]
        end

        # From the first of these groups that has it
        def script_option(name, *groups)
          groups.filter_map { |group| Option.last_value(@server.command.options_in(group), name) }.first
        end
      end
    end
  end
end
