# frozen_string_literal: true

require 'mysql2'

module Lab
  # SQL on a machine's own socket, as its root. It is spoken from outside: a client started on the machine for each
  # statement would take more time of the host than the statement.
  class Sql
    # Of the sockets on which somebody listens: where the server has its own is up to the system and to its settings.
    SOCKET = %r{ 00010000 .* (/\S*(?:mysql|mariadb)\S*\.sock)$}
    SECONDS = 5
    # What root has in scenarios in which it needs a password.
    ROOT_PASSWORD = 'Passw#ord'
    DENIED = 1045
    # The session's later writes stay on this member. The module's wsrep_mode refuses them if they are logged.
    LOCAL = 'SET wsrep_on = OFF, sql_log_bin = 0'

    # `seconds`: how long an answer may take.
    def initialize(machine, seconds: SECONDS)
      @machine = machine
      @seconds = seconds
    end

    # The rows of the last statement, each as strings (nil: NULL). Raises when there is no answer; the next call then
    # reconnects.
    def query(statements)
      @client ||= connect
      rows = @client.query(statements, as: :array, cast: false).to_a
      rows = @client.store_result.to_a while @client.next_result
      rows
    rescue Mysql2::Error => e
      close
      raise Error, "#{@machine.name}: #{e.message}"
    end

    def close
      @client&.close
      @client = nil
    end

    private

    # Through the mount namespace of the machine's first process: there is the socket.
    def connect
      pid = @machine.leader or raise Error, "#{@machine.name} is not running"
      path = "/proc/#{pid}/root#{socket(pid)}"
      begin
        login(path)
      rescue Mysql2::Error => e
        raise unless e.error_number == DENIED

        login(path, password: ROOT_PASSWORD)
      end
    end

    def login(path, **password)
      Mysql2::Client.new(username: 'root', socket: path, connect_timeout: SECONDS, read_timeout: @seconds,
                         write_timeout: SECONDS, flags: Mysql2::Client::MULTI_STATEMENTS, **password)
    end

    # /var/run is a link to /run, which from outside would be the host's.
    def socket(pid)
      found = File.read("/proc/#{pid}/net/unix")[SOCKET, 1] or
        raise Error, "#{@machine.name}: no database server listens"
      found.sub(%r{\A/var/run/}, '/run/')
    rescue SystemCallError => e # the machine was cut in this very moment
      raise Error, "#{@machine.name}: #{e.message}"
    end
  end
end
