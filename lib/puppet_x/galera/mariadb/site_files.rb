# frozen_string_literal: true

module PuppetX
  module Galera
    # What a data directory has besides the server's data: keys, logs and other files of the site, the package and the
    # file system. They stay when the data is replaced. files/find-for-sst has the same rule for state transfers.
    module SiteFiles
      OF_SITE = /\A(lost\+found|\..*|debian-.*\.flag|.*\.(pem|key|enc|crt|cnf|err))\z/.freeze
      OF_SERVER = /\A(ib(data|tmp|_)|undo\d|aria_log|ddl[._]|tc\.log|galera[-._]|gcache\.|g(ra|vw)state\.|wsrep_|sst_)|
                   \A(rsync_sst|\#|xtrabackup_|mariabackup\.|mariadb_backup_)|_(upgrade|galera)_info\z|
                   (master|relay-log).*\.info\z|\.(frm|ibd|isl|M[AY][DI]|mrn.*|\d{6,7}(\.idx)?|index|state)\z/x.freeze

      # Their names
      def self.in(datadir)
        Dir.children(datadir).select do |name|
          path = File.join(datadir, name)
          name.b.match?(OF_SITE) || !(File.directory?(path) ? data_folder?(path) : of_server?(name))
        end
      end

      def self.of_server?(name)
        name.b.match?(OF_SERVER) && !name.b.match?(OF_SITE)
      end

      def self.data_folder?(path)
        return true if File.basename(path).start_with?('#')

        names = Dir.children(path)
        names.empty? || !File.size?(File.join(path, 'db.opt')).nil? || names.any? { |name| of_server?(name) }
      end
      private_class_method :of_server?, :data_folder?
    end
  end
end
