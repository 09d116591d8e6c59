# frozen_string_literal: true

require_relative 'installed_version'
require_relative 'server_program'
require_relative 'system_tables'

module PuppetX
  module Galera
    # Data that another release of MariaDB has had: while a cluster is upgraded there are two.
    module DataRelease
      MAKE_EMPTY = "create an empty one ('mariadb-install-db --user=mysql')"
      NEWER_PROTOCOL = /Group requested \w+_proto_ver/.freeze
      # By mariadbd's own words.
      ADVICE = {
        NEWER_PROTOCOL =>
          'the running members use a newer Galera protocol than this one supports: upgrade MariaDB and Galera here ' \
          "to their release with the package manager, and run 'puppet agent -t'",
        /State transfer request failed unrecoverably: Requested donor is not available/ =>
          'no member that this one may copy from is Synced. If the others have a newer MariaDB release, upgrade ' \
          'MariaDB on this member, too',
        /Unsupported redo log format/ =>
          'the data is from a newer MariaDB release, possibly sent by an upgraded member: upgrade MariaDB on this ' \
          'member, too',
        /Upgrade after a crash is not supported.*state transfer failed/m =>
          "MariaDB 10.8 and newer cannot start after a full state transfer from 10.7 or older: install the donor's " \
          'release here, let this member join, then upgrade it',
        /Upgrade after a crash is not supported/ =>
          'the previous release was not shut down cleanly before the upgrade. If the other members are running, move ' \
          "this data directory away and #{MAKE_EMPTY}: the member then joins by a full state transfer"
      }.freeze

      module_function

      # Of a downgrade that MariaDB may not notice itself; nil where there is none, or nothing is known.
      def warning(datadir)
        has = SystemTables.new(datadir).newest_release || return
        is  = Release.parse(InstalledVersion.ask(ServerProgram.path)) || return
        return unless has > is

        "#{datadir} was last used by MariaDB #{has}, but #{is} is installed, and MariaDB does not support " \
          "downgrades: install #{has} again, or move #{datadir} away and #{MAKE_EMPTY} to get the data from members " \
          "with #{is}"
      end

      # How to go on after what a failed server has said; nil where it is about something else.
      def advice(said)
        ADVICE.find { |words, _| said.match?(words) }&.last
      end
    end
  end
end
