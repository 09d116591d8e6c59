# frozen_string_literal: true

require 'openssl'
require 'resolv'
require 'uri'

module PuppetX
  module Plan
    # How this node reaches its Puppet Server, as Puppet's own settings say it: for those who talk to the orchestrator
    # on the same host.
    module ServerConnection
      PORT = 8146

      module_function

      # The URL of the orchestrator beside the server.
      def orchestrator
        "https://#{server}:#{PORT}"
      end

      # The URLs beside all Puppet Servers of the site, beginning with `orchestrator`.
      def orchestrators
        listed = (Puppet[:server_list] || []).map(&:first)
        [server, *(srv_records? ? announced : listed)].uniq.map { |host| "https://#{host}:#{PORT}" }
      end

      def srv_records?
        Puppet[:use_srv_records] && (Puppet[:server_list] || []).empty?
      end

      # The first of `server_list`, whichever gave the catalog: orchestrators with separate stores would make two
      # clusters. With SRV records it is the server that gave the catalog or, outside an agent's run, the one that
      # Puppet chooses now.
      def server
        listed = Puppet[:server_list] || []
        return listed.dig(0, 0) unless listed.empty?

        Puppet.lookup(:server) { nil } || (Puppet[:use_srv_records] ? choose : Puppet[:server])
      end

      # What this node shows and what it judges the orchestrator by, for the native engine (native/agent/json.h).
      def tls
        revocation = Puppet[:certificate_revocation]
        { 'certificate' => Puppet[:hostcert], 'private_key' => Puppet[:hostprivkey], 'password' => Puppet[:passfile],
          'ca' => Puppet[:localcacert], 'crl' => (Puppet[:hostcrl] if revocation), 'leaf' => revocation == :leaf,
          'security_level' => security_level }
      end

      # The proxy by which Puppet itself would go to this URL, or nil.
      def proxy(url)
        http = Puppet::HTTP::Proxy.proxy(URI(url))
        host = http.proxy_address.to_s
        return if host.empty?

        { 'host' => host.match?(/\A[^\[].*:/) ? "[#{host}]" : host, 'port' => http.proxy_port.to_i,
          'user' => http.proxy_user, 'password' => http.proxy_pass }
      end

      # The engine has an OpenSSL of its own. The agent's may ask for more or less, by the host's configuration or by
      # Puppet's setting ciphers.
      def security_level
        OpenSSL::SSL::SSLContext.new.tap { |context| context.ciphers = Puppet[:ciphers] }.security_level
      end
      private_class_method :security_level

      # Sorted, because Puppet shuffles them.
      def announced
        Puppet::HTTP::DNS.new.to_enum(:each_srv_record, Puppet[:srv_domain]).map { |host, _port| host }.sort
      rescue Resolv::ResolvError, SystemCallError => e
        Puppet.warning("Cannot look up the SRV records of #{Puppet[:srv_domain]}: #{e.message}")
        []
      end
      private_class_method :announced

      # Within a run this is remembered, and nobody is asked again.
      def choose
        Puppet.lookup(:http_session).route_to(:puppet).url.host
      rescue Puppet::Error => e
        Puppet.debug { "No Puppet Server can be chosen: #{e.message}" }
        Puppet[:server]
      end
      private_class_method :choose
    end
  end
end
