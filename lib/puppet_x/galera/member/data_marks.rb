# frozen_string_literal: true

require_relative '../system/data_file'
require_relative '../system/disk'
require_relative '../mariadb/datadir'
require_relative '../system/durable'

module PuppetX
  module Galera
    # What Galera's files in a data directory mean, together with those of this module:
    #
    #   galera-ready           the server became ready with this data, and has not been started since; holds the id of
    #                          the last component that is known not to be forced
    #   galera-needs-transfer  the data is complete, but may only join by a full state transfer; holds the reason
    #   galera-joining.log     a start without a grant has not become ready; holds the id of the component before it.
    #                          mariadb-backup spares files named *.log
    #   .galera-intact-HOST    a folder: such a start has not begun to replace the data, since a transfer removes it
    #   galera-rejected        Galera has found the data inconsistent; holds the Gate::Verdict once that is known
    #   galera-unsaved         tables that do not replicate were too large to be saved at a start
    #
    # docs/development/member.md lists the states. The scripts in files/ use the same rules.
    class DataMarks
      READY = 'galera-ready'
      NEEDS_TRANSFER = 'galera-needs-transfer'
      JOINING = 'galera-joining.log'
      INTACT = '.galera-intact-*'
      REJECTED = 'galera-rejected'
      UNSAVED = 'galera-unsaved'
      VERDICTS = %w[outvoted tied unclear].freeze
      FORCED = /^bootstrap: *1$/.freeze
      VIEW_ID = /^view_id:.*\n/.freeze
      # mariadb-backup copies one of these back with the data.
      BACKUP_INFO = %w[xtrabackup_info mariadb_backup_info].freeze
      # The agent run holds the lock that a recovery needs.
      SYNC_TIMEOUT = 30

      def initialize(datadir)
        @datadir = datadir
      end

      # For a Synced server whose unit has not called mark-datadir.
      def note_ready
        finish_joining if exist?(JOINING)
        accept_view unless exist?(READY)
      end

      # Galera writes the zero UUID during DDL, during a state transfer, and when it finds the data inconsistent. A
      # transfer happens before the server is ready, and an inconsistent server leaves the cluster, which removes
      # gvwstate.dat.
      def interrupted_ddl?
        zero_uuid? && exist?(READY) && exist?(Datadir::VIEW) && !@datadir.transfer_files?
      end

      # The last start joined a Primary component, and crashed before it was ready. The transfer scripts do not sync
      # what they receive, so files may be empty. A component that Galera has restored is an exception: all its members
      # would count as incomplete. So is data that no transfer has touched: a donor that restarts forms a component
      # with its waiting joiner.
      def unsynced_transfer?
        return false if !exist?(JOINING) || @datadir.view_name == Datadir::KEPT_VIEW || (intact? && !zero_uuid?)

        view = read(@datadir.view_name).to_s
        view.match?(/^bootstrap: *0$/) && view[VIEW_ID] != read(JOINING)
      end

      def ready?
        exist?(READY)
      end

      def needs_transfer?
        exist?(NEEDS_TRANSFER) || interrupted_ddl?
      end

      def diverged?
        read(NEEDS_TRANSFER) == "diverged\n"
      end

      # The state UUID stays until Galera itself requests the transfer. If no donor is found, the data still counts.
      def note_diverged
        write(NEEDS_TRANSFER, "diverged\n")
        clear_rejection
      end

      # The data lacks rows that its position claims. It then counts as an interrupted transfer.
      def note_incomplete
        write(NEEDS_TRANSFER, "incomplete\n")
        write(Datadir::TRANSFER_FILES.first, '')
      end

      # The data has lost its state UUID for a harmless reason.
      def note_contained
        write(NEEDS_TRANSFER, "contained\n")
      end

      # The server has given up its state UUID and left its component, and no transfer has touched the data since.
      def suspect?
        return true if exist?(REJECTED)

        (exist?(READY) || intact?) && zero_uuid? && !exist?(Datadir::VIEW) && !exist?(NEEDS_TRANSFER) &&
          !@datadir.transfer_files?
      end

      # Of suspect data. Before a server is ready, a failed start leaves the same traces as a rejection.
      def rejected_in_service?
        exist?(READY) || exist?(REJECTED)
      end

      def verdict
        VERDICTS.find { |one| read(REJECTED) == "#{one}\n" }
      end

      def note_verdict(found)
        write(REJECTED, "#{found}\n") unless found == verdict
      end

      def clear_rejection
        [REJECTED, UNSAVED].each { |name| Durable.unlink(file(name)) }
      end

      def unsaved?
        exist?(UNSAVED)
      end

      # Tables without any trace of a cluster, or of a snapshot
      def foreign?
        Dir.glob('{grastate.dat,galera-*}', base: @datadir.path).empty? && !@datadir.transfer_files? &&
          Dir.glob('*/[^#]*.ibd', base: @datadir.path).grep_v(%r{\A(#|(mysql|sys|lost\+found)/)}).any?
      end

      # A full state transfer has begun to replace the data.
      def overwritten?
        return false if intact? || rejected_in_service?

        @datadir.transfer_files? || (exist?(JOINING) && zero_uuid?)
      end

      # Before grastate.dat gets its UUID back, which would hide the interruption.
      def note_interrupted_ddl
        write(NEEDS_TRANSFER, "ddl\n") if interrupted_ddl? && !exist?(NEEDS_TRANSFER)
      end

      # Whether the last Primary component was made with pc.bootstrap. Galera sets the same flag when it restores a
      # component after a crash, but that happens before the server is ready.
      def forced?
        view = read(@datadir.view_name).to_s
        view.match?(FORCED) && exist?(READY) && read(READY) != view[VIEW_ID]
      end

      # The cluster's plan has decided how this member starts.
      def clear_forced
        accept_view if exist?(READY)
      end

      # Whether mariadb-backup has copied this back, and no server has had it in a cluster since. A grastate.dat proves
      # nothing: MariaDB's manual has the operator write one.
      def restored?
        traces = [READY, Datadir::INCARNATION, Datadir::WITNESS, Datadir::VIEW, Datadir::KEPT_VIEW]
        BACKUP_INFO.any? { |name| exist?(name) } && traces.none? { |name| exist?(name) } && !zero_uuid? &&
          !@datadir.transfer_files?
      end

      private

      def finish_joining
        Disk.sync(@datadir.path, timeout: SYNC_TIMEOUT)
        Durable.unlink(file(JOINING))
      rescue AdvisedError => e
        Puppet.warning("#{e.message}; the next agent run tries again")
      end

      def accept_view
        write(READY, read(@datadir.view_name).to_s[VIEW_ID].to_s)
      end

      def intact?
        Dir.glob(INTACT, base: @datadir.path).any?
      end

      def zero_uuid?
        (@datadir.grastate || {})['uuid'] == Datadir::NULL_UUID
      end

      def file(name)
        File.join(@datadir.path, name)
      end

      def exist?(name)
        File.exist?(file(name))
      end

      def read(name)
        DataFile.read(@datadir.path, name)
      rescue Errno::ENOENT, Errno::ENOTDIR
        nil
      end

      def write(name, content)
        Durable.write(file(name), content, mode: 0o660, owner: File.stat(@datadir.path))
      end
    end
  end
end
