# frozen_string_literal: true

require 'json'

module PuppetX
  module Plan
    # The right of a node to be in a cluster, signed while its catalog is compiled: a JSON Web Signature in compact form
    # (RFC 7515) that carries the compiler's certificate, so that the orchestrator can judge it by the CA alone.
    module Admission
      TYPE = 'plan-admission'

      # By the kind of key: the algorithm (RFC 7518), its digest, the bytes of each number of an EC signature.
      METHODS = { rsa: ['RS256', 'SHA256', nil], 256 => ['ES256', 'SHA256', 32], 384 => ['ES384', 'SHA384', 48],
                  521 => ['ES512', 'SHA512', 66] }.freeze

      module_function

      # For a process of a node: its +certname+, +cluster+ and +resource+. +key+ and +certificate+ are the compiler's.
      def sign(process, key:, certificate:, time: Time.now)
        require_relative 'openssl_signer'
        sign_by(OpensslSigner.new(key, certificate), process, time: time)
      end

      # +signer+: an OpensslSigner or a JavaSigner.
      def sign_by(signer, process, time: Time.now)
        algorithm, digest, bytes = METHODS.fetch(signer.kind) do
          raise ArgumentError, 'the key must be RSA, or EC with the curve P-256, P-384 or P-521'
        end
        header = { 'typ' => TYPE, 'alg' => algorithm, 'x5c' => [[signer.certificate_der].pack('m0')] }
        claims = process.merge('compiled_us' => (time.to_r * 1_000_000).to_i)
        signed = [header, claims].map { |part| encode(JSON.generate(part)) }.join('.')
        signature = signer.sign(digest, signed)
        "#{signed}.#{encode(bytes ? side_by_side(signer.numbers(signature), bytes) : signature)}"
      end

      # An EC signature is its two numbers, not their DER.
      def side_by_side(numbers, bytes)
        [numbers.map { |number| number.to_s(16).rjust(2 * bytes, '0') }.join].pack('H*')
      end

      def encode(bytes)
        [bytes].pack('m0').tr('+/', '-_').delete('=')
      end
      private_class_method :side_by_side, :encode
    end
  end
end
