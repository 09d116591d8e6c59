# frozen_string_literal: true

require_relative 'support/site'

RSpec.describe 'orchestrators on PostgreSQL' do
  let(:server) { postgres }
  let(:first) { orchestrator('puppet1', server) }
  let(:second) { orchestrator('puppet2', server) }

  def alerts(orchestrator)
    orchestrator.json('/status/v1/services/plan-orchestrator')['active_alerts'].map { |alert| alert['message'] }
  end

  def expect_problem(orchestrator, pattern)
    orchestrator.start.await_log(pattern)
    expect(alerts(orchestrator)).to match([pattern])
    expect(orchestrator.get('/metrics').body).to include("plan_orchestrator_store_available 0\n")
    expect(orchestrator.stop).to be_success
  end

  it 'show their roles, and hand over at an orderly stop without waiting for the lease', :quick do
    first.config[:postgresql][:lease_seconds] = 20
    [first, second].each { |one| one.declare(tiny_cluster('a')) }
    first.start.await_role('active')
    second.start.await_role('standby')
    expect(second.json('/plan/v1/orchestrators')['orchestrators'].map { |one| one.values_at('name', 'role') })
      .to eq([%w[puppet1 active], %w[puppet2 standby]])
    expect(second.get('/metrics').body).to include("plan_orchestrator_active 0\n", "plan_orchestrator_standbys 1\n")
    expect(second.get('/status/v1/simple')).to have_attributes(code: '503', body: 'standby')
    exchange = second.call { |http| http.post('/plan/v1/processes/puppet2/x/exchange', '{}') }
    [exchange, second.get('/plan/v1/overview')].each do |answer|
      expect([answer.code, answer['Retry-After'], answer['Plan-Store']]).to match(['503', '1', /\A\h{32}; shared\z/])
      expect(JSON.parse(answer.body)['error'])
        .to include('code' => 'standby', 'message' => 'puppet2 is a standby; puppet1 is active')
    end

    expect(first.stop).to be_success
    expect(server.sql('SELECT name FROM plan_orchestrator.orchestrators')).to eq('puppet2')
    expect(titles(second.await_role('active'))).to eq(['a'])
    expect(second.get('/metrics').body).to include("plan_orchestrator_active 1\n", "plan_orchestrator_standbys 0\n")
    expect(second.stop).to be_success
  end

  it 'serve the newest declarations, whichever host has them', :quick do
    [first, second].each { |one| one.config[:postgresql][:lease_seconds] = 3 }
    second.declare(tiny_cluster('a'))
    File.utime(1, 1, "#{second.directory}/clusters", "#{second.directory}/clusters/a.json")
    %w[a b].each { |title| first.declare(tiny_cluster(title)) }
    first.start.await_role('active').stop
    expect(titles(second.start.await_role('active'))).to eq(%w[a b])
    expect(alerts(second)).to match([/differ from the newer ones of puppet1/])

    first.start.await_role('standby')
    File.delete("#{first.directory}/clusters/a.json")
    first.signal('HUP')
    eventually('the change of the standby') { titles(second) == ['b'] }
  end

  it 'name every mistake in the configuration, without quoting a connection string', :quick do
    one = orchestrator('puppet1')
    one.config[:postgresql].merge!(hosts: ['pg', 'pg:5433', '[::1]:5433', '::1', '/nowhere'])
    expect(one.run('--check-config')).to match([0, /is valid/])
    one.config[:postgresql].merge!(hosts: ['postgres://user:hush@pg/db', 'pg:0', 'pg:x', '[::1', 'a,b', ''],
                                   sslmode: 'prefer', sslcert: 'file', lease_seconds: 1, password: 'hush')
    code, output = one.run('--check-config')
    expect([code, output.scan('postgresql.hosts: expected NAME').size]).to eq([2, 6])
    expect(output).to include('sslmode: expected', 'sslcert and sslkey', 'lease_seconds', 'unknown key')
    expect(output).not_to include('hush')
  end

  it 'keep the clusters that a new standby lacks, until a host that had them removes them', :quick do
    %w[a b].each { |title| first.declare(tiny_cluster(title)) }
    first.start.await_role('active')
    %w[a c].each { |title| second.declare(tiny_cluster(title)) }
    second.start.await_role('standby')
    first.await_log(/using the declarations from puppet2/)
    expect(titles(first)).to eq(%w[a b c])
    expect(first.get('/metrics').body).to include('cluster="b"')
    expect([first, second].map { |one| alerts(one) }).to all(match([/puppet2 does not declare .* in service: b\./]))

    first.stop
    File.delete("#{first.directory}/clusters/b.json")
    first.declare(tiny_cluster('c'))
    second.await_role('active')
    first.start
    eventually('the removal') { titles(second) == %w[a c] }
    expect(alerts(second)).to be_empty
  end

  it 'keep the clusters when a new host declares none' do
    first.declare(tiny_cluster('a'))
    first.start.await_role('active').stop
    expect(titles(second.start.await_role('active'))).to eq(['a'])
  end

  it 'are ready and feed the watchdog while the database is down, and follow it up and down', :quick do
    server.stop
    systemd = Addrinfo.unix("#{directory}/notify", :DGRAM).bind
    first.config[:postgresql][:lease_seconds] = 3
    first.start('NOTIFY_SOCKET' => "#{directory}/notify", 'WATCHDOG_USEC' => '300000')
    [/READY=1\nSTATUS=cannot use the store/, /WATCHDOG=1/].each do |pattern|
      eventually(pattern.inspect) { systemd.recv(256).match?(pattern) }
    end
    reader = Thread.new { loop { systemd.recv(256) } }
    server.start
    first.await_role('active')
    server.stop
    first.await_role('unavailable')
    server.start
    expect(first.await_role('active').log).not_to include('notifying all clusters')
  ensure
    reader&.kill
  end

  it 'keep their connections from being closed as idle' do
    server.sql("ALTER USER plan_orchestrator SET idle_session_timeout = '2s'")
    first.declare(tiny_cluster('a'))
    first.start.await_role('active')
    old = "usename = 'plan_orchestrator' AND backend_start < now() - interval '3 s'"
    eventually('two old connections') { server.sql("SELECT count(*) FROM pg_stat_activity WHERE #{old}") == '2' }
    expect(first.get('/plan/v1/backup').code).to eq('200')
  end

  it 'name a wrong password, a read-only server and a newer schema, and never the password', :quick do
    first.start.await_role('active').stop
    File.write(second.password_file, "wrong password\n")
    expect_problem(second, /password authentication failed for user .* 'postgresql.password_file'/)
    expect(second.log).not_to include('wrong password')
    expect(second.run('backup', "#{directory}/backup")).to match([1, /password authentication failed/])
    server.sql('UPDATE plan_orchestrator.store SET schema_version = 2')
    expect_problem(first, /newer version \(schema 2, this version supports 1\)\. Upgrade this orchestrator/)
    server.sql('ALTER USER plan_orchestrator SET default_transaction_read_only = on')
    expect_problem(first, /is read-only: default_transaction_read_only is on/)
  end

  it 'name a standby server, and find the primary behind it and a host that is silent' do
    replica = part(server.start_standby)
    expect_problem(orchestrator('puppet2', replica), /is read-only: it is a standby server\. List the primary/)
    silent = proxy(server).tap(&:cut)
    orchestrator('puppet1', silent, replica, server).start.await_role('active')
  end

  it 'S19: do not go back to an old primary' do
    replica = part(server.start_standby)
    replica.promote
    one = orchestrator('puppet1', server, replica).start.await_role('active')
    expect(server.sql("SELECT to_regclass('plan_orchestrator.store')")).to eq('')
    replica.stop
    one.await_log(/is an old primary: it has timeline 1, but timeline 2 was in use/)
  end

  it 'S19: notice on a standby that the store was lost' do
    [first, second].each { |one| one.declare(tiny_cluster('a')) }
    first.start.await_role('active')
    second.start.await_role('standby')
    first.stop('KILL')
    server.sql('DROP SCHEMA plan_orchestrator CASCADE')
    second.await_log(/a: was declared before, but is missing in this store/)
  end

  it 'verify the certificate and name of the server, and log in with a certificate' do
    tls = { ssl_cert_file: certificates.certificate_file('postgres'), ssl_key_file: certificates.key_file('postgres'),
            ssl_ca_file: certificates.ca_file }.to_h { |name, path| [name, server.file(name.to_s, File.read(path))] }
    first.config[:postgresql].delete(:sslmode)
    expect_problem(first, /server does not support SSL, but SSL was required/)
    server.stop
    server.start(ssl: 'on', hba_file: server.file('hba', "hostssl all all 127.0.0.1/32 cert\n"), **tls)
    first.config[:postgresql].merge!(sslcert: certificates.certificate_file('plan_orchestrator'),
                                     sslkey: certificates.key_file('plan_orchestrator')).delete(:password_file)
    first.start.await_role('active').stop

    first.config[:postgresql][:hosts] = ["localhost:#{server.port}"]
    expect_problem(first, /does not match host name "localhost"/)
    FileUtils.mkdir("#{directory}/other")
    first.config[:postgresql].merge!(hosts: ["127.0.0.1:#{server.port}"],
                                     sslrootcert: CrashSweep::Certificates.new("#{directory}/other", []).ca_file)
    expect_problem(first, /SSL error: .* from the CA in 'postgresql.sslrootcert'/)
  end

  it 'S21: treat a cancelled wait for a synchronous standby as a failure' do
    first.declare(tiny_cluster('a'))
    first.start.await_role('active')
    server.sql("ALTER SYSTEM SET synchronous_standby_names = 'absent'", 'SELECT pg_reload_conf()')
    waiting = "FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%.write(%'"
    eventually('the setting') { server.sql('SHOW synchronous_standby_names') == 'absent' }
    commit = Thread.new { first.stop }
    eventually('a commit that waits') { server.sql("SELECT pg_cancel_backend(pid) #{waiting}") == 't' }
    first.await_log(/the wait for the synchronous standby was cancelled/)
    commit.join
  end
end
