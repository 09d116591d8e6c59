# frozen_string_literal: true

require_relative '../machines/debian_packages'

# Debian's needrestart, in the mode that Ubuntu uses after each update.
module Lab
  # Installing it, and giving it a reason.
  class Scenario
    private

    def install_package(machine, package)
      tree = Roots.provide([machine.platform.name]).fetch(machine.platform.name)
      packages = DebianPackages.once("#{tree}-#{package}", installed: tree, from: machine.platform,
                                                           command: ['install', package])
      Shell.run('cp', '-rT', packages, File.join(machine.disk, 'srv', package))
      machine.run('sh', '-c', 'dpkg --install --skip-same-version --refuse-downgrade "/srv/$0"/*.deb', package)
    end

    # Replaces Galera's library and the program of a job as dpkg does. Returns whether the job was left running.
    def update_libraries(machine)
      machine.run('sh', '-ec', <<~SH).split.uniq.one?
        cp /usr/bin/sleep /usr/bin/lab-job
        systemd-run --quiet --service-type=exec --unit=galera-job-lab /usr/bin/lab-job infinity
        systemctl show --property=MainPID galera-job-lab
        for file in $(realpath /usr/lib/galera/libgalera_smm.so) /usr/bin/lab-job; do
          cp -p $file $file.new; mv $file.new $file
        done
        needrestart -r a -l >&2
        systemctl show --property=MainPID galera-job-lab
      SH
    end
  end

  Scenario.define 'needrestart', 'after a library update, needrestart causes one restart of each member in turn' do
    manual_runs
    with_ledger do |ledger|
      self.class.spoilt = true
      cluster.members.each { |machine| install_package(machine, 'needrestart') }
      expect_ok run_together
      before = database_pids
      jobs_left = expect_databases_untouched { cluster.members.map { |machine| update_libraries(machine) } }
      expect jobs_left.all?, 'needrestart has restarted a job'
      run_until_settled
      expect_restarted_by_turns(before)
      expect_left_in_order(ledger)
      expect_second_run_changes_nothing
    end
  end
end
