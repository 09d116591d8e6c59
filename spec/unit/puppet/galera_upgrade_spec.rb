# frozen_string_literal: true

require_relative '../../support/acts'
require_relative '../../support/fake_path'
require_relative '../../support/system_table_files'

RSpec.describe 'The types for upgrades' do
  include_context 'with acts'

  def resource(type, parameters = {})
    made = Puppet::Type.type(type).new({ name: 'x' }.merge(parameters))
    allow(made.provider).to receive_messages(server: server, unit: unit)
    made
  end

  def runs(version)
    allow(server).to receive(:status).and_return(PuppetX::Galera::Server::Status.new(sql: 'ok', version: version))
  end

  describe 'galera_upgrade' do
    let(:info) { "#{directory}/mariadb_upgrade_info" }
    let(:calls) { "#{directory}/calls" }

    # Like the real one, it does nothing if its file names its release.
    def fake_program(work = "cp #{directory}/new/mysql/proc.frm #{directory}/mysql; echo 11.8.9-MariaDB > #{info}")
      File.write("#{directory}/mariadb-upgrade", <<~SH, perm: 0o755)
        #!/bin/sh
        echo "$MYSQL_PWD: $*" >> #{calls}
        grep -qs ^11.8 #{info} && exit 0
        #{work}
      SH
    end

    before do
      runs('11.8.9')
      allow(PuppetX::Galera::Disk).to receive(:sync)
      login = PuppetX::Galera::Client::Login.new(user: 'admin', password: 'secret', options: [])
      allow(server).to receive_messages(socket: '/s', client: instance_double(PuppetX::Galera::Client, admitted: login))
      SystemTableFiles.write(directory, rewritten: 101_119, kept: 101_119)
      SystemTableFiles.write("#{directory}/new", rewritten: 110_809, kept: 101_119)
      fake_path("#{directory}:#{ENV.fetch('PATH')}")
    end

    it 'upgrades once, without replication, and with no password in the arguments' do
      fake_program
      expect(Array.new(2) { apply(resource(:galera_upgrade)).changed }).to eq([true, false])
      expect(File.readlines(calls)).to match([/\Asecret: (?!.*secret).*--user=admin .*--skip-write-binlog/])
      expect(PuppetX::Galera::Disk).to have_received(:sync).with(directory)
    end

    it 'upgrades old tables that a state transfer has put beside a newer file' do
      fake_program
      File.write(info, '11.8.9-MariaDB')
      status = apply(resource(:galera_upgrade))
      expect([status.changed, status.failed, File.readlines(calls).size]).to eq([true, false, 2])
    end

    it 'fails with the errors of the program' do
      fake_program('echo "shop.items OK"; echo "ERROR 1114 (HY000) at line 9: The table is full" >&2; exit 1')
      expect(apply(resource(:galera_upgrade)).events.first.message)
        .to match(/mariadb-upgrade failed: ERROR 1114 .* is full\. Run 'mariadb-upgrade --force'/)
    end

    it 'fails if the program succeeds and leaves the tables old' do
      fake_program('true')
      expect(apply(resource(:galera_upgrade)).events.first.message).to match(/still not those of MariaDB 11\.8/)
    end
  end

  describe 'galera_upgrade_check' do
    before { runs('10.11.19') }

    it 'passes without a change, and tells the plan the release of the latest package' do
      made = resource(:galera_upgrade_check)
      allow(made.provider).to receive(:latest).and_return('1:11.8.9+ds-0+deb13u1')
      status = apply(made)
      expect([status.changed, status.failed, made.plan_data]).to eq([false, false, { 'release' => '11.8' }])
    end

    it 'fails with the reasons' do
      status = apply(resource(:galera_upgrade_check, version: '1:11.4.5-1', releases: ['10.6.18']))
      expect(status.events.first.message).to match(/mariadb-server is left as it is: .* 10\.6 and 11\.4 in one cluster/)
    end

    it "leaves alone a version that is none of MariaDB's" do
      made = resource(:galera_upgrade_check, package: 'default-mysql-server', version: '1.1.1')
      expect([apply(made).failed, made.plan_data]).to eq([false, { 'release' => nil }])
    end
  end
end
