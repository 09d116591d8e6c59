# frozen_string_literal: true

module Lab
  # Certificates for `client_tls`, from a CA of the site. Each is a path, to which `.pem` and `.key` are appended.
  module SiteCertificate
    PARAMETER = { 'certificate' => '/etc/site/db.pem', 'key' => '/etc/site/db.key',
                  'names' => ['proxy1.lab.test'] }.freeze

    module_function

    # It is valid for the name of its file.
    def issue(path, issuer = nil, key: 'rsa:2048', addresses: [], names: [])
      name = File.basename(path)
      signer = issuer ? ['-CA', "#{issuer}.pem", '-CAkey', "#{issuer}.key"] : []
      Shell.run('openssl', 'req', '-x509', '-newkey', key, '-nodes', '-days', '90', '-subj', "/CN=#{name}",
                '-addext', ["subjectAltName=DNS:#{[name, *names].join(',DNS:')}", *addresses].join(',IP:'),
                '-keyout', "#{path}.key", '-out', "#{path}.pem", *signer)
      path
    end

    def install(machines, own, *issuers)
      machines.each do |machine|
        machine.write(PARAMETER['certificate'], [own, *issuers].map { |path| File.read("#{path}.pem") }.join)
        machine.write(PARAMETER['key'], File.read("#{own}.key"), mode: 0o600)
      end
    end
  end
end
