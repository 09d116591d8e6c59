# frozen_string_literal: true

require_relative '../outages/broken_share'
require_relative '../site/production_setup'

# A drill and a move, as an application with TLS sees them.
module Lab
  # What it needs.
  class Scenario
    private

    def with_production_site
      self.class.spoilt = true
      @site = ProductionSetup.new(self.class.platforms)
      @site.form(cluster) do
        @site.declare(server.environment, settings: { 'max_connections' => 300 })
        expect_ok run_on(cluster.members)
      end
      @site_ca = @site.clients[:ca]
      with_proxies do
        start_proxies
        yield @site.replica
      end
    ensure
      cluster.remove([@site.replica])
    end

    def create_till
      as_root(member(1), 'CREATE DATABASE till; CREATE TABLE till.payments (id SERIAL PRIMARY KEY); ' \
                         "CREATE OR REPLACE USER #{BalancedClient::ACCOUNT} REQUIRE SSL; " \
                         "GRANT INSERT ON till.* TO #{BalancedClient::ACCOUNT}")
    end

    def paying_client(host)
      BalancedClient.new(host, "--ssl-ca=#{@site_ca}", '--ssl-verify-server-cert',
                         statement: 'INSERT INTO till.payments VALUES ()')
    end

    def pay_at(machine)
      client = paying_client(ProxyHost.new(machine))
      client.keep { client.wait_for_answers(3) }
      expect client.failures.empty?, "#{machine.name} has refused the application: #{client}"
    end

    def give_replica_its_certificate(replica)
      await_status(/the members have a TLS certificate/)
      server.environment.write_node(replica.certname,
                                    'replica_parameters' => { 'client_tls' => SiteCertificate::PARAMETER })
      expect_ok run_on([replica])
      await_status(/replica \S+: following, lag \d+ s$/)
      await_ready_replica(replica)
    end

    # What the loss of the site would cost, during two rounds of uploads
    def note_archive_age
      files = cluster.members.map { |one| File.join(one.disk, 'var/lib/galera-member/status/archive-nightly.json') }
      ages = Array.new(250) do
        sleep 0.2
        Time.now.to_f - files.map { |file| JSON.parse(File.read(file)).dig('archived', 'time') }.max
      end
      note "the archive was #{(ages.sum / ages.size).round(1)} s behind on average, and #{ages.max.round(1)} s at most"
    end

    def on_replica(replica, heading, lines = (0..))
      follow_site(heading) { |text| text.lines[lines].join.gsub('db4', replica.name) }
    end
  end

  Scenario.define 'site-drill', 'a drill, a restart while the repository hangs, and a move: clients see only that' do
    with_production_site do |replica|
      create_till
      client = paying_client(proxies.first)
      workload = @site.workload(Random.new(0))
      workload.keep do
        give_replica_its_certificate(replica)
        note_archive_age
        client.keep do
          on_replica(replica, 'Hold a drill', 0..0)
          pay_at(replica)
          await_status(/\A\S+ healthy/, /open for a drill/)
          on_replica(replica, 'Hold a drill', 1..)
          BrokenShare.hanging(cluster.members) { planned('restart', '--yes') }
          await_ready_replica(replica)
          await_status(/\A\S+ healthy/, /\A(?!.*cannot archive)/m)
        end
        note client.to_s
        expect client.failures.empty?, "the application has noticed something: #{client}"
        payments = as_root(member(1), 'SET wsrep_sync_wait = 1; SELECT COUNT(*), @@max_connections FROM till.payments')
        on_replica(replica, 'Move to the second site')
        found = as_root(replica, 'SELECT COUNT(*), @@max_connections FROM till.payments')
        expect found == payments, "payments and max_connections are #{found}, not #{payments}"
      end
      pay_at(replica)
      continue_on(workload, [replica])
    end
  end
end
