# frozen_string_literal: true

require 'json'
require_relative '../system/durable'

module PuppetX
  module Galera
    # The last Primary components that this member's server was in, as galera-watch has recorded them.
    class Components
      DEFAULT_PATH = '/var/lib/galera-watch/components.json'
      NUMBERS = %w[from to since].freeze

      def initialize(path = DEFAULT_PATH)
        @path = path
      end

      # Those of the data with this state UUID, oldest first, each as Galera::Component. +up_to+: the position of a
      # stopped server. It may have lost what was recorded beyond that, in a power cut or by a restore.
      def of(state_uuid, up_to: nil)
        found = records_of(state_uuid).map { |record| record.slice('state_uuid', 'members', *NUMBERS) }
        return found unless up_to

        found.select { |record| record['from'] <= up_to }
             .map { |record| record.merge('to' => [record['to'], up_to].min) }
      end

      # The positions at which the server has left those components (native/watch/recovery/departures.h). The
      # watcher learns the last one only at the next start, so +stopped_at+ is the position of a stopped server with its
      # own data.
      def departures(state_uuid, up_to: nil, stopped_at: nil)
        found = records_of(state_uuid)
        found.filter_map do |record|
          seqno = record.fetch('left_at') { stopped_at if record.equal?(found.last) }
          seqno if seqno.is_a?(Integer) && seqno.between?(record['from'], up_to || seqno)
        end
      end

      # Whether the server has crashed before it had applied its saved view (native/watch/recovery/saved_view.h)
      def unapplied_view?
        last = records.last
        valid?(last) && last.key?('unapplied_view')
      end

      # The data that they describe is about to be replaced. No server may run meanwhile.
      def forget
        Durable.unlink(@path)
      end

      private

      def records_of(state_uuid)
        records.select { |record| valid?(record) && record['state_uuid'] == state_uuid }
      end

      # A damaged file proves nothing. The watcher replaces it when it records the next component.
      def records
        found = JSON.parse(File.read(@path))
        found.is_a?(Array) ? found : []
      rescue Errno::ENOENT, JSON::ParserError
        []
      end

      def valid?(record)
        record.is_a?(Hash) && record['state_uuid'].is_a?(String) && record.values_at(*NUMBERS).all?(Integer) &&
          record['members'].is_a?(Array) && record['members'].all?(String)
      end
    end
  end
end
