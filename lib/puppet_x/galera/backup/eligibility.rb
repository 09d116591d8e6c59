# frozen_string_literal: true

require 'json'
require_relative '../../plan/shared/stored_state'
require_relative '../mariadb/accounts'
require_relative '../mariadb/sessions'
require_relative '../member/data_marks'
require_relative '../member/marker'
require_relative '../member/member_state'
require_relative '../member/outside'
require_relative '../member/watcher_report'
require_relative 'error'

module PuppetX
  module Galera
    module Backup
      # Whether this member may be the source of a backup, by what is known on the member itself.
      class Eligibility
        POLL = 2
        # A member with clients lets the others go first, and the more it has, the longer.
        HEAD_START = 10
        # The writer goes last, even while it has fewer clients than the others.
        WRITER_DELAY = 25
        # A member with a fault also waits for a writer that has first spent a minute as a donor.
        FAULT_DELAY = 90

        def initialize(server, config, state: MemberState.new)
          @server = server
          @config = config
          @state = state
        end

        # Returns the Server::Status of a Synced member, or raises Ineligible. A server that is not Synced gets
        # +patience+ seconds: it may be a donor for a moment, or the cluster may have just lost a member.
        def check(patience: 0)
          deadline = Command.monotonic + patience
          loop do
            check_marks
            status = @server.status
            raise Error, status.reason if status.denied?
            return status.tap { check_duty(accounts: true) } if status.synced?
            raise ineligible(unsynced(status)) if Command.monotonic >= deadline

            sleep(POLL)
          end
        end

        # The same during a backup, whose lock desyncs the member and may keep its server from answering.
        def check_during_backup
          check_marks
          status = @server.status
          return status if status.synced? || status.sql == 'refused'
          raise ineligible(unsynced(status)) unless status.cluster_status == 'Primary'
          raise ineligible('is the donor of a state transfer') if donor?

          status
        end

        # The code of what makes this member the last choice, or nil
        def fault
          WatcherReport.new.duties&.dig('backup', 'code')
        end

        # The smallest of three counts: the watcher's own queries count while they run.
        def delay
          return FAULT_DELAY if fault
          return WRITER_DELAY if WatcherReport.new.writer?

          sessions = Drain::Sessions.new(@server)
          clients = Array.new(3) { sessions.count }.min
          clients.zero? ? 0 : HEAD_START + Math.log2(clients)
        end

        private

        # Without a watcher, the member checks the two faults that rule a backup out.
        def check_duty(accounts: false)
          duties = WatcherReport.new.duties
          limit = duties ? duties['backup'] : limit_without_watcher(accounts)
          raise ineligible("is not fit for a backup: #{limit['code']}") if limit && limit['level'] == 'no'
        end

        def limit_without_watcher(accounts)
          return { 'level' => 'no', 'code' => 'own_rows' } if own_rows?
          return unless accounts && Accounts.lost? { |query| @server.execute("SET SESSION wsrep_on = OFF; #{query}") }

          { 'level' => 'no', 'code' => 'accounts_lost' }
        end

        def check_marks
          raise ineligible('is drained or in maintenance') if Drain::Marker.new(@state).exist?

          datadir = Datadir.new(@server.datadir)
          return check_duty unless DataMarks.new(datadir).forced? || Outside.new(datadir).reason

          raise ineligible('may have other rows than the cluster')
        end

        # What the cluster's plan has found out, as of this member's last agent run.
        def own_rows?
          plans.any? do |plan|
            report = plan.variable('seen') || {}
            missed = plan.variable('the_outlook')&.dig('shared', plan.variable('host'))
            report['has_own_rows'] || (missed && missed != report['shared'])
          end
        end

        def plans
          return [] unless @config.agent_statedir

          directory = File.join(@config.agent_statedir, 'galera')
          all = Dir.glob('*.json', base: directory).filter_map { |name| stored_state(File.join(directory, name)) }
          all.select { |plan| plan.cluster == @config.cluster && plan.certname == @config.member }
        end

        def stored_state(file)
          Plan::StoredState.new(file, JSON.parse(File.read(file, encoding: Encoding::UTF_8)))
        rescue Errno::ENOENT, JSON::ParserError, KeyError => e
          Puppet.debug { "#{file} is not the state of a plan: #{e.class}" }
          nil
        end

        # The transfer would wait for the backup's lock. With --bypass it is incremental, and takes no lock.
        def donor?
          Dir.glob('/proc/[0-9]*/cmdline').any? do |file|
            words = File.binread(file).split("\0")
            words.first(2).any? { |word| File.basename(word).start_with?('wsrep_sst_') } &&
              words.include?('donor') && !words.include?('--bypass')
          rescue Errno::ENOENT, Errno::ESRCH
            false
          end
        end

        def unsynced(status)
          return 'runs no database server' if status.sql == 'none'
          return "has a database server that does not answer (#{status.reason})" if status.sql == 'refused'

          "is #{[status.cluster_status, status.local_state].compact.join('/')}, not Synced"
        end

        def ineligible(reason)
          Ineligible.new("#{@config.member} #{reason}", 'another member must do it')
        end
      end
    end
  end
end
