# frozen_string_literal: true

require_relative 'server_settings'

module PuppetX
  module Galera
    # What a server in its cluster runs with: somebody may have set it since it was started, or started it before its
    # configuration was the plan's.
    class RunningSettings
      QUERY = "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('%s');\n"
      # Each of these can be seen in a server that runs, as the text that mariadbd shows.
      NEEDED = ServerSettings::OF_ANY_MEMBER.reject { |name, _| name == 'wsrep_new_cluster' }
                                            .merge('wsrep_on' => 'ON').freeze

      def initialize(server)
        @server = server
      end

      # What is not as every member needs it, in a sentence; nil when all is, or when it does not answer.
      def complaint
        found = @server.execute(format(QUERY, NEEDED.keys.join("','"))).lines.to_h { |line| line.chomp.split("\t", 2) }
        other = NEEDED.reject { |name, value| found.fetch(name, value).casecmp?(value) }
        return if other.empty?

        "it runs with #{told(found.slice(*other.keys))}, but every member needs #{told(other)}: writes on this " \
          'member may not reach the others. Its next restart fixes this'
      rescue Puppet::Error => e
        Puppet.debug { "cannot read the running server's settings: #{e.message}" }
        nil
      end

      private

      def told(settings)
        settings.map { |pair| pair.join(' = ') }.join(', ')
      end
    end
  end
end
