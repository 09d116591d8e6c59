# frozen_string_literal: true

require_relative '../mariadb/user_data'
require_relative '../restore/staging'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # Turns the server of a promoted replica into an ordinary one that takes writes. It can be repeated.
      class Opening
        OWN_TABLES = "SHOW TABLES FROM mysql LIKE 'galera%'"
        EVENTS = "SELECT CONCAT(db, '.', name) FROM mysql.event WHERE status = 'SLAVESIDE_DISABLED'"

        def initialize(host)
          @host = host
          @database = host.database
        end

        # A server that was started without the option file may already have clients, and is not restarted.
        def call
          if @database.option_files.following?
            @database.start
            notes = @database.session { |session| clean(session) }
            @host.note_promotion('notes' => @host['promotion']['notes'].to_a | notes)
            @database.stop
            @database.option_files.remove_following
          end
          @database.remove_files("{#{OptionFiles::LOCAL_LOG}.*,#{OptionFiles::LOGIN_FILE}}")
          @database.start
          @host.note_promotion('open' => true)
          @database.workspace.discard
        end

        private

        # Returns notes for the operator.
        def clean(session)
          tables = session.query(OWN_TABLES).flatten.grep(UserData::SYSTEM_TABLES)
          session.query(Restore::Staging::LEFTOVERS, "SET GLOBAL gtid_slave_pos = ''",
                        *tables.map { |table| "DROP TABLE mysql.#{table}" })
          notes = [*Restore::RootLogin.new(session).keep_working, events(session)].compact
          session.query("DROP USER #{Database::USER}@localhost", 'FLUSH LOCAL ENGINE LOGS')
          notes
        end

        # The logs do not show which of them a user has disabled.
        def events(session)
          names = session.query(EVENTS).flatten.map { |name| Plan::Table.printable(name) }
          return if names.empty?

          "these events are off until ALTER EVENT ... ENABLE: #{Backup::Logs::Omissions.list(names)}. They also " \
            'need event_scheduler = ON'
        end
      end
    end
  end
end
