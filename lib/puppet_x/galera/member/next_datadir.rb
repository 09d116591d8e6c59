# frozen_string_literal: true

require_relative '../mariadb/datadir'

module PuppetX
  module Galera
    # The data directory on which the server will start. The catalog may set another one than the server's
    # configuration has, because the plan writes its option file only after it has checked the data. No data may be
    # left behind by that.
    class NextDatadir
      # Precedes the setting in the plan's option file (plans/host/configuration.plan).
      COMMENT = "# The parameter datadir\n"

      # +named+: the parameter `datadir`, whose default means none. +overridden+: the value in `override_options`.
      def initialize(server, unit, named: nil, overridden: nil)
        @server = server
        @unit = unit
        @named = named unless named == Datadir::DEFAULT
        @overridden = overridden if overridden.is_a?(String) && overridden.start_with?('/')
      end

      def datadir
        return Datadir.new(@named || @server.datadir) unless pending?

        present = Datadir.new(@server.datadir)
        running = @unit.look.running?
        # A change of override_options restarts the member in its turn, and it then gets the data from the others.
        return present if running && present.grastate? && !@named

        Datadir.new(wanted).tap { |target| check(present, target, running) }
      end

      # Whether the plan's option file, +file+, has to set the directory.
      def belongs_in?(file)
        return true if @named && pending?

        !file.nil? && File.file?(file) && File.binread(file).include?(COMMENT)
      end

      private

      def wanted
        if @named && @overridden && !Datadir.same?(@named, @overridden)
          raise Puppet::Error, "the parameter datadir is #{@named}, but override_options sets #{@overridden}: remove " \
                               'one of them'
        end

        @named || @overridden
      end

      def pending?
        !wanted.nil? && !Datadir.same?(wanted, @server.datadir)
      end

      def check(present, target, running)
        if data?(present) && (running || !data?(target))
          raise Puppet::Error, "the server's data is in #{present.path}, but the catalog sets another datadir: stop " \
                               "#{@unit.name} and move it to #{target.path}, or remove that setting"
        end
        return if target.exist? && !File.stat(target.path).uid.zero?

        raise Puppet::Error, "the data directory #{target.path} is missing or belongs to root: declare it as a " \
                             "directory with owner => 'mysql', after the server's package"
      end

      def data?(directory)
        directory.user_data? || !directory.recorded_position.uuid.nil?
      end
    end
  end
end
