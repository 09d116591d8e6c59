# frozen_string_literal: true

require_relative '../site/site_certificate'

# The site's certificate for database clients.
module Lab
  # What these have in common.
  class Scenario
    private

    def issue_certificate(name, *issuer, **)
      SiteCertificate.issue(File.join(log_dir, name), *issuer, **)
    end

    # As with a public CA, the server has to send an intermediate certificate. Returns the root's.
    def give_site_certificate(name, **)
      root = issue_certificate('root')
      intermediate = issue_certificate('intermediate', root)
      SiteCertificate.install(cluster.members, issue_certificate(name, intermediate, **), intermediate)
      File.read("#{root}.pem")
    end

    def verifies_with?(authority)
      member(1).write('/root/site-ca.pem', authority)
      member(1).try('mariadb', '--no-defaults', '--host=proxy1.lab.test', "--port=#{Haproxy::PORT}",
                    "--user=#{BalancedClient::ACCOUNT}", '--ssl-ca=/root/site-ca.pem', '--ssl-verify-server-cert',
                    '--execute=SELECT 1').ok?
    end

    def expect_short_chain_refused(last_good)
      own = issue_certificate('proxy1.lab.test', File.join(log_dir, 'intermediate'))
      SiteCertificate.install(cluster.members, own)
      expect run_together.none?(&:ok?), 'a run has accepted a renewal without its intermediate'
      await_status(/db1\S+ cannot use .* lacks the certificate of the issuer CN=intermediate/)
      expect verifies_with?(last_good), 'the last good chain is gone'
    end

    def expect_wrong_certificate_refused(last_good)
      give_site_certificate('other.lab.test')
      expect run_on(cluster.members).none?(&:ok?), 'a run has accepted a certificate for another name'
      await_status(/\A\S+ healthy/, /db1\S+ cannot use .* not valid for proxy1/)
      expect verifies_with?(last_good), 'the last good certificate is gone'
    end

    # For scenarios that expect no restart from an upgrade of the module
    def decline_self_signed_certificate
      self.class.spoilt = true
      cluster.members.each { |machine| machine.write('/etc/mysql/conf.d/no-tls.cnf', "[mysqld]\nskip-ssl\n") }
    end

    # The block adopts the cluster.
    def expect_restarts_to_offer_tls
      yield
      run_until_settled
      expect_everywhere 'SELECT @@have_ssl', /\AYES\z/
      expect_whole
    end
  end

  Scenario.define 'client-tls', "clients verify the proxy's name; a renewal needs no restart; a wrong one is refused" do
    behind_proxies do
      expect_everywhere 'SELECT @@have_ssl', /\AYES\z/
      first = give_site_certificate('proxy1.lab.test')
      change(Scenario::PROXIED.merge('member_parameters' => { 'client_tls' => SiteCertificate::PARAMETER }))
      keep_ledger { run_until_settled }
      expect verifies_with?(first), 'a client cannot verify the certificate through the proxy'
      expect_databases_untouched do
        expect_short_chain_refused(first)
        expect_wrong_certificate_refused(first)
        second = give_site_certificate('proxy1.lab.test', key: 'ed25519')
        expect_ok run_together
        expect verifies_with?(second) && !verifies_with?(first), 'the renewed certificate is not in use'
      end
      planned('rebuild', 'db3', '--discard', '--yes')
      await_status(/\A\S+ healthy/, /\A(?!.*client_tls)/m)
    end
  end
end
