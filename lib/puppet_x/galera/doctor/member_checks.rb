# frozen_string_literal: true

require_relative '../mariadb/server'
require_relative '../member/kept_copies'
require_relative '../member/peer_probe'
require_relative '../system/reach'
require_relative '../transfer/member_certificate'
require_relative '../tuning/appliers'
require_relative '../tuning/capacity'
require_relative '../tuning/durable_writes'
require_relative '../tuning/variables'
require_relative '../upgrade/upgrade_check'
require_relative 'facts'
require_relative 'size_check'
require_relative 'table_list'
require_relative 'tables'
require_relative 'tested_systems'
require_relative 'transfer_check'

module PuppetX
  module Galera
    module Doctor
      # The doctor's job on a member: what its watcher cannot see. Each check returns pairs of a problem and its fix.
      class MemberChecks
        CHECKS = %w[ports weight engines primary_keys sequences room sizes appliers applier_settings transfers
                    transfer_at_risk upgrade security_fixes old_galera untested puppet_key buffered_data].freeze
        # The first version of each series with the fix of MDEV-33589. The series in between never got it.
        SAFE_SEQUENCES = [[10, 5, 29], [10, 6, 22], [10, 11, 12], [11, 4, 6], [11, 8, 2]].freeze
        # Likewise for CVE-2026-44168, -48163, -48165 and -49261
        SECURE = [[10, 6, 27], [10, 11, 18], [11, 4, 12], [11, 8, 8], [12, 3, 2]].freeze
        # The first Galera 4 that survives an error on a socket (MDEV-25068)
        STABLE_GALERA = 12
        # The watcher drops a status file of more than 16 KiB.
        MAX_BYTES = 600
        MAX_LIST_BYTES = 3000

        # +context+: the Doctor_context of the member's plan.
        def initialize(server, context)
          @server = server
          @context = context
          @tables = Tables.new(server)
        end

        def call
          raise Puppet::Error, status.reason || 'its database server is not Synced' unless status.synced?

          result = { 'findings' => [], 'unchecked' => [] }
          CHECKS.each do |check|
            send(check).each { |text, fix, more| result['findings'] << entry(check, text, fix).merge(more.to_h) }
          rescue Puppet::Error, SystemCallError, Server::Unreadable => e
            result['unchecked'] << entry(check, "the check failed: #{e.message}", 'remove the cause, and try again')
          end
          result.merge('facts' => facts)
        end

        private

        def status
          @status ||= @server.status
        end

        def facts
          @facts ||= Facts.of(@server)
        end

        def entry(check, text, fix)
          { 'check' => check, 'text' => text.byteslice(0, MAX_BYTES).to_s.scrub(''), 'next' => fix }
        end

        # Between transfers nothing listens on their ports, so a refusal by the machine itself is the good answer.
        def ports
          [PeerProbe::PORT, *Reach::TRANSFER_PORTS].flat_map do |port|
            bad = PeerProbe::UNREACHABLE + (port == PeerProbe::PORT ? [:nobody] : [])
            answers = Reach.ask(@context['peers'], port, patience: Reach::PATIENCE, unseen: true)
            closed = answers.select { |answer| bad.include?(answer.found) }
            next [] if closed.empty?

            [["cannot reach port #{port} of #{closed.join(', ')}: a member may be unable to rejoin",
              "open TCP port #{port} between all members"]]
          end
        end

        # The status reports a cluster of fewer than three.
        def weight
          own = status.weight
          total = status.cluster_weight
          raise Puppet::Error, 'the server does not show its pc.weight' unless own && total
          return [] if status.cluster_size.to_i < 3 || own * 2 < total

          [["pc.weight is #{own} of #{total} in all: if it fails, the others have no quorum",
            "give each member less than half of the sum, with 'pc.weight' in wsrep_provider_options"]]
        end

        def puppet_key
          return [] unless status.encrypts? && MemberCertificate.new(MemberCertificate::DIRECTORY, 'mysql').puppet_key?

          [["admits every machine with a Puppet certificate, and the account mysql can read the node's Puppet key",
            "remove 'own_keys => false' from galera::cluster (docs/replication.md#keys)"]]
        end

        def engines
          listed(@tables.unreplicated, 'tables whose rows do not replicate',
                 'copy them into InnoDB tables (docs/monitoring.md#tables-that-do-not-replicate)')
        end

        def primary_keys
          listed(@tables.without_key, 'tables without a primary key',
                 'copy the rows of each into a new table that has one (docs/production.md#prepare-the-tables)')
        end

        def sequences
          fixed = missing_version(SAFE_SEQUENCES)
          return [] unless fixed && facts['log_bin'] == 'ON'

          found = listed(@tables.sequences, 'sequences that can crash this version of MariaDB in a write conflict',
                         "upgrade to MariaDB #{fixed} or later; until then, write through one member")
          found.map { |one| one.first(2) } # the status file has no room for a third full list
        end

        # The next of these versions, unless the server has that of its own series, or is of a later series than all.
        def missing_version(fixes)
          version = status.version.to_s.split('.').first(3).map(&:to_i)
          fixed = fixes.find { |one| (one.first(2) <=> version.first(2)) != -1 }
          fixed.join('.') if fixed && (version <=> fixed) == -1
        end

        def listed(names, what, fix)
          return [] if names.empty?

          Puppet.notice("#{what}: #{names.join(', ')}")
          list = TableList.new(what, names, names.size)
          [[list.text, fix, list.fields(MAX_LIST_BYTES)]]
        end

        def room
          copies = KeptCopies.new(Datadir.new(@server.datadir), server: @server, directory: @context['keep_in'])
          copies.check(clean: false) if @context['needs_copy']
          []
        rescue KeptCopies::NotKept => e
          [["cannot keep a copy of its data, and would wait before that is replaced: #{e.message}",
            "make room, or set 'kept_copies_directory' (docs/kept-data.md#room)"]]
        end

        def sizes
          SizeCheck.new(facts, Tuning::ChosenSizes.new(ServerCommand::MEMBER_STATE, @server),
                        Tuning::Capacity.new(@server.command.service, @server.datadir)).problems
        end

        def transfers
          TransferCheck.new(@server, facts).advice
        end

        def transfer_at_risk
          TransferCheck.new(@server, facts).obstacles
        end

        def security_fixes
          fixed = missing_version(SECURE) or return []

          [["MariaDB #{status.version} lacks the security fixes of May 2026: a machine that may join the cluster can " \
            'run commands as mysql', "upgrade to MariaDB #{fixed} or later (docs/upgrades.md)"]]
        end

        # The library calls itself 4.9 or 26.4.9, depending on its build.
        def old_galera
          minor = status.provider_version.to_s[/\A(?:26\.)?4\.(\d+)/, 1]
          return [] unless minor && minor.to_i < STABLE_GALERA

          [["Galera 26.4.#{minor} can crash the server when a connection to its port breaks",
            "upgrade Galera to 26.4.#{STABLE_GALERA} or later (docs/checks.md#old_galera)"]]
        end

        def untested
          names = TestedSystems.others(status.version)
          return [] if names.empty?

          [["this module was not tested with #{names.join(' or ')}",
            'read docs/other-systems.md, and try a state transfer and an outage before you rely on it']]
        end

        def buffered_data
          return [] unless Tuning::DurableWrites.new(@server).missing?

          [["writes to InnoDB's files are not synchronous: a power cut soon after a large import can corrupt them",
            'run the agent; if this stays, move the data to ext4 or XFS (docs/checks.md#buffered_data)']]
        end

        def applier_settings
          names = Tuning::Variables.new(@server).all.select(&:missed_by_appliers?).map(&:name).sort
          return [] if names.empty?

          [["its appliers have missed a SET GLOBAL, so a statement may fail only on some members: #{names.join(', ')}",
            "put the values into override_options, and run 'puppet galera restart'"]]
        end

        def appliers
          count = facts[Tuning::Appliers::NAME].to_i
          return [] if count <= 1

          [["has #{count} applier threads: with some keys they reorder transactions, and the cluster loses rows",
            "remove your setting of #{Tuning::Appliers::NAME} (docs/sizing.md#applier-threads)"]]
        end

        def upgrade
          from = Release.parse(status.version) or raise Puppet::Error, 'the server does not show its version'
          to = Release.parse(UpgradeCheck::DEBIAN_STEPS.to_h[from.to_s])
          to ||= UpgradeCheck::LONG_TERM.find { |release| release > from }
          refusals = UpgradeCheck.new(from: from, to: to || from, options: @server.options).refusals
          return [] if refusals.empty?

          [["cannot be upgraded to MariaDB #{to}: #{refusals.join('; ')}",
            "change that, and run 'puppet galera check_upgrade #{to}' there"]]
        end
      end
    end
  end
end
