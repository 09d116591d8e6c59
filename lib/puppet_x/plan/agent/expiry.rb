# frozen_string_literal: true

module PuppetX
  module Plan
    # Warns before this node's certificate, a CA above it, or the revocation list of such a CA expires.
    module Expiry
      # And at most a quarter of the lifetime, as in the orchestrator (native/orchestrator/http/expiry.h).
      WARNING_PERIOD = 28 * 86_400

      module_function

      def warnings(now = Time.now)
        provider = Puppet::X509::CertProvider.new
        certificate = provider.load_client_cert(Puppet[:certname]) or return []
        chain = chain_of(certificate, provider.load_cacerts || [])
        lists = (provider.load_crls if Puppet[:certificate_revocation]) || []
        [of_node(certificate, now), *chain.drop(1).map { |authority| of_authority(authority, now) },
         *lists_of(chain, lists).map { |list| of_list(list, now) }].compact
      rescue Puppet::Error, OpenSSL::OpenSSLError => e
        ["Cannot check when this node's certificates expire: #{e.message}"]
      end

      # The verdict does not matter: the chain is built even if a part of it has expired.
      def chain_of(certificate, authorities)
        store = OpenSSL::X509::Store.new
        authorities.uniq(&:to_der).each { |authority| store.add_cert(authority) }
        store.verify(certificate)
        store.chain || [certificate]
      end

      # The newest list of each CA
      def lists_of(chain, lists)
        chain.map(&:issuer).uniq.filter_map do |issuer|
          lists.select { |list| list.issuer == issuer && list.next_update }.max_by(&:next_update)
        end
      end

      def of_node(certificate, now)
        warning("The certificate #{Puppet[:hostcert]}", certificate.not_before..certificate.not_after, now, 'renew it')
      end

      def of_authority(authority, now)
        warning("The CA certificate '#{authority.subject.to_utf8}' in #{Puppet[:localcacert]}",
                authority.not_before..authority.not_after, now,
                'extend or replace the CA, and give this node its new certificate')
      end

      def of_list(list, now)
        warning("The revocation list of '#{list.issuer.to_utf8}' in #{Puppet[:hostcrl]}",
                list.last_update..list.next_update, now,
                "set crl_refresh_interval in puppet.conf, and check that the CA's own list is newer")
      end

      def warn_from(validity)
        validity.end - [WARNING_PERIOD, (validity.end - validity.begin) / 4].min
      end

      def warning(what, validity, now, advice)
        return if now < warn_from(validity)

        "#{what} #{validity.end > now ? 'expires' : 'expired'} on #{validity.end.utc.strftime('%F %T UTC')}, " \
          "after which this node cannot connect to its cluster: #{advice}"
      end
      private_class_method :chain_of, :lists_of, :of_node, :of_authority, :of_list, :warning
    end
  end
end
