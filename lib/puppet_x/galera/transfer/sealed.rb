# frozen_string_literal: true

require_relative '../system/node_certificate'

module PuppetX
  module Galera
    # A text that only the holders of certain certificates can read. The native library seals and opens it
    # (native/agent/sealed.h): Ruby's own OpenSSL knows neither an authenticated message nor elliptic curves here, and
    # the program `openssl` of an older release does not either.
    module Sealed
      module_function

      # +certificates+: PEM texts, at least one; of each the first certificate counts. Returns the message as PEM, or
      # raises Puppet::Error.
      def seal(text, certificates)
        first = certificates.map { |pem| OpenSSL::X509::Certificate.new(pem).to_pem }
        native { PlanEngine.seal(text, first.join) }
      end

      # The text, or nil when it was sealed for others: for a certificate that this node has no longer, for instance.
      def open(message)
        password = [Puppet[:passfile]].select { |file| File.exist?(file) }
        native { PlanEngine.unseal(message, NodeCertificate.path, NodeCertificate.key_path, *password) }
      end

      def native
        require_relative '../../plan/shared/native' # not before: a Puppet Server reads this file with the types
        Plan::Native.load                 # which may not be there, and PlanEngine then neither
        begin
          yield
        rescue PlanEngine::Error => e
          raise Puppet::Error, [e.message, e.help].reject { |part| part.to_s.empty? }.join('; ')
        end
      end
      private_class_method :native
    end
  end
end
