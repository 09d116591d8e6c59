# frozen_string_literal: true

require 'openssl'
require_relative '../checks/stolen_certificate'

# Certificates that change, and a Puppet Server without OpenSSL.

module Lab
  # What these have in common.
  class Scenario
    CA_DIR = '/etc/puppet/puppetserver/ca'
    FIPS_DIR = '/root/fips'
    FIPS_KEYS = { 'RS256' => -> { OpenSSL::PKey::RSA.new(2048) },
                  'ES384' => -> { OpenSSL::PKey::EC.generate('secp384r1') } }.freeze

    private

    # The Puppet CA is regenerated, and no member has a certificate. Afterwards all have their old files again, because
    # saved clusters and kept certificates are of the old CA.
    def with_new_ca
      places = cluster.members.map { |machine| [machine, machine.platform.ssldir] } +
               [[server.machine, Server::SSL_DIR], [server.machine, CA_DIR]]
      note 'the Puppet CA is regenerated'
      server.without_puppet_server { places.each { |machine, path| machine.run('mv', '-T', path, "#{path}.old") } }
      yield
    ensure
      self.class.spoilt = true # the database servers have the new certificates
      server.without_puppet_server do
        places.each do |machine, path|
          machine.run('sh', '-c', 'test ! -d "$0.old" || { rm -rf "$0" && mv -T "$0.old" "$0"; }', path)
        end
      end
    end

    # The node's certificate is signed again, to expire in ten days.
    def with_expiring_certificate(machine)
      path = "#{machine.platform.ssldir}/certs/#{machine.certname}.pem"
      original = machine.run('cat', path)
      certificate = OpenSSL::X509::Certificate.new(original)
      certificate.not_before = Time.now - (100 * 86_400)
      certificate.not_after = Time.now + (10 * 86_400)
      certificate.sign(OpenSSL::PKey.read(server.machine.run('cat', "#{CA_DIR}/ca_key.pem")), 'SHA256')
      machine.write(path, certificate.to_pem)
      yield certificate
    ensure
      machine.write(path, original) if original
    end

    def expect_expiry_metric(machine, certificate)
      sample = %(expiry_timestamp_seconds{kind="member",name="#{machine.certname}"} #{certificate.not_after.to_i}\n)
      Shell.wait_until("the metric #{sample.chomp}", seconds: 15) do
        server.machine.run('curl', '--silent', "#{ToldStatus::LOOPBACK}/metrics").include?(sample)
      end
    end

    def expect_revocation_followed
      client = StolenCertificate.new(server.machine, member(1), "web.#{Settings::DOMAIN}")
      client.steal
      expect client.call('Get', '/metrics') == [403, 'forbidden'], 'a certificate of the new CA does not connect'
      server.machine.run('puppetserver', 'ca', 'revoke', '--certname', client.certname)
      Shell.wait_until('the orchestrator to refuse the revoked certificate', seconds: 30) do
        client.call('Get', '/metrics') && false
      rescue Error
        server.machine.run('journalctl', '-u', Server::ORCHESTRATOR_UNIT, '--since=-1min').include?('revoked')
      end
    end

    # Writes the key and a certificate of it to the server, and returns their paths.
    def write_signer(name, key)
      certificate = OpenSSL::X509::Certificate.new
      certificate.subject = certificate.issuer = OpenSSL::X509::Name.new([%w[CN puppet]])
      certificate.not_before = Time.now
      certificate.not_after = Time.now + 3600
      certificate.public_key = key
      certificate.sign(key, 'SHA256')
      { 'key' => key, 'pem' => certificate }.map do |extension, content|
        "#{FIPS_DIR}/#{name}.#{extension}".tap { |path| server.machine.write(path, content.to_pem, mode: 0o600) }
      end
    end

    def signed_by?(admission, algorithm, key)
      signed, _, encoded = admission.rpartition('.')
      signature = encoded.tr('-_', '+/').unpack1('m')
      if key.is_a?(OpenSSL::PKey::EC)
        numbers = signature.unpack('a48a48').map { |bytes| OpenSSL::ASN1::Integer(OpenSSL::BN.new(bytes, 2)) }
        signature = OpenSSL::ASN1::Sequence(numbers).to_der
      end
      key.verify("SHA#{algorithm[2..]}", signature, signed)
    end
  end
end

Lab::Scenario.define 'new-puppet-ca',
                     'the Puppet CA is regenerated: nothing is restarted for it, and a member that restarts rejoins' do
  manual_runs
  formed_cluster
  with_new_ca do
    keep_ledger do |ledger|
      runs = expect_databases_untouched { run_together } # and none on the orchestrator's host
      expect_ok runs
      complaints = runs.flat_map { |run| run.output.lines.grep(/\AWarning: .*orchestrator/) }
      expect complaints.empty?, "the runs complain: #{complaints.join}"
      expect_second_run_changes_nothing

      note "#{member(3).name} restarts"
      member(3).run('timeout', 120, 'systemctl', 'restart', Lab::Settings::MARIADB_UNIT)
      wait_until_whole
      ledger.wait_for_rows(5)
    end
    expect_revocation_followed
  end
end

Lab::Scenario.define 'fips-server', "a Puppet Server's Ruby without OpenSSL compiles a catalog with an admission" do
  script = "#{Lab::Scenario::FIPS_DIR}/without_openssl.rb"
  server.machine.write(script, File.read(File.join(Lab::Settings.project_dir, 'lab/server/without_openssl.rb')))
  keys = Lab::Scenario::FIPS_KEYS.transform_values(&:call)
  files = keys.flat_map { |algorithm, key| write_signer(algorithm, key) }
  output = server.machine.run('puppetserver', 'ruby', script, server.environment.path('modules'), *files)
  keys.zip(output.scan(/^admission (\S+)$/).flatten) do |(algorithm, key), admission|
    expect admission && signed_by?(admission, algorithm, key), "no valid admission with #{algorithm}: #{output}"
  end
ensure
  server.machine.run('rm', '-rf', Lab::Scenario::FIPS_DIR)
end
