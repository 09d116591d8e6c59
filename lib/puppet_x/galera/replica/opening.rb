# frozen_string_literal: true

require_relative '../mariadb/user_data'
require_relative '../restore/staging'
require_relative 'client_settings'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # Turns the server of a promoted replica into an ordinary one that takes writes. It can be repeated.
      class Opening
        OWN_TABLES = "SHOW TABLES FROM mysql LIKE 'galera%'"
        EVENTS = "SELECT CONCAT(db, '.', name) FROM mysql.event WHERE status = '%s' ORDER BY 1"

        def initialize(host)
          @host = host
          @database = host.database
        end

        # A server that was started without the option file may already have clients, and is not restarted.
        def call
          Durable.unlink(Host::BARRIER)
          if @database.option_files.following?
            @database.start
            notes = @database.session { |session| clean(session) }
            @host.note_promotion('notes' => @host['promotion']['notes'].to_a | notes)
            @database.stop
            @database.option_files.remove_following
          end
          configure
          @database.remove_files("{#{OptionFiles::LOCAL_LOG}.*,#{OptionFiles::LOGIN_FILE}}")
          @database.start
          @host.note_promotion('open' => true)
          @database.workspace.discard
        end

        # The server reads changes at its next start.
        def configure
          inherited = @host['promotion']['options'].to_h
          @database.option_files.write_own(@database.server, listen: true, inherited: inherited)
        end

        private

        # Returns notes for the operator.
        def clean(session)
          tables = session.query(OWN_TABLES).flatten.grep(UserData::SYSTEM_TABLES)
          session.query(Restore::Staging::LEFTOVERS, "SET GLOBAL gtid_slave_pos = ''",
                        *tables.map { |table| "DROP TABLE mysql.#{table}" })
          notes = [*Restore::RootLogin.new(session).keep_working, *events(session)].compact
          ClientSettings.new(@host).inherit(session)
          session.query("DROP USER #{Database::USER}@localhost", 'FLUSH LOCAL ENGINE LOGS')
          notes
        end

        # The logs do not show which of them a user has disabled.
        def events(session)
          { 'SLAVESIDE_DISABLED' => 'are off until ALTER EVENT ... ENABLE, and need event_scheduler = ON',
            'ENABLED' => 'run only with event_scheduler = ON' }.filter_map do |status, text|
            names = session.query(format(EVENTS, status)).flatten
            Plan::Table.printable("these events #{text}: #{names.join(', ')}") if names.any?
          end
        end
      end
    end
  end
end
