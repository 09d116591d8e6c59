# frozen_string_literal: true

require 'fileutils'
require 'openssl'
require_relative '../mariadb/option'
require_relative '../system/owned_file'

module PuppetX
  module Galera
    # The certificate with which a server before MariaDB 11.4 offers TLS to clients, if the site has none.
    # native/unit/self_signed.cc decides at each start whether the server gets it.
    class SelfSignedCertificate
      FILE = 'tls/self-signed.pem'
      # With a shorter key, the server would not start under OpenSSL's security level 3.
      BITS = 3072
      # RFC 5280 reserves the last second for certificates that never expire.
      VALID = (Time.utc(2000)..Time.utc(9999, 12, 31, 23, 59, 59)).freeze

      # A client with a CA or a certificate of its own connects to a server without TLS, and not to one with this
      # certificate. +login+: the module's, which has root's options.
      def self.locks_out?(login)
        login.options.map { |text| Option.new(text) }.any? { |one| one.stem.start_with?('ssl_') && !one.turned_off? }
      end

      def initialize(state_directory, command)
        @path = File.join(state_directory, FILE)
        @command = command
      end

      def exist?
        return false unless file.right?

        pem = File.read(@path)
        OpenSSL::X509::Certificate.new(pem).check_private_key(OpenSSL::PKey::RSA.new(pem, ''))
      rescue OpenSSL::OpenSSLError
        false
      end

      def create
        key = OpenSSL::PKey::RSA.new(BITS)
        FileUtils.mkdir_p(File.dirname(@path), mode: 0o755)
        file.write(key.to_pem + certificate(key).to_pem)
      end

      # Whether the running server was started without it, and would get it by a restart.
      def needs_restart?
        return false if File.binread("/proc/#{@command.main_pid}/cmdline").include?(FILE)

        answer = @command.ask_unit('certificate')
        !answer.nil? && answer.out.include?(FILE)
      rescue Errno::ENOENT, Errno::ESRCH
        false # the server has ended
      end

      private

      def file
        OwnedFile.new(@path, 'mysql', 0o600)
      end

      def certificate(key)
        made = OpenSSL::X509::Certificate.new
        made.version = 2 # X.509 v3: rustls refuses v1, even if it does not verify
        made.serial = OpenSSL::BN.rand(127)
        made.subject = made.issuer = OpenSSL::X509::Name.new([['CN', 'MariaDB Server']])
        made.not_before = VALID.begin
        made.not_after = VALID.end
        made.public_key = key
        made.add_extension(OpenSSL::X509::ExtensionFactory.new.create_extension('basicConstraints', 'CA:FALSE'))
        made.sign(key, 'SHA256')
        made
      end
    end
  end
end
