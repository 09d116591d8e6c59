# frozen_string_literal: true

# How a member asks its own database server, and where it finds the reason of a failed start.

module Lab
  # What the parts of it have in common.
  class Scenario
    # What people put there for their own sessions. Each of these changes or prevents the client's output.
    SESSION_SETTINGS = <<~CONFIG
      [mysql]
      tee = /root/session.log
      table
      verbose
      html
      vertical
      safe-updates
      init-command = nonsense
      an-option-of-another-release = 1
      [client]
      host = 127.0.0.1
    CONFIG
    OPTION_FILE = '/root/.my.cnf'
    # Beside the cluster's own configuration, as Enterprise Linux has it from the beginning.
    LOG_SETTING = '/etc/mysql/mariadb.conf.d/95-log.cnf'
    LOG_FILE = '/var/log/mysql/error.log'

    private

    def write_option_files(text)
      cluster.members.each { |machine| machine.write(OPTION_FILE, text, mode: 0o600) }
    end

    def remove_option_files
      cluster.members.each { |machine| machine.run('rm', '-f', OPTION_FILE) }
    end

    # For the time of the block, on all members.
    def with_root_password
      alter = 'ALTER USER root@localhost IDENTIFIED'
      member(1).run('mariadb', '--execute', "#{alter} BY '#{Sql::ROOT_PASSWORD}'")
      yield
    ensure
      login = ['--no-defaults', "--password=#{Sql::ROOT_PASSWORD}"]
      member(1).run('mariadb', *login, '--execute', "#{alter} VIA unix_socket")
      remove_option_files
    end
  end
end
