# frozen_string_literal: true

require 'openssl'

module PuppetX
  module Plan
    # Signs admissions with Ruby's OpenSSL.
    class OpensslSigner
      # Both as PEM text. Raises ArgumentError if they cannot be read.
      def self.read(key, certificate)
        new(OpenSSL::PKey.read(key, ''), OpenSSL::X509::Certificate.new(certificate))
      rescue OpenSSL::OpenSSLError => e
        raise ArgumentError, e.message
      end

      def initialize(key, certificate)
        @key = key
        @certificate = certificate
      end

      def certificate_der
        @certificate.to_der
      end

      # :rsa, or the bits of an elliptic curve; nil for other keys. The Ruby of a Puppet Server takes a key of a curve
      # in PKCS #8 form for an RSA key without its private part.
      def kind
        return @key.group.degree if @key.is_a?(OpenSSL::PKey::EC)
        return unless @key.is_a?(OpenSSL::PKey::RSA)
        return :rsa if @key.private?

        raise ArgumentError, "its private key cannot be read; an EC key must begin with 'BEGIN EC PRIVATE KEY', as " \
                             '`openssl ec -in FILE` writes it'
      end

      def sign(digest, text)
        @key.sign(OpenSSL::Digest.new(digest), text)
      rescue OpenSSL::OpenSSLError => e
        raise ArgumentError, e.message
      end

      # The two numbers of an ECDSA signature.
      def numbers(der)
        OpenSSL::ASN1.decode(der).value.map { |number| number.value.to_i }
      end
    end
  end
end
