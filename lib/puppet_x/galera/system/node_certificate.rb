# frozen_string_literal: true

require 'puppet/ssl/openssl_loader' # a Puppet Server loads this file, and has no OpenSSL in FIPS mode

module PuppetX
  module Galera
    # The certificate that Puppet's CA gave this node, and what this node thinks of those of others.
    module NodeCertificate
      module_function

      def path
        Puppet[:hostcert]
      end

      def key_path
        Puppet[:hostprivkey]
      end

      def authority_path
        Puppet[:localcacert]
      end

      # The private key as PEM, without the password that it may have.
      def key
        text = File.read(key_path)
        return text unless text.include?('ENCRYPTED')

        OpenSSL::PKey.read(text, Puppet::X509::CertProvider.new.load_private_key_password || '').to_pem
      rescue OpenSSL::PKey::PKeyError => e
        raise Puppet::Error, "the private key #{key_path} needs a password, but Puppet's passfile " \
                             "#{Puppet[:passfile]} does not have it: #{e.message}"
      end

      def elliptic?
        OpenSSL::X509::Certificate.new(File.read(path)).public_key.is_a?(OpenSSL::PKey::EC)
      end

      # Why this is not a certificate that Puppet's CA gave somebody and that is good now, or nil: as the agent judges
      # that of its server. If it checks revocation and has no list, every certificate is refused.
      def objection(pem)
        certificate = OpenSSL::X509::Certificate.new(pem)
        trusted = context
        judge = Puppet::SSL::Verifier.new('', trusted)
        return if trusted.store.verify(certificate) { |good, verification| judge.call(good, verification) }

        "the certificate #{certificate.subject} is refused: #{trusted.store.error_string}"
      rescue OpenSSL::X509::CertificateError => e
        "this is not a certificate: #{e.message}"
      end

      def context
        provider = Puppet::X509::CertProvider.new
        authorities = provider.load_cacerts(required: true)
        lists = provider.load_crls if Puppet[:certificate_revocation]
        Puppet::SSL::SSLProvider.new.create_root_context(cacerts: authorities, crls: lists || [])
      end
      private_class_method :context
    end
  end
end
