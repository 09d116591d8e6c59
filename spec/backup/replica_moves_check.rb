# frozen_string_literal: true

# Run by tools/test-backup: drills, promotions that are taken back, and what an application finds on a promoted server.
require_relative '../support/followed_cluster'

RSpec.describe 'a replica that takes writes' do
  backup = ArchivedCluster::BACKUP
  include_context 'with a replica that has one order'

  define_method(:records) do |host = 'db5'|
    config = cluster.members['db1'].config.dup.tap { |one| allow(one).to receive(:member).and_return(host) }
    backup::Sites::Records.new(backup::Repository.new(config))
  end

  it 'holds a drill without a trace in the repository, and follows again afterwards' do
    expect { replica.command('drill', yes: true) }.not_to(change { Dir['/srv/backups/**/*'] })
    insert_as_application
    write('INSERT INTO orders VALUES (2)')
    expect_orders '1,9', 'in_drill'
    expect(replica.command('status')).to include('state' => 'drill', 'serves' => false, 'ready' => false)
    expect { replica.command('promote', yes: true) }.to raise_error(/end-drill/)
    replica.command('end-drill', yes: true)
    expect(replica.problems.keys).to eq(%w[not_seeded])
    expect_orders '1,2'
    expect([insert_as_application, Dir['/srv/backups/c1/sites']]).to match([/ERROR 1290/, []])
  end

  it 'keeps the data of a drill if the repository is lost, and can be promoted with it' do
    replica.command('drill', yes: true)
    File.rename('/srv/backups', '/srv/away')
    expect { replica.command('end-drill', yes: true) }.to raise_error(/no repository/)
    File.rename('/srv/away', '/srv/backups')
    replica.command('end-drill', yes: true)
    replica.command('promote', force: true, yes: true)
    insert_as_application
    expect_orders '1,9'
    expect(records.promotion).to include('host' => 'db4')
  end

  it 'stops before it withdraws its promotion, and keeps the writes in a copy' do
    replica.command('promote', force: true, yes: true)
    insert_as_application
    File.rename('/srv/backups', '/srv/away')
    expect { replica.command('promote', undo: true, yes: true) }.to raise_error(/no repository/)
    replica.tap(&:cut).boot
    expect(insert_as_application).to include('ERROR 2002')
    File.rename('/srv/away', '/srv/backups')
    expect_orders '1', 'data_kept'
    expect(records.promotions).to eq([])
  end

  it 'withdraws an abandoned promotion of its own host, and reports that of another', :aggregate_failures do
    records('db4').add('promoted', 'a1')
    expect_orders '1'
    expect(records.current).to eq([])
    records.add('promoted', 'a2')
    expect_orders '1', 'other_promoted'
    expect(replica.command('promote', force: true)['said']).to include(/db5 was promoted/)
  end

  it "has the members' settings, names its own, and takes changes after the promotion", :aggregate_failures do
    cluster.sql("SET GLOBAL max_connections = 400, GLOBAL time_zone = '+02:00', GLOBAL sql_mode = ''; " \
                'SET GLOBAL div_precision_increment = 9; CREATE EVENT invoices ON SCHEDULE EVERY 1 DAY DO DO 0')
    back_up
    replica.declare(options: { mysqld: { wait_timeout: 600 } })
    replica.command('seed', yes: true)
    write((1..7).map { |number| "CREATE EVENT job#{number} ON SCHEDULE EVERY 1 DAY DO DO 0;" }.join)
    expect_orders '1', 'settings_differ'
    expect(replica.command('check')['said'].drop(1)).to match([/wait_timeout is '600' here, and '28800'/])
    %w[drill end-drill].each { |verb| replica.command(verb, yes: true) }
    expect(replica.command('promote', force: true, yes: true)['said'].join).to include('invoices', 'job1', 'job7')
    query = 'SELECT @@max_connections, @@time_zone, @@sql_mode, @@max_allowed_packet, 1 / 3'
    expect(replica.sql("#{query}, @@max_connect_errors")).to eq("#{cluster.sql(query)}\t4294967295")
    replica.declare(options: { mysqld: { max_connections: 900 } })
    expect { replica.follow }.not_to(change { replica.host.database.start_id })
    system('systemctl', 'restart', 'replica', exception: true)
    expect(replica.sql(query)).to start_with("900\t+02:00")
  ensure
    cluster.sql('SET GLOBAL max_connections = DEFAULT, GLOBAL time_zone = DEFAULT, GLOBAL sql_mode = DEFAULT, ' \
                'GLOBAL div_precision_increment = DEFAULT')
  end
end
