# frozen_string_literal: true

require_relative '../system/disk'
require_relative 'checkpoint'
require_relative 'feed'
require_relative 'member_settings'
require_relative 'replay'
require_relative 'step'

module PuppetX
  module Galera
    module Replica
      # Applies what the archive has beyond the replica's position, and records each reason to doubt the data. It may be
      # interrupted at any point.
      class Follower
        # Of segments in one step
        STEP_BYTES = 256 << 20
        NOTED_BACKUPS = 3

        def initialize(host, feed)
          @host = host
          @feed = feed
          @database = host.database
          @checkpoint = Checkpoint.new(host)
          @member_settings = MemberSettings.new(host)
        end

        # One step towards the Position that the block returns for the Logs::Goal. Returns whether more is to be done.
        def step
          from = @checkpoint.call
          return false if @host.halted? || !from

          @feed.refresh
          goal = proved(from.position) or return false
          @member_settings.adopt(goal.route.backup)
          wanted = yield goal
          to = within_step(goal.route, from.position, wanted)
          to > from.position ? apply(Step.new(@feed, goal, from, to)) : complete(goal, from.position)
          note_obstacle(goal)
          to < wanted && !@host.halted?
        end

        private

        # The Logs::Goal, unless the archive does not lead to this position.
        def proved(position)
          goal = @feed.own_goal
          return obstruct('the repository no longer has the logs that follow its position', keep: true) unless goal

          if goal.history.gave_up?(position.seqno, @host['horizon'])
            @host.doubt('it has transactions that the cluster gave up when it was started without a member', keep: true)
          elsif jumped?(goal, position.seqno)
            @host.doubt('it has followed a false position in the archive, as after pt-table-checksum', keep: false)
          elsif goal.route.reach >= position.seqno
            return goal
          elsif goal.route.obstacle == :local_ddl
            @host.doubt("#{goal.cause}, and the replica has applied later rows", keep: false)
          else
            obstruct('the archive no longer leads to its position', keep: true)
          end
          nil
        end

        # Release 0.5.0 may also have gone on from there when the cluster reached that seqno, without the rows between.
        def jumped?(goal, seqno)
          checked = @host['checked']
          return (goal.history.false_seqnos(0) - checked).include?(seqno) if checked
          return true if @feed.false_seqnos.any? { |counter| counter <= seqno }

          @host.state.update('checked' => [])
          false
        end

        def within_step(route, from, wanted)
          bytes = 0
          last = route.passages.find { |one| one.to > from.seqno && (bytes += one.segment.bytes) > STEP_BYTES }
          last && last.to < wanted.seqno ? Backup::Logs::Position.new(last.to, 0) : wanted
        end

        # The server finishes the rows of an interrupted step by itself, and members upload reservations at other times.
        def complete(goal, position)
          return if goal.equal?(@completed)

          @database.session do |session|
            Backup::Logs::Sequences.new(session, goal.history, position, []).advance(position) { nil }
          end
          @host.state.update('time' => goal.time_of(position)) if position >= goal.route.origin
          @completed = goal
        end

        def apply(step)
          @host.activity.update('logs_waiting' => true)
          Disk.check(@database.datadir)
          time = step.time
          @host.state.update('horizon' => time, 'checked' => @host['checked'].last(1) | step.checked,
                             'notes' => notes(step))
          @database.session do |session|
            @checkpoint.before_replay(session)
            with_plugins(step, session) { Replay.new(step, @host, session).call(session, @database.pid(session)) }
            @checkpoint.after_replay(session)
          end
          @host.state.update('time' => time, 'notes' => notes(step))
        rescue Backup::Logs::LegReader::Forked
          @host.doubt('the archive now has another transaction at its position', keep: true)
        rescue Backup::Logs::Replay::Failed => e
          @host.doubt(e.text, keep: false)
          @checkpoint.call
        end

        def notes(step)
          accepted = @host['accepted_until']&.then { |seqno, count| Backup::Logs::Position.new(seqno, count) }
          all = @host['notes'].merge(step.backup.id => step.notes(@host['on_empty'].to_a, accepted))
          all.reject { |_, list| list.empty? }.to_a.last(NOTED_BACKUPS).to_h
        end

        # MariaDB does not log INSTALL and UNINSTALL.
        def with_plugins(step, session)
          lists = step.legs.filter_map { |leg| leg.segment.plugins }
          installed = session.query("SELECT CONCAT(name, '=', dl) FROM mysql.plugin").flatten
          (lists.flatten.uniq - installed).each do |plugin|
            name, _, library = plugin.partition('=')
            session.query("INSTALL PLUGIN IF NOT EXISTS #{Sql.identifier(name)} SONAME '#{library[/\A[\w.-]*/]}'")
          end
          yield
          (lists.empty? ? [] : installed - lists.flatten).each do |plugin|
            session.query("UNINSTALL PLUGIN IF EXISTS #{Sql.identifier(plugin.partition('=').first)}")
          end
        end

        def note_obstacle(goal)
          waiting = @host['position'].first < goal.route.reach
          @host.activity.update('logs_waiting' => waiting)
          if !waiting && @feed.backups.fetch(0).state_uuid != @host['state_uuid']
            obstruct('the cluster has a new state UUID, as after a restore', keep: true)
          elsif !waiting && goal.route.obstacle
            obstruct("the archive has a gap: #{goal.cause}", keep: goal.route.obstacle == :forked)
          else
            @host.activity.update('obstacle' => nil)
          end
        end

        # The data is right, but cannot advance. Another member's upload may still change that.
        def obstruct(text, keep:)
          known = @host.activity.read['obstacle']
          since = known && known['position'] == @host['position'] ? known['since'] : Time.now.to_i
          obstacle = { 'text' => text, 'keep' => keep, 'since' => since, 'position' => @host['position'] }
          @host.activity.update('obstacle' => obstacle)
          nil
        end
      end
    end
  end
end
