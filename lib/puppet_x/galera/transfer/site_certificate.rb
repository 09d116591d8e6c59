# frozen_string_literal: true

require 'puppet/ssl/openssl_loader' # a Puppet Server loads this file, and has no OpenSSL in FIPS mode

module PuppetX
  module Galera
    # The files of a site's certificate for database clients, checked as a server and its clients will check them.
    class SiteCertificate
      class Unfit < Puppet::Error; end

      PEM = /-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/m.freeze
      MAX_BYTES = 1024 * 1024

      def initialize(certificate:, key:, names:)
        @certificate = certificate
        @key = key
        @names = names
      end

      # The key and the chain in one text. Raises Unfit.
      def pem
        key = read_key
        own, *rest = read_chain.partition { |one| one.check_private_key(key) }.flatten
        raise Unfit, "#{@key} is not the key of #{@certificate}" unless own.check_private_key(key)

        check_dates(own)
        check_use(own)
        OpenSSL::SSL::SSLContext.new.add_certificate(own, key, rest)
        [key, own, *rest].map(&:to_pem).join
      rescue OpenSSL::OpenSSLError, ArgumentError => e
        raise Unfit, "OpenSSL refuses #{@certificate} or its key: #{e.message}"
      end

      private

      def read(path)
        raise Unfit, "there is no file #{path}" unless File.file?(path)
        raise Unfit, "#{path} is larger than 1 MiB" if File.size(path) > MAX_BYTES

        File.binread(path)
      rescue SystemCallError => e
        raise Unfit, e.message
      end

      def read_key
        OpenSSL::PKey.read(read(@key), '')
      rescue OpenSSL::PKey::PKeyError
        raise Unfit, "#{@key} has no private key in PEM format without a password; 'openssl pkey' removes one"
      end

      def read_chain
        texts = read(@certificate).scan(PEM)
        raise Unfit, "#{@certificate} has no certificate in PEM format" if texts.empty?

        texts.map { |text| OpenSSL::X509::Certificate.new(text.to_s) }
      end

      def check_dates(own)
        raise Unfit, "#{@certificate} expired on #{own.not_after.utc}" if own.not_after <= Time.now
        raise Unfit, "#{@certificate} is not valid before #{own.not_before.utc}" if own.not_before > Time.now
      end

      def check_use(own)
        missing = @names.reject { |name| OpenSSL::SSL.verify_certificate_identity(own, name) }
        raise Unfit, "#{@certificate} is not valid for #{missing.join(', ')}" if missing.any?

        usage = own.extensions.find { |one| one.oid == 'extendedKeyUsage' }
        return if usage.nil? || usage.value.include?(OpenSSL::ASN1::ObjectId.new('serverAuth').ln.to_s)

        raise Unfit, "#{@certificate} is not for servers: its extended key usage lacks serverAuth"
      end
    end
  end
end
