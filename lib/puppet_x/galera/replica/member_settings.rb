# frozen_string_literal: true

require_relative '../backup/replay_settings'
require_relative '../backup/system_zone'
require_relative 'client_settings'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # Gives the replica's server the time zone and the Backup::ReplaySettings of the member that made a backup.
      class MemberSettings
        def initialize(host)
          @host = host
          @database = host.database
          @files = @database.option_files
        end

        # Call it while nothing is being applied: it may restart the server. Raises if that has another zone even so.
        def adopt(backup)
          zone = backup.system_zone
          return if !zone || @adopted == [backup.id, @database.start_id]

          @files.write_members(backup)
          @database.configure(following: true)
          @database.restart if @files.changed_after?(@database.start_id.to_r) && !started_like?(backup, zone)
          @database.session do |session|
            zone.check(session)
            backup.replay_settings.adopt(session)
            compare(backup, session)
          end
          @adopted = [backup.id, @database.start_id]
        end

        private

        def compare(backup, session)
          @host.state.update('client_settings' => backup.client_settings)
          @host.activity.update('differences' => ClientSettings.new(@host).differences(session))
        end

        def started_like?(backup, zone)
          @database.session do |session|
            zone.used_by?(session) && zone.name == Backup::SystemZone.configured(@database.pid(session)) &&
              Backup::ReplaySettings.new(Backup::ReplaySettings.of(session)).static == backup.replay_settings.static
          end
        end
      end
    end
  end
end
