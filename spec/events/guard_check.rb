# frozen_string_literal: true

# files/guard-events with a real server. The removal of the mark fakes a state transfer; the lab scenario
# events-run-once has a real one.
#
#   tools/with-mariadb debian12 ruby -r rspec/core -e RSpec::Core::Runner.invoke -- spec/events/guard_check.rb

require_relative '../rig/rig'

RSpec.describe 'guard-events' do
  def sql(statements)
    @server.sql(statements)
  end

  def guard(step)
    @server.run('env', '--chdir=/var/lib/mysql', @server.script('guard-events'), step, @server.pid.to_s)
  end

  def transfer
    guard('joining')
    FileUtils.rm(Dir['/var/lib/mysql/mysql/galera-events-*'])
  end

  def statuses
    sql('SELECT DISTINCT status FROM mysql.event')
  end

  # galera-unit gives a joiner this argument.
  before(:context) do
    @server = Rig.members(1, home: true, settings: ['event_scheduler = ON']).first
    @server.bootstrap('--loose-event-scheduler=OFF')
  end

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
