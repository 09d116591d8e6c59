# frozen_string_literal: true

require_relative '../backup/logs/statement_settings'
require_relative '../system/disk'
require_relative 'blockers'
require_relative 'bookmark'
require_relative 'host'
require_relative 'local_writes'

module PuppetX
  module Galera
    module Replica
      # Brings the replica's server to a known state, whatever has interrupted the last replay, and records its
      # position.
      class Checkpoint
        def initialize(host)
          @host = host
          @database = host.database
          @local_writes = LocalWrites.new(@database.files, @database.datadir, host.state)
        end

        # Returns the Bookmark, or nil if the server has none. Needs no repository.
        def call
          return give_up_data if @host['exposed'] && @database.failed?

          find_doubts
          @database.session { |session| settle(session) }
        end

        # The same, in the replay's session: if the replay has dropped our account, a new session restarts the server.
        def after_replay(session)
          find_doubts
          settle(session)
        end

        def before_replay(session)
          @host.activity.update('settings' => [@database.start_id, Backup::Logs::StatementSettings.current(session)])
        end

        private

        # InnoDB's recovery can fail for good after a crash during DDL, such as a swap of two tables.
        def give_up_data
          @host.doubt(Host::INTERRUPTED, keep: false)
          find_local_writes
          nil
        end

        def find_doubts
          judge_interruption if @host.interrupted?
          find_local_writes
        end

        def find_local_writes
          write = @local_writes.rows
          @host.doubt("it was changed locally, by #{write}", keep: true, follows: true) if write
          @host.activity.update('local_change' => @local_writes.definition)
        end

        # Unless the machine has restarted, the position shows whether such a statement was under way.
        def judge_interruption
          risky = @host.activity.read['risky']
          bookmark = @database.session { |session| Bookmark.read(session) } if risky
          return @host.doubt(Host::INTERRUPTED, keep: false) if !bookmark || risky.include?(bookmark.position.to_a)

          @host.state.update('exposed' => @database.start_id)
        end

        def settle(session)
          session.query('SET GLOBAL read_only = ON') if session.query('SELECT @@read_only + 0').join == '0'
          stop_applier(session)
          restore_settings(session)
          secure(session) if @host['exposed'] && !@host.interrupted?
          Bookmark.read(session).tap { |bookmark| record(bookmark) }
        end

        def record(bookmark)
          return @host.doubt('it has lost its position', keep: true) unless bookmark

          @host.state.update('position' => bookmark.position.to_a)
        end

        # The thread ends by itself with its relay log. Stopping it could leave a statement half done.
        def stop_applier(session)
          blockers = Blockers.new(session)
          while (status = session.query('SHOW SLAVE STATUS').first)&.at(Backup::Logs::Applier::RUNNING) == 'Yes'
            blockers.check
            Kernel.sleep(Backup::Logs::Applier::LONGEST_POLL)
          end
          return unless status || Dir.glob('relay.*', base: @database.datadir).any?

          error = status&.at(Backup::Logs::Applier::ERROR).to_i
          @host.doubt("a statement has failed with error #{error}", keep: false) if @host['exposed'] && error.positive?
          session.query('RESET SLAVE ALL')
          @database.remove_files('relay.*')
        end

        # A replay changes them for single statements, and may have been interrupted then.
        def restore_settings(session)
          start_id, values = @host.activity.read['settings']
          return unless values

          session.query(*values.map { |assignment| "SET GLOBAL #{assignment}" }) if start_id == @database.start_id
          @host.activity.update('settings' => nil)
        end

        def secure(session)
          session.query('FLUSH LOCAL ENGINE LOGS')
          Disk.sync(@database.datadir)
          @host.state.update('exposed' => nil)
          @host.activity.update('risky' => nil)
        end
      end
    end
  end
end
