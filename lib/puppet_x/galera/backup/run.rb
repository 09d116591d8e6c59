# frozen_string_literal: true

require_relative '../mariadb/server'
require_relative 'archive'
require_relative 'claim'
require_relative 'config'
require_relative 'copy'
require_relative 'eligibility'
require_relative 'expiry'
require_relative 'member_lock'
require_relative 'repository'
require_relative 'status'
require_relative 'verification'

module PuppetX
  module Galera
    module Backup
      # One backup on this member, with its verification and the expiry of older ones.
      class Run
        POLL = 3
        # For a server that is not Synced at the moment.
        PATIENCE = 60

        def initialize(config, progress, server: Server.new(config.service))
          @config = config
          @server = server
          @status = Status.new(config.name)
          @repository = Repository.new(config)
          @eligibility = Eligibility.new(server, config)
          @claim = Claim.new(server, config, stuck: -> { @repository.storage.stuck? })
          @progress = lambda do |text|
            @status.progress(text)
            progress.call(text)
          end
        end

        # Returns the fields of the manifest. Waits for a backup that is already running.
        def call
          @status.attempt do
            open_repository
            loop do
              manifest = exclusively { back_up(refresh) }
              break manifest.to_h if manifest

              @progress.call("waiting for the backup on #{@claim.holder || 'this member'}")
              sleep(POLL)
              @eligibility.check(patience: PATIENCE)
            end
          end
        end

        private

        def open_repository
          @eligibility.check(patience: PATIENCE)
          @repository.open_for_writing(@server)
        end

        # nil if another member or process is at work.
        def exclusively(&block)
          MemberLock.try { @claim.try { @status.running(&block) } }
        end

        # Reads the repository, and reports what it has.
        def refresh
          @repository.inventory.tap { |inventory| report(inventory.usable) }
        end

        def report(backups)
          @status.report(backups, @expiry_notice || @repository.storage.notice(@server.datadir))
        end

        # Cleaning up comes first, too: the repository may be full.
        def back_up(inventory)
          make_room(inventory) unless @claim.contested?
          made = Copy.new(@repository, @server, @eligibility, @progress)
                     .call(inventory.all.map(&:id) + inventory.unfinished, @repository.labels.merge(labels))
          Puppet.notice("backup #{made.id} is complete: seqno #{made.seqno}, #{Bytes.text(made.size)}")
          finish(made)
        end

        def make_room(inventory)
          clean_up(inventory) do |ids|
            ids.each { |id| remove(id, inventory) }
            mark_long_term(inventory)
          end
        end

        def labels
          {}
        end

        # Old backups expire also if this one cannot be verified, because the newest verified one stays.
        def finish(manifest)
          return manifest unless @config.verify?

          refresh
          Verification.new(@repository, @progress).call(manifest)
                      .tap { Puppet.notice("backup #{manifest.id} is verified") }
        rescue SignalException
          interrupted = true
          raise
        ensure
          conclude unless interrupted
        end

        def conclude
          inventory = refresh
          return unless claimed?

          clean_up(inventory) do |ids|
            ids.each { |id| remove_unless_denied(id, inventory) }
            Archive.new(@repository).expire(@remaining - mark_long_term(inventory), &@progress)
            @repository.storage.delete_abandoned(Time.now - (24 * 3600))
          end
        end

        # Returns those backups.
        def mark_long_term(inventory)
          Expiry.new(@config, inventory.own).long_term.each { |manifest| inventory.mark_long_term(manifest) }
        end

        # The server may have been stopped during the verification.
        def claimed?
          @claim.renew
        rescue Puppet::Error => e
          Puppet.warning("old backups expire later, because the claim cannot be renewed: #{e.message}")
          false
        end

        # Yields the ids of the backups that are to go. A failure becomes a notice: it must not stop new backups.
        def clean_up(inventory)
          return unless @config.delete?

          @expiry_notice = nil
          @remaining = inventory.usable
          begin
            yield inventory.unfinished + Expiry.new(@config, inventory.own).expired.map(&:id)
          rescue Error => e
            expiry_failed(e)
          end
          report(@remaining)
        end

        def remove(id, inventory)
          @progress.call("removing backup #{id}")
          @repository.storage.delete_folder(Manifest.path(id))
          @remaining = @remaining.reject { |manifest| manifest.id == id }
          Puppet.notice("removed the #{inventory.unfinished.include?(id) ? 'unfinished' : 'expired'} backup #{id}")
        end

        # The storage may protect only this one.
        def remove_unless_denied(id, inventory)
          remove(id, inventory)
        rescue Denied => e
          expiry_failed(e)
        end

        def expiry_failed(error)
          return if @expiry_notice

          advice = error.is_a?(Denied) ? 'allow deletion, or set delete => false' : error.advice || 'check the storage'
          text = "expired files are not removed: #{error.text}"
          @expiry_notice = { 'code' => 'expiry_failed', 'text' => text, 'next' => advice }
          Puppet.warning("#{text}; #{advice}")
        end
      end
    end
  end
end
