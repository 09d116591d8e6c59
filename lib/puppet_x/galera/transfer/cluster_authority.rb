# frozen_string_literal: true

require 'digest/sha2'
require 'puppet/ssl/openssl_loader' # a Puppet Server loads this file, and has no OpenSSL in FIPS mode
require 'securerandom'

module PuppetX
  module Galera
    # A cluster's CA. All members derive the same name and key from one secret, and issue their own certificates.
    class ClusterAuthority
      CURVE = 'prime256v1'
      # Neither an expiry nor a wrong clock may keep members apart. RFC 5280 reserves this end for "never".
      NOT_BEFORE = Time.utc(1970)
      NOT_AFTER = Time.utc(9999, 12, 31, 23, 59, 59)

      # A line of rsync's secrets file
      attr_reader :rsync_login

      def initialize(secret)
        @key = derive_key(Digest::SHA256.hexdigest("key #{secret}").to_i(16))
        @name = name("Galera cluster #{Digest::SHA256.hexdigest("name #{secret}")[0, 16]}")
        @rsync_login = "#{Digest::SHA256.hexdigest("user #{secret}")[0, 16]}:" \
                       "#{Digest::SHA256.hexdigest("password #{secret}")}\n"
      end

      # As PEM
      def certificate
        sign(@name, @key, 'basicConstraints' => 'critical,CA:TRUE,pathlen:0', 'keyUsage' => 'critical,keyCertSign')
      end

      # A new key and its certificate, as PEM
      def issue(certname, elliptic:)
        key = elliptic ? OpenSSL::PKey::EC.generate(CURVE) : OpenSSL::PKey::RSA.new(3072)
        key.to_pem + sign(name(certname), key, 'basicConstraints' => 'critical,CA:FALSE',
                                               'extendedKeyUsage' => 'serverAuth,clientAuth')
      end

      private

      # Keys are immutable since OpenSSL 3, so this one is read from its encoding (RFC 5915).
      def derive_key(number)
        scalar = (number % (OpenSSL::PKey::EC::Group.new(CURVE).order.to_i - 1)) + 1
        fields = [OpenSSL::ASN1::Integer.new(1), OpenSSL::ASN1::OctetString.new([format('%064x', scalar)].pack('H*')),
                  OpenSSL::ASN1::ObjectId.new(CURVE, 0, :EXPLICIT)]
        OpenSSL::PKey::EC.new(OpenSSL::ASN1::Sequence.new(fields).to_der)
      end

      def name(common_name)
        OpenSSL::X509::Name.new([['CN', common_name]])
      end

      def sign(subject, key, extensions)
        certificate = OpenSSL::X509::Certificate.new
        certificate.version = 2
        certificate.serial = SecureRandom.hex(16).to_i(16)
        certificate.subject = subject
        certificate.issuer = @name
        certificate.public_key = key
        certificate.not_before = NOT_BEFORE
        certificate.not_after = NOT_AFTER
        factory = OpenSSL::X509::ExtensionFactory.new
        extensions.each { |id, value| certificate.add_extension(factory.create_extension(id, value)) }
        certificate.sign(@key, OpenSSL::Digest.new('SHA256')).to_pem
      end
    end
  end
end
