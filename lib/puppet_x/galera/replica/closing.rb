# frozen_string_literal: true

require_relative '../system/durable'
require_relative 'host'

module PuppetX
  module Galera
    module Replica
      # Ends a drill, or takes a promotion back. The server stays stopped until a seed has replaced its data. The next
      # round finishes an interrupted call, and Promotion#resume then withdraws the record.
      class Closing
        def initialize(host)
          @host = host
        end

        def call
          @host.state.update('closed' => @host['promotion'].slice('options', 'notes'))
          finish
        end

        def finish
          return unless @host['closed'] && @host['promotion']

          Durable.write(Host::BARRIER, '')
          @host.database.stop
          Durable.unlink(Host::UNANNOUNCED)
          @host.doubt('it has taken writes of its own', keep: !@host.drill?)
          @host.state.update('claims' => ([@host['promotion']['id']] unless @host.drill?), 'promotion' => nil,
                             'seed_wanted' => true, 'paused' => nil)
        end
      end
    end
  end
end
