# frozen_string_literal: true

require_relative '../clients/sql'

module Lab
  # A failure of the module's own parts on these members, whose database servers keep serving.
  class ModuleFault
    RESTART = 'systemctl reset-failed galera-watch; systemctl restart galera-watch'
    ROOT_PASSWORD = "ALTER USER root@localhost IDENTIFIED BY '#{Sql::ROOT_PASSWORD}'".freeze
    ROOT_BY_SOCKET = "ALTER USER root@localhost IDENTIFIED VIA mysql_native_password USING 'invalid' OR unix_socket"
    # What causes it, and what ends it: SQL and a command each
    KINDS = {
      dead_watchers: [[nil, 'systemctl stop galera-watch'], [nil, RESTART]],
      hung_watchers: [[nil, 'systemctl kill --signal=STOP galera-watch'],
                      [nil, 'systemctl kill --signal=CONT galera-watch']],
      root_password: [["#{Sql::LOCAL}; #{ROOT_PASSWORD}", RESTART], ["#{Sql::LOCAL}; #{ROOT_BY_SOCKET}", RESTART]],
      refused_login: [["#{Sql::LOCAL}; #{ROOT_PASSWORD}; DROP USER IF EXISTS galera_watch@localhost", RESTART],
                      ["#{Sql::LOCAL}; #{ROOT_BY_SOCKET}", RESTART]],
      locked_probe: [["#{Sql::LOCAL}; ALTER USER galera_probe ACCOUNT LOCK"],
                     ["#{Sql::LOCAL}; ALTER USER galera_probe ACCOUNT UNLOCK"]],
      dropped_table: [['DROP TABLE IF EXISTS mysql.galera_writer'], []]
    }.freeze

    def initialize(kind, machines)
      @cause, @repair = KINDS.fetch(kind)
      @machines = machines
    end

    def during
      apply(*@cause)
      yield
    ensure
      apply(*@repair)
    end

    private

    def apply(statements = nil, command = nil)
      Shell.in_parallel(@machines) do |machine|
        Sql.new(machine).tap { |sql| sql.query(statements) }.close if statements
        machine.run('sh', '-c', command) if command
      end
    end
  end
end
