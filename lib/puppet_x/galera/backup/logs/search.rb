# frozen_string_literal: true

require_relative '../archive'
require_relative 'goal'
require_relative 'omissions'
require_relative 'request'

module PuppetX
  module Galera
    module Backup
      module Logs
        # Chooses the backup and the position for a Request, and describes them as the fields of a Target.
        class Search
          # How many backups are tried if the logs cannot be followed from the newest one
          CANDIDATES = 3
          UNKNOWN_ZONE = "the backup is of an older release, which did not record the members' time zone: the " \
                         'machines that restore it must have the same one'

          # See Target#log_bytes. It is known after #fields, if that has needed the logs.
          attr_reader :log_bytes

          def initialize(repository, request)
            @repository = repository
            @request = request
            @archive = Archive.new(repository)
          end

          def fields
            return plain(candidates.first) unless @request.replay?

            failures = []
            candidates.each do |backup|
              return as_it_is?(backup) ? plain(backup) : replayed(backup)
            rescue Goal::NoOrigin => e
              failures << e
            end
            raise failures.first
          end

          def backups
            @backups ||= @repository.backups
          end

          private

          def as_it_is?(backup)
            backup.seqno == @request.seqno && @request.statements.zero? unless @request.skips.any?
          end

          # The best one first. Seqnos are those of the newest state UUID, unless a backup is named.
          def candidates
            @candidates ||= begin
              all = @request.backup ? [@repository.backup(@request.backup)] : backups
              raise no_backup if all.empty?

              all = all.select { |backup| backup.state_uuid == all.last.state_uuid } unless @request.time
              early = all.select { |backup| early_enough?(backup) }
              raise too_early(all.first) if early.empty?

              early.select { |backup| backup.state_uuid == early.last.state_uuid }.last(CANDIDATES).reverse
            end
          end

          def no_backup
            whole = @repository.inventory.all.select(&:whole?).last
            Error.new("the repository #{@repository.location} has no usable backup",
                      whole ? "--backup #{whole.id} restores one in which #{whole.problem}" : 'make one first')
          end

          def early_enough?(backup)
            return false unless @request.skips.after?(backup.seqno)

            @request.time ? backup.time <= @request.time : backup.seqno <= (@request.seqno || backup.seqno)
          end

          def too_early(backup)
            Error.new("backup #{backup.id} is later: position #{backup.seqno}, #{backup.time.iso8601}",
                      "'puppet galera backups' on a member shows what can be restored; name a backup of an earlier " \
                      'state UUID with --backup')
          end

          def plain(backup)
            newest = @archive.index_files_after(backup).map(&:last_seqno).max.to_i
            { 'backup' => backup.id, 'state_uuid' => backup.state_uuid, 'seqno' => backup.seqno,
              'position' => backup.seqno.to_s, 'time' => backup.time.iso8601, 'transactions' => 0,
              'newest_seqno' => [newest, backup.seqno].max, 'notes' => problems(backup) }
          end

          def without_logs(backup)
            Goal::NoOrigin.new("backup #{backup.id} is a long-term backup, whose binary logs have expired",
                               "restore it as it is, with only --backup #{backup.id}")
          end

          def replayed(backup)
            raise without_logs(backup) if backup.long_term?

            limit = @request.seqno ? @request.seqno + 1 : Float::INFINITY
            limit = limit_for_time(backup) if @request.time
            goal = @archive.goal(backup, limit, past_local_ddl: @request.skips.local_ddl?)
            position = position_in(goal)
            check_later_histories(backup, goal, position) unless @request.backup || @request.seqno
            @log_bytes = goal.route.legs(position).sum { |leg| leg.segment.bytes }
            describe(backup, goal, position).merge('limit' => (limit if limit.finite?))
          end

          # No member had more at that time than it has uploaded in its next index file.
          def limit_for_time(backup)
            time = History.milliseconds(@request.time)
            later = @archive.index_files_after(backup).select { |file| file.closed > time + Proof::CLOCK_TOLERANCE }
            earlier = @archive.index_files_after(backup) - later
            next_files = later.group_by(&:member).values.map { |files| files.min_by(&:closed) }
            later.empty? ? Float::INFINITY : (earlier + next_files).map(&:last_seqno).max + 1
          end

          def position_in(goal)
            return goal.latest if @request.latest?
            return goal.at_seqno(@request.seqno, @request.statements) if @request.seqno

            goal.at_time(History.milliseconds(@request.time))
          end

          def check_later_histories(backup, goal, position)
            return unless @request.latest?

            time = goal.time_of(position)
            later = @archive.index_files.find { |file| file.state_uuid != backup.state_uuid && file.closed > time }
            return unless later

            raise Error.new("the cluster has continued with the state UUID #{later.state_uuid}, of which there is no " \
                            "backup. The last provable position before that is #{goal.route.reach} " \
                            "(#{Goal.time_text(time)})", "restore it with --backup #{backup.id} --latest")
          end

          def describe(backup, goal, position)
            count = goal.route.count(position)
            segments = goal.history.segments
            omissions = Omissions.new(@archive, goal, position, @request.skips)
            notes = problems(backup) + omissions.notes + failed_rehearsals(backup, position)
            notes << UNKNOWN_ZONE if count.positive? && !backup.system_zone
            notes << "no binary logs were archived after backup #{backup.id}" if segments.empty?
            fields = plain(backup).merge('notes' => notes, 'skip' => (@request.skips.to_s if @request.skips.any?))
            count.zero? ? fields : fields.merge(replay_fields(backup, goal, position), 'transactions' => count)
          end

          def replay_fields(backup, goal, position)
            newest = @request.latest? ? goal.history.newest_seqno : plain(backup)['newest_seqno']
            {
              'seqno' => [position.to_a.sum, backup.seqno, @request.seqno.to_i].max, 'newest_seqno' => newest,
              'position' => goal.route.text(position), 'time' => Goal.time_text(goal.time_of(position)),
              (@request.skips.any? ? 'after_skipping' : 'after') => position.to_a,
              'cutoffs' => goal.history.segments.group_by(&:member).transform_values { |own| own.map(&:closed).max }
            }
          end

          def problems(backup)
            tables = Omissions.list(backup.unreplicated)
            local = "has only #{backup.member}'s rows of tables that do not replicate: #{tables}" unless tables.empty?
            fault = "#{backup.member} had the fault #{backup.fault} when it made this backup" if backup.fault
            [backup.problem && "#{backup.problem} in this backup", local, fault].compact
          end

          def failed_rehearsals(backup, position)
            passed = backups.select do |one|
              one.state_uuid == backup.state_uuid && one.seqno >= backup.seqno && one.seqno < position.seqno
            end
            results = backups.filter_map(&:rehearsal).select { |one| passed.map(&:id).include?(one.from_backup) }
            results.filter_map(&:problem).first(1).map { |text| "a rehearsal of this replay has failed: #{text}" }
          end
        end
      end
    end
  end
end
