# frozen_string_literal: true

require_relative '../machines/next_debian'

# A major upgrade with two replicas. db5 has only the module's archive, and is upgraded too late.
module Lab
  # What it needs.
  class Scenario
    private

    def restore_alone(machine)
      archive = Release.find.path
      machine.write("/root/#{File.basename(archive)}", File.binread(archive))
      machine.write('/root/backup.key', "#{BACKUP_KEY}\n")
      FileUtils.rm_rf(File.join(machine.disk, machine.platform.plugindir))
      second_site_guide.steps('Restore on one machine').each do |step|
        next machine.write("/root/#{step.file}", step.text) if step.file

        Guide.commands(step.text).each { |command| type(command) }
      end
    end

    def await_row(machine, id)
      Shell.wait_until("row #{id} on #{machine.name}", seconds: SITE_SECONDS, every: 2) do
        Status.query(machine, 'SELECT MAX(id) FROM app.releases').to_i == id
      end
    end

    def expect_restore_of(machine, backup)
      machine.run('puppet', 'galera', 'restore_copy', '--backup', backup)
      rows = machine.run('mariadb', '--socket=/var/lib/mysql.copy/copy.sock', '-Ne', 'SELECT id FROM app.releases')
      expect rows.split == %w[1], "the backup from before the upgrade has #{rows}"
      machine.run('puppet', 'galera', 'restore_copy', '--remove')
    end
  end

  Scenario.define 'site-upgrade', 'replicas pass a major upgrade without a seed, and an old backup is restored' do
    with_two_sites do |first, workload|
      cluster.renew(%w[db5], instead_of: [], installed: true)
      restore_alone(member(5))
      replicas = [member(4), member(5)]
      workload.keep { replicas.each { |machine| await_replica(machine) } }
      as_root(member(1), 'CREATE TABLE app.releases (id INT PRIMARY KEY); INSERT INTO app.releases VALUES (1)')
      old_backup = planned('backup')[/\d{8}T\d{6}Z/]
      NextDebian.offer(cluster.members)
      upgrade_by_hand(member(4))
      as_root(member(1), 'INSERT INTO app.releases VALUES (2)')
      replicas.each { |machine| await_row(machine, 2) }

      first.each do |machine|
        upgrade_by_hand(machine)
        expect_ok run_on([machine])
        await_upgrade_of(machine)
      end
      await_one_release
      as_root(member(1), 'INSERT INTO app.releases VALUES (3)')
      planned('backup')
      await_row(member(4), 3)
      status = member(5).try('puppet', 'galera', 'replica').out
      expect status.include?('upgrade it to 11.8'), "the older replica says: #{status}"
      expect_restore_of(member(5), old_backup)
      upgrade_by_hand(member(5))
      await_row(member(5), 3)
      seeds = replicas.map { |machine| machine.run('journalctl', '-u', 'galera-replica').scan('seeded from').size }
      expect seeds == [1, 1], "the replicas have seeded #{seeds} times"
      note member(4).try('puppet', 'galera', 'replica').out
    end
  end
end
