# frozen_string_literal: true

# Every way into the module ends encrypted, with the cluster's own keys.
module Lab
  # Steps of these scenarios.
  class Scenario
    APT_PIN = '/etc/apt/preferences.d/no-stunnel'
    SITE_TLS = '/etc/mysql/site-tls'
    ENCRYPTED = [/\A\S+ healthy/, /\A(?!.*old keys)/m].freeze

    private

    def forbid_stunnel(machine)
      machine.write(APT_PIN, "Package: stunnel4\nPin: version *\nPin-Priority: -1\n")
    end

    # Replication, an incremental and a full transfer each carry the row.
    def expect_no_row_on_the_wire
      seen = row_on_the_wire do
        stop_database(member(3))
        transfers = full_transfers
        gate_sql(member(2), 'INSERT INTO lab.marked SELECT CONCAT(text, 2) FROM lab.marked; ' \
                            'DELETE FROM lab.marked ORDER BY text DESC LIMIT 1')
        restart_by_hand(member(3))
        expect full_transfers == transfers, 'db3 has not joined by an incremental transfer'
        take_full_transfer(member(3))
        expect full_transfers > transfers, 'db3 has taken no full transfer'
      end
      expect seen.zero?, 'a row was seen on the wire'
    end

    def expect_puppet_certificate_to_be_refused(guest = member(3))
      planned('maintenance', guest.certname, 'on', '--reason', 'guest', '--yes')
      pem = puppet_file(guest, 'hostprivkey') + puppet_file(guest, 'hostcert')
      expect !joins_with?(guest, pem), 'a server with a Puppet certificate has joined'
      expect joins_with?(guest, member(1).run('cat', "#{TLS}/member.pem")), "not even a member's key is accepted"
    end

    def expect_encrypted
      await_status(*ENCRYPTED)
      expect_replication(ssl: true)
      expect_no_row_on_the_wire
      expect_puppet_certificate_to_be_refused
    end

    # Yields a lambda that waits for further rows. Afterwards each member must have all that were acknowledged.
    def writing_through_proxy
      through_proxy('CREATE TABLE written (id INT PRIMARY KEY)')
      done = []
      over = false
      client = Thread.new do
        (1..).each { |id| over ? break : (done << id if try_through_proxy("INSERT INTO written VALUES (#{id})").ok?) }
      end
      yield -> { done.size.then { |had| Shell.wait_until('rows', seconds: REPAIR_SECONDS) { done.size > had + 5 } } }
      over = true
      client.join
      note "#{done.size} of #{done.last} writes through the proxy were acknowledged"
      cluster.members.each do |machine|
        lost = done - gate_sql(machine, 'SELECT id FROM app.written').split.map(&:to_i)
        expect lost.empty?, "#{machine.name} lacks the rows #{lost}"
      end
    ensure
      over = true
    end

    def cut_all_and_recover
      cut(*cluster.members)
      boot(*cluster.members)
      wait_until_restored
    end

    # One self-signed certificate for all, as Galera's manual makes it
    def give_site_tls(formation)
      pem = Shell.run('openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=site', '-keyout', '-')
      cluster.members.each do |machine|
        machine.write("#{SITE_TLS}/galera.pem", pem)
        machine.run('chown', '-R', 'mysql', SITE_TLS)
      end
      formation.provider_options = %w[key cert ca].map { |name| "socket.ssl_#{name}=#{SITE_TLS}/galera.pem" }.join(';')
    end
  end

  Scenario.define 'encrypted-from-the-start', "the seed's manifest installs stunnel, and sends no row in clear text" do
    fresh_cluster(Scenario::WHOLE)
    self.class.spoilt = true
    wire = Wire.new('cheese') # a row of the snapshot
    wire.watch { expect_ok run_together }
    expect wire.bytes > 1_000_000 && wire.found.zero?, "the first transfers had a row in #{wire.found} frames"
    expect_everywhere 'SELECT @@wsrep_sst_method', /\Arsync\z/
    expect_encrypted
  end

  Scenario.define 'encrypted-after-adoption', 'a cluster without TLS gets it by itself, in spite of a power cut' do
    fresh_cluster(Scenario::WITH_PROXY)
    self.class.spoilt = true
    cluster_by_hand
    declare_window(Time.now + 21_600, Scenario::WITH_PROXY)
    expect_databases_untouched do
      expect_ok [orchestrator_run, *run_together]
      note await_status(/\A\S+ degraded/, /replication is in clear text until .*\n.*in the window/,
                        /old keys are accepted until/)
    end
    with_one_proxy do
      await_writer
      writing_through_proxy do |await_rows|
        declare_cluster({}, Scenario::WITH_PROXY)
        Shell.wait_until('the first restart', seconds: Scenario::PLANNED_SECONDS, every: 0.5) do
          options_of_provider.values.any? { |options| options['dynamic'] }
        end
        await_rows.call
        note "the members replicate as #{options_of_provider}"
        cut_all_and_recover
        await_status(*Scenario::ENCRYPTED)
        await_rows.call
      end
    end
    run_until_settled
    expect_encrypted
  end

  Scenario.define 'encrypted-after-own-tls', "an adopted cluster moves from the site's certificate to its own keys" do
    fresh_cluster
    self.class.spoilt = true
    cluster_by_hand { |formation| give_site_tls(formation) }
    keep_ledger do |ledger|
      expect_ok run_together
      await_status(*Scenario::ENCRYPTED)
      ledger.wait_for_rows(Scenario::ROWS)
    end
    expect cluster.members.none? { |machine| machine.try('test', '-e', "#{Scenario::TLS}/adopted.pem").ok? },
           "a member keeps its copy of the site's key"
    expect_encrypted
  end

  Scenario.define 'encrypted-with-arbitrator', 'two members and garbd get TLS by themselves, and keep their quorum' do
    fresh_cluster
    self.class.spoilt = true
    data = [member(1), member(2)]
    declare = lambda do |parameters|
      declare_cluster(parameters)
      server.environment.write_node(member(3).certname, 'arbitrator' => true)
    end
    declare.call({ 'replication_tls' => false })
    2.times { expect_ok run_together }
    keep_ledger(data) do |ledger|
      declare.call({})
      await_status(/\A\S+ degraded/)
      await_status(*Scenario::ENCRYPTED)
      expect ledger.longest_gap < 20, "the writes have stopped: #{ledger}"
    end
    expect_component(3, *data)
    expect options_of_provider.values.first(2) == [{ 'ssl' => true }] * 2, "they talk as #{options_of_provider}"
    expect self.class.bootstraps(data) == 1, 'the cluster has lost its quorum'
  end
end
