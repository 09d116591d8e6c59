# frozen_string_literal: true

require_relative '../member/status_file'

module PuppetX
  module Galera
    module Emergency
      # What the emergency commands have left on this member, as Galera::Emergency. It is a status file, so that the
      # watcher shows it to an orchestrator that returns.
      class Record
        # +state+: a MemberState.
        def initialize(state)
          @directory = File.join(state.path, 'status')
          @file = Background::StatusFile.new('emergency', directory: @directory)
        end

        # nil if there is none.
        def read
          content = @file.read
          content unless content.empty?
        rescue JSON::ParserError
          raise Puppet::Error, "#{@directory}/emergency.json is damaged. Make sure that nobody is starting the " \
                               'cluster with a line of this member, and remove the file'
        end

        def write(content)
          created = !File.directory?(@directory)
          @file.write(content.compact)
          Durable.sync_directory(File.dirname(@directory)) if created
        end

        # Of its start and its order
        def ids
          content = read || {}
          [content.dig('start', 'id'), content['order']].compact
        end

        # Removes the start and the order with these ids.
        def forget(ids)
          content = read or return
          content.delete('start') if ids.include?(content.dig('start', 'id'))
          content.delete('order') if ids.include?(content['order'])
          write(content)
        end
      end
    end
  end
end
