# frozen_string_literal: true

require_relative '../machines/slow_disk'

# A shutdown that outlasts systemd's limits, which are shortened for that.

module Lab
  # What these have in common.
  class Scenario
    private

    def expect_long_shutdown_to_finish(machine)
      machine.run('sed', '-i', 's/^JobTimeoutSec=.*/JobTimeoutSec=20/', '/lib/systemd/system/reboot.target')
      machine.write('/etc/systemd/system/mariadb.service.d/60-lab.conf', "[Service]\nTimeoutStopSec=5\n")
      machine.run('systemctl', 'daemon-reload')
      as_root(machine, 'CREATE OR REPLACE DATABASE wide; USE wide; CREATE TABLE pages (id SERIAL, filler TEXT); ' \
                       "INSERT INTO pages SELECT seq, REPEAT('x', 7000) FROM seq_1_to_2500")
      before = server_journal(machine)
      SlowDisk.during([machine], **SLOW_SERVER) do
        yield
        wait_for_shutdown_to_end(machine)
      end
      await_end_of_work
      log = server_journal(machine).delete_prefix(before)
      expect log.include?('Shutdown complete') && !log.include?("' timed out"), 'systemd did not wait for the shutdown'
    end

    def wait_for_shutdown_to_end(machine)
      pid = await_shutdown(machine)
      began = Shell.now
      Shell.wait_until('the server to end', seconds: REPAIR_SECONDS, every: 1) do
        !File.exist?("/proc/#{machine.leader}/root/proc/#{pid}/cwd/grastate.dat")
      end
      note "the shutdown took #{(Shell.now - began).round} s"
      expect Shell.now - began > 30, 'the shutdown was cut short, or is too fast for this test'
    end
  end
end

Lab::Scenario.define 'slow-shutdown', 'a planned reboot and a package upgrade wait for a shutdown that advances' do
  formed_cluster(Lab::Scenario::WATCHED)
  self.class.spoilt = true
  Lab::Firmware.on(cluster.members) do
    expect_long_shutdown_to_finish(member(3)) do
      galera('restart', Lab::Settings::CLUSTER, member(3).certname, '--reboot', '--yes', '--timeout', '0')
    end
  end
  offer_newer_package
  run = nil
  expect_long_shutdown_to_finish(member(3)) do
    server.environment.write_node(member(3).certname, 'member_parameters' => { 'package_ensure' => 'latest' })
    run = Thread.new { run_on([member(3)]) }
  end
  expect_ok run.value
  expect names(upgraded_members) == 'db3', 'db3 was not upgraded'
  expect_whole
end
