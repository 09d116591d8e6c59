# frozen_string_literal: true

require_relative '../backup/client_settings'
require_relative '../backup/replay_settings'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # Compares the replica's server with the members' Backup::ClientSettings, and gives a promoted one those for which
      # it has no value of its own.
      class ClientSettings
        # The server has other values while it follows.
        FORCED = %w[max_allowed_packet log_bin_trust_function_creators].freeze
        OPTIONS = { 'time_zone' => 'default_time_zone', 'tx_isolation' => 'transaction_isolation' }.freeze

        def initialize(host)
          @host = host
          @members = host['client_settings'] || {}
          @server = Server.new(host.config.service)
        end

        # What an application would notice after a promotion
        def differences(session)
          own = values(session).merge({ 'time_zone' => @server.configured('default_time_zone') }.compact)
          names = ((@members.keys & own.keys) - unset - ['ssl_cert']).reject { |name| own[name] == @members[name] }
          texts = names.map { |name| "#{name} is '#{own[name]}' here, and '#{@members[name]}' on the members" }
          lacks_tls = own['ssl_cert'].to_s.empty? && !@members['ssl_cert'].to_s.empty?
          lacks_tls ? ['the members have a TLS certificate for clients, and this server has none', *texts] : texts
        end

        # Writes only what the server accepts, since it would not start with anything else.
        def inherit(session)
          names = unset & values(session).keys
          names.each do |name|
            session.query('BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR SQLEXCEPTION DO 0; ' \
                          "SET GLOBAL #{name} = #{Backup::ReplaySettings.literal(name, @members[name])}; END")
          end
          options = values(session).slice(*names).transform_keys { |name| option(name) }
          @host.note_promotion('options' => options) unless @host['promotion']['options']
        end

        private

        # Later releases of MariaDB drop some of the replay's settings.
        def option(name)
          Backup::ReplaySettings::DYNAMIC.include?(name) ? "loose_#{name}" : OPTIONS.fetch(name, name)
        end

        def unset
          names = Backup::ClientSettings::INHERITED & @members.keys
          own = @server.options.map { |text| Option.new(text).stem } - FORCED
          names.reject { |name| own.include?(OPTIONS.fetch(name, name)) }
        end

        def values(session)
          session.query(Backup::ClientSettings::QUERY).to_h { |name, value| [name.to_s, value.to_s] }
        end
      end
    end
  end
end
