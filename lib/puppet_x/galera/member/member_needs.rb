# frozen_string_literal: true

require_relative '../mariadb/datadir'
require_relative 'kept_copies'
require_relative 'member_state'
require_relative 'places'
require_relative '../mariadb/server'

module PuppetX
  module Galera
    # What a member needs that is not in its catalog, as a part of Plan::Needs. The list does not depend on the state of
    # the plan, so it also holds in the run after that state was lost.
    module MemberNeeds
      # Any account of the cluster, since other members may still use the last one or already the next. MariaDB 11.8
      # creates an account of its own for each transfer.
      SST_ACCOUNT = %r{\A(galera_sst_\d+_\d+|wsrep\.sst\.[^@]+)@localhost(/\*\.\*)?\z}.freeze
      ACCOUNTS = [SST_ACCOUNT, /\Agalera_(probe|watch)@/].freeze
      RESOURCES = { mysql_user: ACCOUNTS, mysql_grant: ACCOUNTS, user: ['mysql'], group: ['mysql'] }.freeze
      # The class `galera` adds a line to it.
      APPARMOR_RULES = '/etc/apparmor.d/local/mariadbd'
      WATCHER_RUNS = '/run/galera-watch'
      # Galera's files in the data directory, and the module's
      MARKS = '{grastate.dat,gvwstate.dat,galera.cache,galera-*}'

      module_function

      # +parameters+: those of the plan, or of a resource that it requests.
      def of(parameters)
        datadir = datadir(parameters['datadir'] || Datadir::DEFAULT)
        places = datadir.exist? ? [datadir.path, File.realpath(datadir.path)].uniq : [datadir.path]
        marks = Dir.glob(MARKS, base: datadir.path).product(places).map { |name, place| File.join(place, name) }
        { files: [*option_files(parameters['config_file']), APPARMOR_RULES, *marks],
          folders: [MemberState::DEFAULT_PATH, MemberState::DEFAULT_RUN_PATH, WATCHER_RUNS],
          data: places + KeptCopies.new(datadir).paths, resources: RESOURCES }
      end

      def option_files(path)
        paths = path.nil? || Places::SETTINGS.include?(path) ? Places::SETTINGS : [path]
        paths.flat_map { |one| [one, "#{one.delete_suffix('.cnf')}-sst.cnf"] }
      end

      def datadir(named)
        Datadir.of(named, Server.new)
      rescue Server::Unreadable => e
        Puppet.warning("Only #{named} is protected from purges, and the server may have another datadir: #{e.message}")
        Datadir.new(named)
      end
      private_class_method :option_files, :datadir
    end
  end
end
