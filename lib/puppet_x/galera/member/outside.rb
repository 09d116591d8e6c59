# frozen_string_literal: true

require_relative '../system/durable'

module PuppetX
  module Galera
    # Data of a member whose server ran without Galera. Clients may have written rows that no other member has: they
    # are neither replaced nor mixed with those of the cluster. The mark lies with the data, and goes with it.
    class Outside
      MARK = 'galera-ran-outside'

      def initialize(datadir)
        @datadir = datadir
        @file = File.join(datadir.path, MARK)
      end

      # Before the server is stopped: nothing may start on this data as if nothing had happened.
      def note
        Durable.write_once(@file, "#{Time.now.utc}\n")
      end

      # The data has passed the gate for a rebuild.
      def clear
        Durable.unlink(@file)
      end

      # Why no server starts on it, and what to do; nil where it never ran outside.
      def reason
        return unless File.exist?(@file)

        'its server ran without Galera and may have accepted writes that no other member has: save the data that you ' \
          "need, move #{@datadir.path} away, create an empty one ('mariadb-install-db --user=mysql'), and run " \
          "'puppet agent -t'; or run 'puppet galera rebuild', which keeps a copy"
      end
    end
  end
end
