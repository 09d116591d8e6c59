# frozen_string_literal: true

require_relative '../../plan/agent/run_id'
require_relative '../../plan/shared/stored_state'
require_relative '../member/member_state'
require_relative '../mariadb/unit'

module PuppetX
  module Galera
    module Emergency
      # This node as a member: what its plan has stored, and the resources that the plan would apply in an agent run.
      class Member
        # A start has failed, and the server has not run.
        class NotStarted < Puppet::Error; end

        # Seconds for which a command waits for an agent run. Such a run waits two minutes for its cluster.
        LOCK_PATIENCE = 300

        # Yields the member while no agent run can work on it. +progress+ is called with a text.
        def self.exclusively(progress)
          file = stored_state.file
          lock = take_lock("#{file}.lock", progress)
          yield new(stored_state)
        ensure
          lock&.close
        end

        def self.stored_state
          members = PuppetX::Plan::StoredState.all.select { |state| state.variable('the_member_map') }
          found = members.max_by { |state| File.mtime(state.file) } # a former title may have left one
          unless found
            raise Puppet::Error, "#{Puppet[:statedir]} has no state of a cluster's member. Run this as root on a " \
                                 'member that has been in its cluster'
          end
          return found unless arbitrator?(found)

          raise Puppet::Error, 'An arbitrator has no data: run this on the other members. When the cluster runs, ' \
                               "run 'systemctl restart #{found.variable('service_name')}' here"
        end

        def self.arbitrator?(state)
          state.plan == 'galera::arbitrator' || state.reference.start_with?('Galera::Arbitrator[')
        end

        # The lock of native/agent/state_lock.cc, whose holder removes the file when it is done.
        def self.take_lock(path, progress)
          LOCK_PATIENCE.times do |seconds|
            file = File.open(path, File::RDWR | File::CREAT | File::NOFOLLOW, 0o600)
            if file.flock(File::LOCK_EX | File::LOCK_NB) && File.identical?(file, path)
              file.truncate(0)
              file.syswrite("#{Process.pid}\n")
              return file
            end
            file.close
            progress.call('waiting for an agent run, or another emergency command, to end') if seconds.zero?
            Kernel.sleep(1)
          end
          raise Puppet::Error, "Process #{File.read(path).strip} still holds #{path}. Wait for it, or end it"
        end
        private_class_method :stored_state, :arbitrator?, :take_lock

        # The id under which the other members and the orchestrator know a start by this command.
        attr_reader :start_id

        def initialize(stored)
          @stored = stored
          @catalog = Puppet::Resource::Catalog.new
          @start_id = PuppetX::Plan::RunId.of(@catalog, prefix: 'emergency-')
        end

        def name
          @stored.variable('host')
        end

        # As parameters of the plan galera::emergency::command.
        def knowledge
          { 'cluster' => 'cluster', 'host' => 'host', 'member_map' => 'the_member_map', 'outlook' => 'the_outlook',
            'last_report' => 'seen' }.transform_values { |variable| @stored.variable(variable) }
        end

        def held?
          MemberState.new.held? && !Unit.new(@stored.variable('service_name')).look.running?
        end

        def observe(hold: false, noop: false)
          apply(:galera_observe, **places, hold: hold, noop: noop)
        end

        # Yields when no check refuses the start, before anything is changed.
        def bootstrap(attributes, boot_id:, watch:, &block)
          apply(:galera_bootstrap, **places, **attributes.transform_keys(&:to_sym),
                grant: start_id, nonce: start_id, boot_id: boot_id, watch: watch, &block)
        end

        def join(attributes, watch:, &block)
          apply(:galera_member, **places, **attributes.transform_keys(&:to_sym), watch: watch, **keeping, &block)
        end

        def take_clients
          apply(:galera_drain, ensure: 'serving', service: @stored.variable('service_name'),
                               timeout: @stored.variable('drain_timeout'), command: @stored.variable('undrain_command'))
        end

        private

        # The last check of an agent run may have found other paths than the catalog's defaults.
        def places
          found = @stored.variable('here') || {}
          { service: @stored.variable('service_name'), datadir: found['datadir'] || @stored.variable('datadir'),
            config_file: found['config_file'] || @stored.variable('config_file') }
        end

        def keeping
          { keep: (:if_possible if @stored.variable('replace_without_copy')),
            keep_in: @stored.variable('kept_copies_directory') }
        end

        # Returns what a plan would get as `data`.
        def apply(type, **attributes)
          resource = Puppet::Type.type(type).new(name: 'emergency', catalog: @catalog, **attributes.compact)
          resource.properties.each do |property|
            next if property.safe_insync?(property.retrieve) || attributes[:noop]

            yield if block_given?
            sync(property)
          end
          resource.plan_data
        rescue Puppet::Error => e
          raise NotStarted, e.message if type == :galera_bootstrap && resource && resource.plan_data['started'] == false

          raise
        end

        # As in an agent run, a failure of the upkeep does not keep the member from reporting, on a full disk for one.
        def sync(property)
          property.sync
        rescue Puppet::Error, SystemCallError => e
          raise if property.resource.type != :galera_observe || property.name == :hold

          Puppet.warning("#{property.resource.ref}/#{property.name}: #{e.message}")
        end
      end
    end
  end
end
