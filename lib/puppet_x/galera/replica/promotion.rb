# frozen_string_literal: true

require 'securerandom'
require_relative '../backup/sites/deadline'
require_relative '../backup/sites/takeover'
require_relative 'backlog'
require_relative 'closing'
require_relative 'follower'
require_relative 'opening'

module PuppetX
  module Galera
    module Replica
      # Ends following, and lets the replica take writes. It needs neither Puppet Server nor orchestrator, and
      # with +force+ not even the repository.
      class Promotion
        UNFENCED = 'the first site stops and stays down if it has `replicas => true` and reaches the repository; ' \
                   'otherwise both sites can take writes'
        PAUSED = "after 'puppet galera replica resume' a promotion applies the whole archive, any mistake included; " \
                 '--force gives up all that the replica has not applied'
        OPENED = 'WARNING: the server keeps its own writes, and applies nothing more. To lose less, end a drill with ' \
                 "'puppet galera replica end-drill', and wait for the seed"
        NO_BACKUPS = 'it has no backups until it grows into a cluster (docs/second-site.md)'

        def initialize(host, force: false)
          @host = host
          @force = force
          @feed = Feed.new(host)
          @backlog = Backlog.new(host, @feed)
          @takeover = Backup::Sites::Takeover.new(host.records, host['state_uuid'])
        end

        # What it would do, as sentences. Raises if it would be refused.
        def preview
          return ['this server was promoted already'] if @host.promoted?

          check_data
          effect = 'the server restarts, takes writes, and no longer follows'
          return [*forced_preview, UNFENCED, *warnings, effect] if @force

          ["the replica applies all up to position #{@takeover.final_seqno}, at which the first site was demoted",
           *held_back, *warnings, effect]
        end

        # Call it with the Lock. Returns what was done, as sentences.
        def call
          said = @host.promoted? ? preview : decide
          said += tolerating('the old site is not fenced yet, and galera-replica keeps trying') { announce }
          Opening.new(@host).call unless @host['promotion']['open']
          [*said, *warnings, *@host['promotion']['notes'], "the server takes writes; it had reached #{own_end}",
           NO_BACKUPS]
        end

        # Finishes or takes back what an interrupted command has begun.
        def resume
          Closing.new(@host).finish
          return withdraw unless @host['promotion']

          Opening.new(@host).call unless @host['promotion']['open']
          announce
        end

        private

        def decide
          check_data
          id = SecureRandom.hex(8)
          said = opened? ? [OPENED] : last_round(id)
          Durable.write(Host::UNANNOUNCED, '')
          promotion = (@host['promotion'] || @host['closed']).to_h.merge('id' => id, 'drill' => nil)
          @host.state.update('promotion' => promotion, 'claims' => nil, 'closed' => nil)
          @force ? [*said, "what the first site committed after #{own_end} is lost", UNFENCED] : said
        end

        def opened?
          @host.drill? || @host['closed']
        end

        def last_round(id)
          @host.database.start
          Checkpoint.new(@host).call
          said = @force ? catch_up_if_possible : claim(id)
          @host.database.session { |session| session.query('FLUSH LOCAL ENGINE LOGS') }
          said
        end

        # A delay is given up only after a demotion, and the old site can still start while the replica catches up.
        def claim(id)
          @takeover.final_seqno
          catch_up
          @host.state.update('claims' => [*@host['claims'], id])
          @takeover.claim(id) { |seqno| check_reached(seqno) }
          []
        end

        def withdraw
          return unless @host['claims']

          promptly { @takeover.withdraw }
          @host.state.update('claims' => nil)
        end

        def announce
          return unless @host.promoted? && File.exist?(Host::UNANNOUNCED)

          promptly { @takeover.announce(@host['promotion']['id']) }
          Durable.unlink(Host::UNANNOUNCED)
        end

        def check_data
          raise AdvisedError.new('the replica has no data yet', 'wait for its seed') unless @host['state_uuid']
          return if @force
          raise AdvisedError.new('a drill is under way', "run 'puppet galera replica end-drill'") if @host.drill?
          raise AdvisedError.new('the replica is paused', PAUSED) if @host['paused']
          return unless @host['doubt']

          raise AdvisedError.new("the data may be wrong: #{@host['doubt']['text']}", 'wait until it has seeded again')
        end

        def check_reached(seqno)
          check_data
          return if @host['position'].first == seqno

          if @host['position'].first > seqno
            raise AdvisedError.new('the cluster has taken writes since its demotion', 'demote it again')
          end

          cause = @host.activity.read.dig('obstacle', 'text') || 'the archive ends there'
          raise AdvisedError.new("the replica has reached #{own_end}, not #{seqno}: #{cause}",
                                 'start the first site, and demote it again when the replica is healthy')
        end

        # Other errors, such as a full disk, are no reason to give up transactions. A pause does that.
        def catch_up_if_possible
          return [] if @host['paused']

          unread = tolerating('the rest of the archive was not applied') { promptly { @host.repository.check_present } }
          catch_up if unread.empty?
          unread
        rescue AdvisedError => e
          raise AdvisedError.new(e.message, "to promote it without the rest, run 'puppet galera replica pause' first")
        end

        def catch_up
          follower = Follower.new(@host, @feed)
          nil while follower.step { |goal| @feed.end_of(goal, nil) }
        end

        def forced_preview
          said = [loss_after(own_end)]
          return [OPENED, *said] if opened?

          unread = tolerating('the rest of the archive cannot be applied') do
            rivals = promptly { @host.records.promotions }.map { |one| "WARNING: #{one['host']} was promoted already" }
            said = [*fate_of_archive, *@backlog.alive_warning, *rivals.uniq]
          end
          [*unread, "the replica is at #{own_end}", *said]
        end

        def fate_of_archive
          last = @backlog.archive_end or return [loss_after(own_end)]
          state = @host['paused'] ? 'paused' : ('in doubt' if @host.halted?)
          return ["it is #{state}, so it ignores the archive, which reaches #{last}", loss_after(own_end)] if state

          ['it first applies the rest of the archive', *held_back, loss_after(last)]
        end

        def loss_after(place)
          "what the first site committed after #{place} would be lost"
        end

        def held_back
          @host.due ? @backlog.ddl_warnings : []
        end

        def own_end
          @backlog.own_end
        end

        def warnings
          doubt = @host['doubt']&.then { |found| "the data may be wrong: #{found['text']}" }
          obstacle = @host.lasting_obstacle&.then { |found| "a new seed may have later data: #{found['text']}" }
          [*doubt, *obstacle, *@host['notes'].values.flatten.uniq, *@host.activity.read['differences']]
            .map { |text| "WARNING: #{text}" }
        end

        def promptly(&block)
          Backup::Sites::Deadline.new.call(&block)
        end

        def tolerating(consequence)
          yield
          []
        rescue AdvisedError => e
          ["WARNING: #{consequence}: #{e.message}"]
        end
      end
    end
  end
end
