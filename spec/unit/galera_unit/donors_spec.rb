# frozen_string_literal: true

require 'fileutils'
require 'socket'
require 'tmpdir'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

RSpec.describe 'the order of donors at a start' do
  # With a fake watcher on 127.0.0.1, and none on the other addresses
  def order(donors, writer, unfit = 'other')
    header = "Galera-Duties: member=#{unfit} writer=last readers=last donor=last backup=last codes=comparison_failed"
    TCPServer.open('127.0.0.1', 0) do |port|
      watcher = Thread.new { port.accept.tap(&:gets).<<("HTTP/1.1 200 OK\r\n#{header}\r\n\r\n#{writer}\r\n").close }
      Dir.mktmpdir do |folder|
        environment = FakeMariadbd.install(folder, "--datadir=#{folder}").merge('GALERA_WATCH_UNIT' => "#{folder}/unit")
        File.write("#{folder}/unit", "ExecStart=galera-watch --health-port #{port.addr[1]}\n")
        File.write("#{folder}/help", <<~TEXT, mode: 'a')
          wsrep-sst-donor        #{donors}
          wsrep-cluster-address  gcomm://[::1],127.0.0.2,127.0.0.1:4567?pc.wait_prim=no
        TEXT
        started = IO.popen([environment, UnitPrograms.path, 'start'], &:read)
        started[/\Amariadbd .*?(?:--wsrep-sst-donor=(.*))?$/, 1].to_s
      end
    ensure
      watcher.kill.join
    end
  end

  { %w[db1,db2,,db2 db1] => 'db2,db1,,db2', ['db10,db1,db2,', 'db1'] => 'db10,db2,db1,', %w[db1 db1] => '',
    %w[db1,db2,,db2 db1 db2] => 'db1,,db1', %w[db1,db2,db3 db2 db1] => 'db3,db2,db1',
    %w[db1,db2,,db3 db3] => '', ['db1,db2', 'Galera cluster node is synced.'] => '' }.each do |given, wanted|
    it("makes #{wanted.inspect} of #{given}") { expect(order(*given)).to eq(wanted) }
  end
end
