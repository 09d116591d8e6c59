# frozen_string_literal: true

require_relative '../backup/config'
require_relative '../backup/repository'
require_relative '../backup/sites/records'
require_relative '../member/status_file'
require_relative 'database'

module PuppetX
  module Galera
    module Replica
      # What the parts of a replica share: its settings, its server, and two files. The durable +state+ has:
      #
      #   state_uuid, seed  of the data, and the seqno of the backup that it began with
      #   position, time    as of the last round; the server's own position counts (Bookmark)
      #   horizon           no applied transaction was logged after this time. Times are Unix milliseconds.
      #   checked           see Step#checked. Release 0.5.0 did not write it.
      #   exposed           the start of the server that is applying what a crash would leave half done
      #   doubt             why the data must be replaced, whether it is kept then, and whether it follows until then
      #   notes             what the logs lack, by the backup after which they do
      #   on_empty          see Backup::Logs::Omissions#notes
      #   empty_drops       see EmptyDrops
      #   client_settings   those of the members, from the last backup that it has passed
      #   accepted_...      see Acceptance
      #   promotion         its server takes writes; with 'drill', the first site does not know
      #   closed            it has taken writes, and is stopped until its next seed; has what a new promotion needs
      #   paused, seed_wanted, swap, claims
      #
      # +activity+ is in memory, so that it can report a full disk: progress, error, obstacle, whether logs are
      # waiting, and what the last round has found.
      class Host
        # No galera::backup can have this title.
        CONFIG = '_replica'
        DIRECTORY = '/var/lib/galera-replica'
        RUN_DIRECTORY = '/run/galera-replica'
        # Exists until the repository has the record of the promotion. Puppet does not remove the service before that.
        UNANNOUNCED = File.join(DIRECTORY, 'unannounced')
        INTERRUPTED = 'the server ended while it applied DDL or other statements'
        # The server's unit does not start while this exists.
        BARRIER = File.join(DIRECTORY, 'swapping')
        # Another member's upload may close a gap.
        GAP_SECONDS = 120

        def self.declared?
          Backup::Config.names.include?(CONFIG)
        end

        def self.load
          return new(Backup::Config.load(CONFIG)) if declared?

          raise AdvisedError.new('this node is no replica', 'run the command on the node with galera::replica')
        end

        attr_reader :config, :database, :state, :activity

        def initialize(config, database = Database.new(config, DIRECTORY))
          @config = config
          @database = database
          @state = Background::StatusFile.new('state', directory: DIRECTORY)
          @activity = Background::StatusFile.new('activity', directory: RUN_DIRECTORY)
        end

        def [](field)
          state.read[field]
        end

        def setting(name)
          config.replica.fetch(name)
        end

        def repository
          @repository ||= Backup::Repository.new(config)
        end

        def progress
          ->(text) { activity.update('progress' => text) }
        end

        # Transactions up to this time are old enough to be applied; nil without a delay.
        def due
          (Time.now.to_i - setting('delay')) * 1000 if setting('delay').positive?
        end

        # +keep+: the data may have rows that exist nowhere else. +follows+: its position is still right.
        def doubt(text, keep:, follows: false)
          known = self['doubt']
          terms = { 'keep' => keep || (known ? known['keep'] : false), 'follows' => follows && !halted? }
          return if known && terms.all? { |name, value| known.fetch(name, false) == value }

          Puppet.warning("the replica needs a new seed: #{text}")
          state.update('doubt' => { 'text' => text }.merge(terms))
        end

        def halted?
          doubt = self['doubt']
          doubt ? !doubt['follows'] : false
        end

        def drill?
          state.read.dig('promotion', 'drill') == true
        end

        def promoted?
          !self['promotion'].nil? && !drill?
        end

        def records
          Backup::Sites::Records.new(repository)
        end

        def note_promotion(fields)
          state.update('promotion' => self['promotion'].to_h.merge(fields), 'claims' => nil)
        end

        def lasting_obstacle
          obstacle = activity.read['obstacle']
          obstacle if obstacle && Time.now.to_i >= obstacle['since'] + GAP_SECONDS
        end

        def interrupted?
          ![nil, database.start_id].include?(self['exposed'])
        end
      end
    end
  end
end
