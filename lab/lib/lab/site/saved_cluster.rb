# frozen_string_literal: true

require 'digest/sha2'
require 'fileutils'

module Lab
  # A formed cluster, saved as its members' disks and the orchestrator's store. It is restored as after a crash of all
  # members at one moment, from which Galera recovers by itself. There is one for each release, environment and set of
  # members, until the lab is removed or the CA revokes a certificate, which may be on a saved disk.
  class SavedCluster
    WHOLE_SECONDS = 120

    # For what the server declares now, and these members. A `replica` is saved with them, and so is the repository.
    def initialize(cluster, names, replica: nil)
      @replica = replica
      @cluster = cluster
      @server = cluster.server
      @machines = names.map { |name| Machine.new(name) }
      roots = names.map { |name| Roots.new("#{cluster.platform_of(name).name}#{Roots::INSTALLED}").path }
      key = [@server.what_is_declared, @server.revocations, Environment.manual_runs, *roots].join(' ')
      @dir = Settings.path('saved', Digest::SHA256.hexdigest(key)[0, 12])
    end

    def exist?
      File.directory?(@dir)
    end

    # The cluster must be whole and idle.
    def save
      unfinished = "#{@dir}.unfinished"
      FileUtils.rm_rf(unfinished)
      FileUtils.mkdir_p(unfinished)
      Shell.step('cluster: saved') do
        paused do
          Shell.in_parallel(all) { |machine| machine.save(File.join(unfinished, machine.name)) }
          copy_repository(Settings.repository_dir, "#{unfinished}/repository")
        end
        ToldStatus.new(@cluster).await_watchers_after { @server.save_store(File.join(unfinished, 'store')) }
        wait_until_whole
      end
      File.rename(unfinished, @dir)
    end

    # The block declares the members' values again. They are left out meanwhile: the server's catalog does not depend on
    # them, and would be applied for nothing.
    def restore
      Shell.step('cluster: restored') do
        @cluster.remove([*@cluster.members, *@replica])
        copy_repository("#{@dir}/repository", Settings.repository_dir)
        @server.environment.write('cluster_size' => @machines.length)
        @server.forget_cluster(restore: File.join(@dir, 'store'))
        yield
        Shell.in_parallel(all) { |machine| machine.restore(File.join(@dir, machine.name)) }
        all.each(&:boot)
        wait_until_whole
        @machines.each(&:wait_until_booted)
      end
    end

    private

    def all
      [*@machines, *@replica]
    end

    def copy_repository(source, target)
      return unless @replica

      FileUtils.rm_rf(Dir.glob("#{target}/*"))
      Shell.run('cp', '-aT', source, target)
    end

    def paused
      all.each { |machine| machine.run('pkill', '-STOP', '-x', 'mariadbd') }
      yield
    ensure
      all.each { |machine| machine.try('pkill', '-CONT', '-x', 'mariadbd') }
    end

    # After a long pause the servers suspect each other, and still show their old view until the next one is agreed.
    # A causal read waits for that.
    def wait_until_whole
      Shell.wait_until("the saved cluster #{@dir} to be whole", seconds: WHOLE_SECONDS, every: 0.2) do
        @machines.all? { |one| Status.query(one, 'SET wsrep_sync_wait = 1; SELECT 1') } && Status.whole?(@machines)
      end
    end
  end
end
