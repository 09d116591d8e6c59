# frozen_string_literal: true

require_relative '../system/account'
require_relative '../system/command'
require_relative '../system/durable'
require_relative '../system/node_certificate'

module PuppetX
  module Galera
    # What a member authenticates with until its cluster has its own keys: its Puppet certificate, or a copy of the one
    # with which its server ran when it was adopted. The other servers of an adopted cluster trust only that one.
    class FirstCertificate
      CERTIFICATE = /^-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/m.freeze

      def initialize(directory)
        @pem = File.join(directory, 'adopted.pem')
        @authority = File.join(directory, 'adopted-ca.pem')
      end

      def adopted?
        File.exist?(@pem)
      end

      def member_pem
        adopted? ? File.read(@pem) : NodeCertificate.key + File.read(NodeCertificate.path)
      end

      def ca_pem
        File.read(adopted? ? @authority : NodeCertificate.authority_path)
      end

      def elliptic?
        adopted? ? OpenSSL::PKey.read(member_pem).is_a?(OpenSSL::PKey::EC) : NodeCertificate.elliptic?
      end

      # +files+: the server's paths of `key`, `cert` and `ca`. Without the last, Galera trusts the certificate.
      def adopt(files, user, directory)
        key = read_as(user, directory, files.fetch('key'))
        chain = read_as(user, directory, files.fetch('cert'))
        authority = read_as(user, directory, files['ca'] || files.fetch('cert'))
        pem = OpenSSL::PKey.read(key, '').to_pem + certificates(chain)
        Durable.write(@authority, certificates(authority), mode: 0o600)
        Durable.write(@pem, pem, mode: 0o600)
      rescue OpenSSL::PKey::PKeyError => e
        raise Puppet::Error, "cannot take over the server's key for replication, #{files['key']}: #{e.message}. " \
                             'If it has a passphrase, remove that'
      end

      def forget
        [@pem, @authority].each { |path| Durable.unlink(path) }
      end

      private

      # The server's account has chosen the paths, and gets the copy.
      def read_as(user, directory, path)
        result = Command.run(*Account.command_as(user), 'cat', '--', File.expand_path(path, directory))
        return result.out if result.ok?

        raise Puppet::Error, "cannot take over the server's certificate for replication: #{result.complaint}"
      end

      def certificates(text)
        "#{text.scan(CERTIFICATE).join("\n")}\n"
      end
    end
  end
end
