# frozen_string_literal: true

require_relative '../backup/preparation'
require_relative '../mariadb/system_tables'
require_relative '../mariadb/user_data'
require_relative 'bookmark'
require_relative 'step'
require_relative 'swap'

module PuppetX
  module Galera
    module Replica
      # Restores new data beside the replica's own, which serves until the swap. That is the replica's only repair.
      class Seeding
        # A job that keeps writing to the replica must not fill its disk.
        MOST_COPIES = 2

        def initialize(host, feed)
          @host = host
          @feed = feed
          @database = host.database
          @failures = {}
        end

        def needed?
          !@host['state_uuid'] || @host['seed_wanted'] || !reason.nil?
        end

        def call
          (@host['state_uuid'] ? check_copies : check_vacant) unless @host['seed_wanted']
          @feed.refresh
          goal = choose
          step = Step.new(@feed, goal, nil, @feed.end_of(goal, @host.due))
          fields = state_after(step)
          prepare(step)
          @database.option_files.write_members(step.backup)
          Swap.new(@host).call(fields, keep: keep?(step))
          Puppet.notice("seeded from backup #{step.backup.id}, up to position #{step.to.seqno}")
        end

        # Before a step from which only a seed leads back
        def check_possible
          goal = @feed.goal_among(candidates) or raise no_backup
          theirs = goal.route.backup.release
          return if theirs == @feed.release

          raise AdvisedError.new("the replica has MariaDB #{@feed.release}, and cannot seed from a backup of #{theirs}",
                                 'finish the upgrade, and make a backup')
        end

        private

        def state_after(step)
          backup = step.backup
          on_empty = backup.state_uuid == @host['state_uuid'] ? @host['on_empty'].to_a : []
          { 'state_uuid' => backup.state_uuid, 'seed' => backup.seqno, 'position' => step.to.to_a, 'time' => step.time,
            'horizon' => step.time, 'notes' => { backup.id => step.notes(on_empty) }, 'on_empty' => on_empty,
            'checked' => step.checked, 'client_settings' => backup.client_settings,
            'accepted_settings' => @host['accepted_settings'] }
        end

        def reason
          @host['doubt'] || @host.lasting_obstacle
        end

        def check_copies
          return unless reason&.fetch('keep') && @database.workspace.old_data.size >= MOST_COPIES

          raise AdvisedError.new('a seed would keep yet another copy of the data', 'delete the earlier ones')
        end

        def check_vacant
          places = UserData.new(@database.datadir).places
          return if places.empty?

          raise AdvisedError.new("#{@database.datadir} has other data: #{Plan::Table.printable(places.join(', '))}",
                                 "'puppet galera replica seed --yes' moves it aside")
        end

        def choose
          goal = @feed.goal_among(candidates)
          goal && useful?(goal) ? goal : raise((too_early unless goal) || no_backup)
        end

        # A backup from before an accepted schema change lacks what the operator has repeated on the replica.
        def candidates
          uuid = @feed.backups.fetch(0).state_uuid
          due = @host.due
          old_enough = @feed.backups.select { |one| one.state_uuid == uuid && (!due || one.time.to_f * 1000 <= due) }
          raise AdvisedError.new('no backup is as old as the delay', 'wait until one is') if old_enough.empty?

          accepted = @host['accepted_ddl'] if uuid == @host['state_uuid']
          old_enough.reject { |backup| @failures.key?(backup.id) || (accepted && backup.seqno <= accepted) }
        end

        # Whether it gets past what has stopped the replica
        def useful?(goal)
          return true if @host['seed_wanted'] || goal.route.backup.state_uuid != @host['state_uuid']
          return true if goal.route.reach > @host['position'].first

          !goal.route.obstacle && (!@host['doubt'].nil? || overtaken?(goal.route.backup))
        end

        # A later backup with a lower seqno shows that the replica's position is false.
        def overtaken?(backup)
          backup.seqno < @host['position'].first && Backup::Logs::History.milliseconds(backup.time) > @host['horizon']
        end

        def too_early
          return if @failures.any? || @feed.backups.fetch(0).time < Time.now - Host::GAP_SECONDS

          AdvisedError.new('the members have not uploaded the logs after the new backup yet', 'wait two minutes')
        end

        def no_backup
          AdvisedError.new(['no backup has logs that the replica could follow', *@failures.values.last].join(': '),
                           "check that galera::backup has 'binlogs => true', and #{Feed::BACK_UP}")
        end

        def restore(step)
          workspace = @database.workspace
          workspace.discard
          workspace.create(workspace.staging)
          Backup::Preparation.new(@feed.repository, step, @host.progress).into(workspace.staging) do |session|
            session.query('ALTER TABLE mysql.gtid_slave_pos ENGINE = InnoDB')
            Bookmark.new(step.to, step.legs.last&.segment&.stamp_of(step.to.seqno)).write(session)
            SystemTables.new(workspace.staging).record_version
            @database.prepare_login(workspace.staging)
          end
        end

        # A backup that has failed is not tried again.
        def prepare(step)
          restore(step)
        rescue Backup::Damaged => e
          @failures[step.backup.id] = "#{e.message} ('puppet galera replica seed --yes' tries again)"
          raise no_backup
        rescue Backup::Logs::Replay::Failed => e
          @feed.backups.each { |backup| @failures[backup.id] = e.text if backup.id <= step.backup.id }
          raise no_backup
        end

        # The old data goes only if the new is known to have all its transactions.
        def keep?(step)
          return UserData.new(@database.datadir).places.any? unless @host['state_uuid']

          seqno = @host['position'].first
          old = @feed.own_goal
          return true if reason&.fetch('keep') || !old || old.history.gave_up?(seqno, @host['horizon'])

          step.backup.state_uuid != @host['state_uuid'] || step.to.seqno < seqno
        end
      end
    end
  end
end
