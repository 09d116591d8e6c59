# frozen_string_literal: true

require_relative '../machines/debian_packages'

# What docs/other-systems.md claims: galera::member with its defaults takes a full transfer, and recovers by itself.
module Lab
  # What these have in common.
  class Scenario
    UUTILS = '/usr/lib/cargo/bin/coreutils'
    # Ubuntu 26.04 keeps these of GNU's.
    STILL_GNU = %w[cp mv rm].freeze

    private

    def expect_transfer_and_recovery_on(platform)
      self.from_nothing = true
      fresh_cluster({}, { 'all' => platform })
      self.class.spoilt = true
      yield if block_given?
      declare_node(DEFAULT_MEMBER)
      expect_ok run_together
      complete_address_lists
      keep_ledger do |ledger|
        ledger.wait_for_rows(ROWS)
        stop_for_full_transfers(3)
        wait_until_restored
        ledger.wait_for_rows(ROWS)
        expect_start_of_cluster_without_operator(ledger)
      end
      note agents.first
      method = Status.query(member(1), 'SELECT @@wsrep_sst_method').strip
      expect method == 'mariabackup', "the transfer has used #{method}"
    ensure
      declare
    end

    # After a clean stop of each, Galera restores nothing by itself.
    def expect_start_of_cluster_without_operator(ledger)
      cluster.members.each(&:shut_down)
      boot(*cluster.members)
      wait_until_restored
      ledger.wait_for_rows(ROWS)
    end

    def use_uutils(machine)
      tree = Roots.provide([machine.platform.name]).fetch(machine.platform.name)
      folder = DebianPackages.once("#{tree}-uutils", installed: tree, from: machine.platform,
                                                     command: %w[install rust-coreutils])
      Dir.glob("#{folder}/*.deb").each { |package| Shell.run('dpkg-deb', '--extract', package, machine.disk) }
      names = (Dir.children("#{machine.disk}#{UUTILS}") & Dir.children("#{machine.disk}/usr/bin")) - STILL_GNU
      machine.run('ln', '-sf', *names.map { |name| "#{UUTILS}/#{name}" }, '/usr/bin')
      note machine.run('tail', '--version').lines.first
    end
  end

  { 'debian11' => 'Debian 11', 'el9-imitation' => 'the imitation of Enterprise Linux 9' }.each do |platform, name|
    Scenario.define "defaults-on-#{platform}", "a full transfer and a recovery on #{name}" do
      expect_transfer_and_recovery_on(platform)
    end
  end

  Scenario.define 'defaults-with-uutils', "the same on Debian's next release, with the tools of Ubuntu 26.04" do
    expect_transfer_and_recovery_on('forky') { cluster.members.each { |machine| use_uutils(machine) } }
  end
end
