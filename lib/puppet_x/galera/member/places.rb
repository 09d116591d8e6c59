# frozen_string_literal: true

require_relative '../mariadb/option_files'
require_relative '../mariadb/server_command'

module PuppetX
  module Galera
    # Where this node has what the catalog can only guess, by the family of the system: the file for the cluster's
    # settings, and Galera's library. A path that is none of these guesses is the user's own, and stays.
    class Places
      # On Enterprise Linux and SUSE the packages' own files are read in the order of their names, and one of them says
      # wsrep_on=0: `zz` comes after them.
      SETTINGS = %w[/etc/mysql/mariadb.conf.d/80-galera.cnf /etc/my.cnf.d/zz-galera.cnf
                    /etc/my.cnf.d/80-galera.cnf].freeze
      LAST = 'zz-galera.cnf'
      # What garbd's service reads: each package brings the one that it means.
      ARBITRATOR = %w[/etc/default/garb /etc/sysconfig/garb].freeze
      LIBRARIES = %w[/usr/lib/galera/libgalera_smm.so /usr/lib64/galera-4/libgalera_smm.so
                     /usr/lib64/galera/libgalera_smm.so /usr/lib/galera/libgalera_enterprise_smm.so
                     /usr/lib64/galera/libgalera_enterprise_smm.so
                     /usr/lib64/galera-enterprise-4/libgalera_enterprise_smm.so].freeze

      def initialize(command)
        @command = command
      end

      # One that was written before is kept.
      def settings(path)
        return there(path, ARBITRATOR) || path unless SETTINGS.include?(path)

        there(path, SETTINGS) || (path if File.directory?(File.dirname(path))) || in_last_folder || path
      end

      def library(path)
        there(path, LIBRARIES) || path
      end

      private

      def there(path, guesses)
        [path, *guesses].find { |file| File.exist?(file) } if guesses.include?(path)
      end

      # What the server reads last
      def in_last_folder
        folder = OptionFiles.new(@command.first_files).includes.select { |included| File.directory?(included) }.last
        File.join(folder, LAST) if folder
      end
    end
  end
end
