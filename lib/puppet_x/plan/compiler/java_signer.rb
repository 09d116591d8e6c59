# frozen_string_literal: true

require 'java'

module PuppetX
  module Plan
    # Signs admissions in a Puppet Server in FIPS mode, whose Ruby has no OpenSSL. It reads key and certificate with
    # the server's own library, and signs with the JVM's providers.
    class JavaSigner
      # Both as PEM text. Raises ArgumentError if they cannot be read.
      def self.read(key, certificate)
        utils = com.puppetlabs.ssl_utils.SSLUtils
        own = utils.pem_to_certs(java.io.StringReader.new(certificate)).first
        raise ArgumentError, 'its certificate file is empty' unless own

        new(utils.pem_to_private_key(java.io.StringReader.new(key)), own)
      rescue java.lang.Exception => e
        raise ArgumentError, e.message.to_s
      end

      def initialize(key, certificate)
        @key = key
        @certificate = certificate
      end

      def certificate_der
        String.from_java_bytes(@certificate.encoded)
      end

      # :rsa, or the bits of an elliptic curve; nil for other keys.
      def kind
        return :rsa if @key.algorithm == 'RSA'

        @key.params.curve.field.field_size if @key.is_a?(java.security.interfaces.ECKey)
      end

      def sign(digest, text)
        signature = java.security.Signature.get_instance("#{digest}with#{kind == :rsa ? 'RSA' : 'ECDSA'}")
        signature.init_sign(@key)
        signature.update(text.to_java_bytes)
        String.from_java_bytes(signature.sign)
      rescue java.security.GeneralSecurityException => e
        raise ArgumentError, e.message.to_s
      end

      # The two numbers of an ECDSA signature.
      def numbers(der)
        org.bouncycastle.asn1.ASN1Sequence.get_instance(der.to_java_bytes).to_array.map(&:value)
      end
    end
  end
end
