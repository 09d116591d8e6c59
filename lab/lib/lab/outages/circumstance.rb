# frozen_string_literal: true

require_relative 'inconsistency'
require_relative '../clients/outside_client'

module Lab
  # What precedes the faults of a random outage: work that they interrupt, or an administrator's habit.
  class Circumstance
    DATADIR = '/var/lib/mysql'
    BACKUP_UNIT = 'forgotten-backup.service'
    SECONDS = 120
    ROWS = 30
    # Root still gets in through the socket; no application does.
    BAD_SETTINGS = [{ 'init_connect' => 'SET NAMES misspelt' }, { 'bind-address' => '127.0.0.1' }].freeze

    # The agent runs that it started, as threads.
    attr_reader :runs

    def initialize(outage, workload, faults, server)
      @server = server
      @outage = outage
      @workload = workload
      @faults = faults
      @machine = Machine.new(outage.subject)
      @runs = []
    end

    # Returns at the moment for the faults.
    def prepare
      send(@outage.circumstance) if @outage.circumstance
    end

    # When the subject's time has come. A member that was made Primary by hand stays cut off until the operator stops
    # it, or the block is true: Galera would otherwise end one of the two sides by itself.
    def finish
      case @outage.circumstance
      when :emptied_datadir then start_database
      when :old_image, :pc_bootstrap_and_reboot then @faults.repair(@machine, :shutdown)
      when :pc_bootstrap
        sleep 0.2 until !@machine.try('pgrep', '-x', 'mariadbd').ok? || yield
        reconnect
      end
    end

    # When all machines are back, the mistake is corrected.
    def correct
      case @outage.circumstance
      when :locked_out then servers.each { |machine| set_global(machine, 'init_connect', '') }
      when :bad_setting
        @outage.setup.declare(@server.environment, wait: @outage.wait)
        @runs += start_agents(servers)
      end
    end

    # When the cluster is whole again.
    def clean_up
      servers.each { |machine| set_weight(machine, 1) } if @outage.circumstance == :weights
    end

    private

    def servers
      @outage.setup.servers
    end

    def others
      servers.reject { |machine| machine.name == @machine.name }
    end

    def start_agents(machines)
      machines.map { |machine| Thread.new { AgentRun.new(machine, *AgentRun::BESIDE_WATCHER, shown: false).call } }
    end

    def set_global(machine, name, value)
      machine.run('mariadb', '--execute', "SET GLOBAL #{name} = '#{value}'")
    end

    def set_weight(machine, weight)
      machine.set_provider_option('pc.weight', weight)
      @workload.wait_for_rows(3) # Galera takes one change of weight at a time
    end

    def long_partition; end

    def maintenance(machine = @machine)
      @server.machine.run(*@server.machine.puppet, 'galera', 'maintenance', Settings::CLUSTER, machine.certname, 'on',
                          '--reason', 'disks', '--yes', '--timeout', "#{SECONDS}s")
      @workload.wait_for_rows(@outage.rows)
    end

    def vote
      Inconsistency.outvote(@machine, others.first)
    end

    def tied_vote
      Inconsistency.tie(@machine) { others.drop(1).each { |machine| maintenance(machine) } }
    end

    # The subject outweighs all others, or they weigh nothing.
    def weights
      return set_weight(@machine, @outage.setup.names.length) if @outage.variant.zero?

      others.each { |machine| set_weight(machine, 0) }
    end

    def bad_setting
      @outage.setup.declare(@server.environment, wait: Outage::WAITS.min, settings: BAD_SETTINGS[@outage.variant])
      @runs = start_agents(servers).each(&:join)
    end

    # A bad setting that does not come through Puppet. It stays for longer than the status may overlook it.
    def locked_out
      servers.each { |machine| set_global(machine, *BAD_SETTINGS.first.first) }
      sleep OutsideClient::LIMIT_SECONDS + 5
    end

    def ddl
      @workload.start_alter
    end

    def transfer
      stop_database
      @machine.run('rm', "#{DATADIR}/grastate.dat")
      start_database
      Shell.wait_until("a state transfer to #{@machine.name}", seconds: SECONDS, every: 0.02) do
        File.exist?(File.join(@machine.disk, DATADIR, 'sst_in_progress'))
      end
    end

    # The runs put the file back, which notifies the service.
    def rolling_restart
      servers.each { |machine| machine.run('find', '/etc', '-name', '*-extra.cnf', '-delete') }
      @runs = start_agents(servers)
      Shell.wait_until('a member to restart', seconds: SECONDS) { servers.any? { |one| Status.wsrep(one).nil? } }
    end

    def pc_bootstrap
      @faults.apply(@machine, :partition)
      wait_for('wsrep_cluster_status', 'non-Primary')
      @workload.history.give_up(@machine.name)
      @machine.set_provider_option('pc.bootstrap', 1)
      wait_for('wsrep_cluster_status', 'Primary')
      @workload.wait_for_rows(ROWS)
    end

    def pc_bootstrap_and_reboot
      pc_bootstrap
      @machine.shut_down
      reconnect
      @workload.wait_for_rows(ROWS)
    end

    def emptied_datadir
      stop_database
      @machine.run('find', DATADIR, '-mindepth', '1', '-delete')
    end

    def forgotten_lock
      @machine.run('systemd-run', '--collect', '--quiet', "--unit=#{BACKUP_UNIT}", 'sh', '-c',
                   '(echo "FLUSH TABLES WITH READ LOCK;"; sleep infinity) | mariadb')
      wait_for('wsrep_local_state_comment', 'Donor/Desynced')
    end

    # The image is a snapshot of the running machine. Before it is put back, the others have everything.
    def old_image
      image = File.join(@machine.dir, 'snapshot.img')
      @faults.apply(@machine, :freeze)
      @machine.drive.save(image)
      @faults.repair(@machine, :freeze)
      @workload.wait_for_rows(ROWS)
      @runs = start_agents([@machine]).each(&:join) # it reports its later position
      @machine.shut_down
      @workload.wait_for_rows(ROWS)
      @machine.drive.restore(image)
      File.delete(image)
    end

    def reconnect
      @workload.history.trust(@machine.name)
      @faults.repair(@machine, :partition)
    end

    # Afterwards the others have everything that it acknowledged.
    def stop_database
      @machine.run('timeout', SECONDS, 'systemctl', 'stop', Settings::MARIADB_UNIT)
      @workload.wait_for_rows(ROWS)
    end

    def start_database
      @machine.run('systemctl', 'start', '--no-block', Settings::MARIADB_UNIT)
    end

    def wait_for(variable, value)
      Shell.wait_until("#{@machine.name} to be #{value}", seconds: SECONDS) do
        Status.wsrep(@machine)&.fetch(variable, nil) == value
      end
    end
  end
end
