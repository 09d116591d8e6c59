# frozen_string_literal: true

require 'digest'
require 'json'
require_relative '../backup/preparation'
require_relative '../mariadb/system_tables'
require_relative '../snapshot/installation'
require_relative '../member/member_state'
require_relative '../member/workspace'
require_relative 'events'
require_relative 'root_login'

module PuppetX
  module Galera
    module Restore
      # Prepares the restored data beside a member's own, which keeps serving.
      class Staging
        # With these settings, files that belong to the data are not replaced with the data directory.
        PLACES = %w[innodb_data_home_dir innodb_log_group_home_dir innodb_undo_directory aria_log_dir_path].freeze
        # Fragments of transactions that were open during the backup
        LEFTOVERS = 'DELETE FROM mysql.wsrep_streaming_log'

        def initialize(server, progress)
          @server = server
          @progress = progress
          @workspace = Workspace.new(server.datadir)
        end

        # +owner+: the repository into which this cluster writes. Returns what Swap needs.
        def prepare(source, target, owner:)
          refuse_scattered_data
          @workspace.discard
          @workspace.create(@workspace.staging)
          notes = []
          Backup::Preparation.new(source, target, @progress).into(@workspace.staging) do |client|
            Backup::TimeZone.of(@server).check(client)
            client.query("#{LEFTOVERS}; #{owner.adoption_sql}")
            Events.new(MemberState.new.path).prepare(client, @server)
            notes = RootLogin.new(client).keep_working.each { |note| Puppet.notice(note) }
          end
          SystemTables.new(@workspace.staging).record_version
          remove_backup_files
          # Members that differ in what they did to root's account join by a full transfer.
          sha256 = Digest::SHA256.hexdigest([JSON.generate(target.to_h), *notes].join)
          { 'datadir' => @workspace.datadir, 'sha256' => sha256, 'notes' => notes }
        rescue StandardError
          @workspace.discard
          raise
        end

        private

        def refuse_scattered_data
          name = PLACES.find { |setting| outside?(@server.configured(setting)) }
          return unless name

          raise Puppet::Error, "#{name} puts data outside of #{@workspace.datadir}, and a restore replaces only that " \
                               "directory: use 'puppet galera restore_copy', and load what you need from the copy"
        end

        def outside?(path)
          !path.to_s.empty? && !Datadir.same?(File.expand_path(path, @workspace.datadir), @workspace.datadir)
        end

        def remove_backup_files
          staging = @workspace.staging
          paths = Dir.children(staging).grep(Snapshot::Installation::NOT_DATA).map { |name| File.join(staging, name) }
          @workspace.files.remove(*paths.reject { |path| File.directory?(path) }) # a schema may have such a name
          @workspace.files.open(staging, &:fsync)
        end
      end
    end
  end
end
