# frozen_string_literal: true

require 'shellwords'
require_relative '../../plan/cli/noop_actions'
require_relative '../system/account_files'
require_relative '../system/durable'
require_relative '../mariadb/server'
require_relative '../mariadb/server_unit'
require_relative 'config'
require_relative 'estimate'
require_relative 'preparation'
require_relative 'target'

module PuppetX
  module Galera
    module Backup
      # `puppet galera restore_copy`: restored data in a server of its own on a member, without network and Galera. A
      # member has at most one, which runs until it is removed or the machine stops.
      class PrivateCopy
        UNIT = 'galera-copy.service'
        # Names the copy's directory. Nothing else is ever removed.
        RECORD = '/var/lib/galera-member/copy'
        REMOVE = 'puppet galera restore_copy --remove'

        def self.text(result)
          return [*result['said'], Plan::NoopActions::UNCHANGED].join("\n") if result['done'] == false
          if result['removed']
            return result['directory'] ? "Removed the copy in #{result['directory']}." : 'This member has no copy.'
          end

          target = result['target']
          options = "--no-defaults --socket=#{result['socket'].shellescape}"
          <<~TEXT.chomp
            A private server has the data of position #{target['position']} (#{target['time']}):
            backup #{target['backup']} and #{target['transactions']} transactions.
            #{target['notes'].map { |note| "Note: #{note}\n" }.join}The cluster is unchanged.

            Connect:            mariadb #{options}
            Copy a table back:  puppet galera restore_table SCHEMA TABLE
                                (shows what it would do; add --yes to do it)
            Remove the copy:    #{REMOVE}
          TEXT
        end

        def initialize(record: RECORD)
          @record = record
          @unit = Snapshot::ServerUnit.new(UNIT, 'Restored copy of the Galera data')
        end

        # +request+: see Target.resolve. +directory+: by default beside the data directory.
        def create(repository, request, progress, directory: nil)
          exclusively do
            directory = free_directory(repository, directory)
            target = Target.resolve(repository, request)
            restore(Preparation.new(repository, target, progress), directory, repository.config.user)
            { 'target' => target.to_h.slice(*%w[backup state_uuid seqno position time transactions notes]),
              'directory' => directory, 'socket' => File.join(directory, Snapshot::ServerUnit::SOCKET) }
          end
        end

        def remove
          exclusively { { 'removed' => true, 'directory' => discard(database_user) } }
        end

        # Yields the socket of the copy, which cannot be removed meanwhile.
        def with_socket
          exclusively do
            raise Error.new('this member has no copy', "make one with 'puppet galera restore_copy'") unless recorded
            raise Error.new("the copy's server has stopped", "run '#{REMOVE}', and make a new one") unless @unit.active?

            yield File.join(recorded, Snapshot::ServerUnit::SOCKET)
          end
        end

        def preview(repository, request, directory: nil)
          directory = free_directory(repository, directory)
          resolved = Target.resolve(repository, request)
          estimate = Estimate.new(repository, resolved, File.dirname(directory)).to_h
          target = resolved.to_h
          effect = "restores backup #{target['backup']} up to position #{target['position']} (#{target['time']}) " \
                   "into #{directory}, and starts a private server there"
          { 'done' => false, 'directory' => directory, 'said' => [effect, *target['notes'], *estimate['said']] }
        end

        def preview_removal
          effect = recorded ? "stops the private server, and deletes #{recorded}" : 'this member has no copy'
          { 'done' => false, 'directory' => recorded, 'said' => [effect] }
        end

        private

        def free_directory(repository, directory)
          raise Error.new("this member already has a copy in #{recorded}", "remove it with '#{REMOVE}'") if recorded

          checked(directory, Server.new(repository.config.service).datadir)
        end

        def exclusively
          File.open("#{@record}.lock", File::RDWR | File::CREAT, 0o600) do |lock|
            return yield if lock.flock(File::LOCK_EX | File::LOCK_NB)

            raise Error.new('restore_copy or restore_table is running on this member', 'wait for it, or interrupt it')
          end
        rescue Errno::EACCES, Errno::ENOENT => e
          raise Error.new(e.message, 'run this as root on a member')
        end

        def recorded
          File.read(@record, encoding: Encoding::UTF_8) if File.exist?(@record)
        end

        # Not the directory's owner: its path may have become a link to one of root.
        def database_user
          (Config.all.first || Config.new({})).user
        end

        def checked(directory, datadir)
          datadir = File.realpath(datadir)
          directory = File.expand_path(directory || "#{datadir}.copy")
          parent = File.dirname(directory)
          problem = if File.exist?(directory) || File.symlink?(directory) then 'exists'
                    elsif !File.directory?(parent) then 'is in a directory that does not exist'
                    elsif "#{File.realpath(parent)}/".start_with?("#{datadir}/") then 'is inside the data directory'
                    else
                      Snapshot::ServerUnit.obstacle(directory)
                    end
          problem ? raise(Error.new("#{directory} #{problem}", 'choose another one with --directory')) : directory
        end

        def restore(preparation, directory, user)
          Durable.write(@record, directory, mode: 0o600)
          preparation.into(directory)
          @unit.start(directory, user, preparation.server_options(directory))
          started = true
        ensure
          discard(user) unless started
        end

        # Returns the directory, or nil.
        def discard(user)
          directory = recorded or return
          @unit.stop
          AccountFiles.new(user).remove_directory(directory)
          Durable.unlink(@record)
          directory
        end
      end
    end
  end
end
