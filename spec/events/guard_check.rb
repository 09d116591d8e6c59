# frozen_string_literal: true

# files/guard-events with a real server. The removal of the mark fakes a state transfer; the lab scenario
# events-run-once has a real one.
#
#   tools/with-mariadb debian12 ruby -r rspec/core -e RSpec::Core::Runner.invoke -- spec/events/guard_check.rb

require 'fileutils'
require 'open3'
require 'timeout'
require_relative '../support/unit_programs'

RSpec.describe 'guard-events' do
  def run(*command, **options)
    out, status = Open3.capture2e(*command, **options)
    status.success? ? out.strip : raise("#{command.first}: #{out}")
  end

  def sql(statements)
    run('mariadb', '--batch', '--skip-column-names', '--default-character-set=utf8mb4', stdin_data: statements)
  end

  def guard(step)
    run(UnitPrograms.path('guard-events'), step, @pid.to_s, chdir: '/var/lib/mysql')
  end

  def transfer
    guard('joining')
    FileUtils.rm(Dir['/var/lib/mysql/mysql/galera-events-*'])
  end

  def statuses
    sql('SELECT DISTINCT status FROM mysql.event')
  end

  before(:context) do
    FileUtils.mkdir_p(%w[/run/mysqld /var/lib/galera-member])
    FileUtils.chown('mysql', nil, '/run/mysqld')
    run('mariadb-install-db', '--user=mysql') unless File.directory?('/var/lib/mysql/mysql')
    @pid = spawn('mariadbd', '--user=mysql', '--event-scheduler=ON', '--loose-event-scheduler=OFF', err: File::NULL)
    Timeout.timeout(120) { sleep 0.2 until File.socket?('/run/mysqld/mysqld.sock') }
  end

  after(:context) { Process.wait(@pid) if Process.kill('KILL', @pid) }

  before do
    FileUtils.rm_f('/var/lib/galera-member/enabled-events')
    sql("SET GLOBAL event_scheduler = OFF; CREATE OR REPLACE DATABASE shop; SET sql_mode = ANSI, timestamp = 1e9;
         CREATE DEFINER = app@db EVENT shop.bill ON SCHEDULE EVERY 1 DAY DO DO 1;
         CREATE EVENT shop.`it's ``ä``; $x\n\\` ON SCHEDULE EVERY 1 DAY DO DO 1")
  end

  it "leaves the member's own events enabled, and starts the scheduler" do
    guard('joining')
    guard('ready')
    expect([statuses, sql('SELECT @@event_scheduler')]).to eq(%w[ENABLED ON])
  end

  it "disables the donor's events, whatever their names, and changes nothing else of them" do
    before = sql('SELECT * FROM mysql.event')
    transfer
    guard('ready')
    expect(sql('SELECT * FROM mysql.event')).to eq(before.gsub('ENABLED', 'SLAVESIDE_DISABLED'))
  end

  it 'does that at the next start if the server died after the transfer' do
    transfer
    guard('joining')
    guard('ready')
    expect(statuses).to eq('SLAVESIDE_DISABLED')
  end

  it 'keeps an event that was enabled here before, unless it has been moved since' do
    guard('stopping')
    sql('ALTER EVENT shop.bill ENABLE')
    transfer
    guard('ready')
    expect(sql("SELECT name FROM mysql.event WHERE status != 'ENABLED'")).to eq('bill')
  end
end
