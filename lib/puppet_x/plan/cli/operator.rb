# frozen_string_literal: true

require 'etc'
require 'json'
require 'net/http'
require 'socket'
require 'timeout'
require 'uri'
require_relative 'active_orchestrator'
require_relative '../shared/server_connection'
require_relative '../shared/table'

module PuppetX
  module Plan
    # Asks an orchestrator what it tells operators, and speaks to its clusters as one (docs/orchestrator.openapi.yaml),
    # with this node's certificate.
    class Operator
      # It cannot be reached, or refuses.
      class Failed < StandardError; end

      class NoAnswer < Failed; end

      # Only Timeout may raise this: that of Ruby 2.7 replaces the message of every error of its class.
      class Overdue < NoAnswer; end

      # No rule lets this certificate use the route.
      class Forbidden < Failed; end

      # It is a standby or overloaded, and has accepted nothing.
      class NotNow < Failed; end

      # There is no cluster of that name.
      class UnknownCluster < StandardError; end

      # The cluster does not take what was said to it: as things are now (code `not_taken`), because its plan refuses it
      # (`refused`), or because it has no such input (`unknown_input`) or takes no such value there (`malformed`).
      class NotTaken < StandardError
        attr_reader :code, :help

        def initialize(message, code, help)
          super(message)
          @code = code
          @help = help
        end
      end

      NOT_TAKEN = %w[not_taken refused unknown_input malformed].freeze
      UNKNOWN_CA = [
        OpenSSL::X509::V_ERR_CERT_SIGNATURE_FAILURE, OpenSSL::X509::V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT,
        OpenSSL::X509::V_ERR_SELF_SIGNED_CERT_IN_CHAIN, OpenSSL::X509::V_ERR_UNABLE_TO_GET_ISSUER_CERT,
        OpenSSL::X509::V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY
      ].freeze
      # galera::orchestrator writes it where the orchestrators are not simply the node's Puppet Server.
      URLS_FILE = '/etc/plan-orchestrator/urls'
      # Only neighbouring releases work together (docs/module-upgrades.md).
      OLDEST_PEER_RELEASE = '0.9.0'
      # With several addresses: how long an answer may take before another orchestrator is tried.
      ANSWER_SECONDS = 10
      SOLE_ANSWER_SECONDS = 30
      BACKUP_SECONDS = 300
      ATTEMPTS = 5
      FAILURES = { 'unknown_cluster' => UnknownCluster, 'standby' => NotNow, 'overloaded' => NotNow }.freeze
      private_constant :NOT_TAKEN, :UNKNOWN_CA, :ANSWER_SECONDS, :SOLE_ANSWER_SECONDS, :BACKUP_SECONDS, :ATTEMPTS,
                       :FAILURES

      # +urls+: separated by commas. +reason+: the timeline keeps its first 500 bytes with each order.
      def self.at(urls, reason: nil)
        new(*(urls ? urls.strip.split(/\s*,\s*/) : default_urls), reason: reason)
      end

      # Those of this host's orchestrator, or else of the Puppet Servers. A host's certname need not lead to it.
      def self.default_urls
        return ServerConnection.orchestrators unless File.readable?(URLS_FILE)

        own = File.read(URLS_FILE).strip.split(',')
        return own if own.size != 1 || listens?(own.first)

        servers = ServerConnection.orchestrators
        listens?(servers.first) ? servers : own
      end

      def self.listens?(url)
        uri = URI(url)
        Socket.tcp(uri.hostname, uri.port, connect_timeout: ActiveOrchestrator::PROBE_SECONDS) { true }
      rescue SocketError, SystemCallError
        false
      end
      private_class_method :listens?

      def initialize(*urls, reason: nil)
        @reason = reason && Table.printable(reason).strip.byteslice(0, 500).scrub('')
        @urls = urls.map { |url| url.chomp('/') }
        return if @urls.any? && @urls.all? { |url| url.start_with?('https://') }

        raise ArgumentError, "the orchestrator's URL must look like https://puppet.example.com:8146, " \
                             "not '#{urls.join(',')}'"
      end

      # Of all clusters, or of one.
      def clusters(title = nil)
        return [cluster(title)] if title

        listing['clusters'].map { |one| cluster(one['title']) }
      end

      # An outline of all 'clusters', and the declarations that were 'refused'
      def listing
        get('/plan/v1/clusters')
      end

      def orchestrators
        get('/plan/v1/orchestrators')
      end

      # Newest first
      def timeline(title)
        get("#{path_of(title)}/timeline")['events']
      end

      # How clusters are now: all of them, or one. +max_age+: for how many seconds the agent run of a member without a
      # watcher counts.
      def overviews(title, max_age)
        age = "max_age_ms=#{max_age * 1000}"
        title ? [get("#{path_of(title)}/overview?#{age}")] : get("/plan/v1/overview?#{age}")['clusters']
      end

      # Reports that this host reaches none of the cluster's watchers.
      def report_blind(title)
        get("#{path_of(title)}/overview?blind=1")
      end

      def report_replica(title, admission, status)
        post("#{path_of(title)}/replicas", { 'admission' => admission, 'status' => status }.compact)
      end

      def forget_replica(title, certname)
        post("#{path_of(title)}/replicas/#{URI.encode_www_form_component(certname)}/forget", {})
      end

      # How a cluster is, as soon as anything differs from revision +since+, or after +wait_ms+; with the revision.
      def news(title, since, wait_ms)
        all = get("/plan/v1/overview?#{since && "since=#{since}&"}wait_ms=#{wait_ms}", wait: wait_ms / 1000.0)
        found = all['clusters'].find { |one| one['cluster'] == title }
        raise UnknownCluster, "there is no cluster '#{title}' here" unless found

        [all['revision'], found]
      end

      # Says something to a cluster, by an input of its plan that is `operator => true`; `value` as JSON has it. With
      # `dry_run` nothing changes. Returns what came, or would come, of it.
      # The input is this module's, also where an heir of the plan has one of that name.
      def order(title, input, value, dry_run: false)
        listing unless @release_checked # an old orchestrator must be refused before it acts
        fields = { 'module' => 'galera', 'person' => person, 'reason' => @reason }.compact
        query = fields.map { |name, text| "#{name}=#{segment(text)}" }.join('&')
        post("#{path_of(title)}/inputs/#{segment(input)}?#{query}", { 'value' => value, 'dry_run' => dry_run })
      end

      # The whole store, as the bytes of a SQLite file.
      def backup
        call(BACKUP_SECONDS, repeatable: true) { |url| request(Net::HTTP::Get.new(URI("#{url}/plan/v1/backup"))) }.body
      end

      private

      # Who has logged in, before sudo or su
      def person
        ([ENV.fetch('SUDO_USER', nil), Etc.getlogin] - [nil, '', 'root']).first
      end

      # With the members as the route of theirs gives them: they say what they published.
      def cluster(title)
        path = path_of(title)
        get(path).merge(get("#{path}/members").slice('members'))
      end

      def path_of(title)
        "/plan/v1/clusters/#{segment(title)}"
      end

      def segment(text)
        URI.encode_www_form_component(text).gsub('+', '%20')
      end

      def get(path, wait: 0)
        parse(call(wait, repeatable: true) { |url| request(Net::HTTP::Get.new(URI(url + path))) })
      end

      def post(path, body)
        parse(call(ANSWER_SECONDS) { |url| request(Net::HTTP::Post.new(URI(url + path)), JSON.generate(body)) })
      end

      # Not Puppet's own `get` and `post`: after a standby's 503 they would sleep and ask it again, a hundred times.
      def request(request, body = nil)
        request['Accept'] = 'application/json'
        request.content_type = 'application/json' if body
        options = { ssl_context: ssl_context }
        Puppet.runtime[:http].connect(request.uri, options: options) { |http| http.request(request, body) }
      rescue Puppet::HTTP::HTTPError, Puppet::SSL::SSLError => e
        raise NoAnswer, e.message + way(request.uri.to_s) + other_ca(e)
      end

      # An input that got no answer may have been taken, so only a `repeatable` request is then sent to another address.
      def call(wait, repeatable: false, attempts: ATTEMPTS, &block)
        limit = (@urls.one? ? SOLE_ANSWER_SECONDS : ANSWER_SECONDS) + wait
        response = Timeout.timeout(limit, Overdue, "#{active_url} did not answer") { block.call(@url) }
        check_release(response)
        response.is_a?(Net::HTTPSuccess) ? response : raise(problem(response))
      rescue NoAnswer, NotNow => e
        @url = @release_checked = nil
        raise unless attempts > 1 && (e.is_a?(NotNow) || (repeatable && !@urls.one?))

        sleep 1 if e.is_a?(NotNow)
        call(wait, repeatable: repeatable, attempts: attempts - 1, &block)
      end

      # A reverse proxy may replace the header.
      def check_release(response)
        release = response['Server'].to_s[%r{\Aplan-orchestrator/(\d+\.\d+\.\d+)}, 1]
        if release && Gem::Version.new(release) < Gem::Version.new(OLDEST_PEER_RELEASE)
          raise Failed, "the orchestrator at #{@url} has release #{release}, and this host needs " \
                        "#{OLDEST_PEER_RELEASE} or later: run 'puppet agent -t' there"
        end
        @release_checked = true
      end

      def active_url
        @url ||= @urls.first if @urls.one?
        @url ||= ActiveOrchestrator.new(@urls) { |url| request(Net::HTTP::Get.new(URI(url))) }.find
      rescue ActiveOrchestrator::NotFound => e
        raise Failed, e.message
      end

      def parse(response)
        JSON.parse(response.body)
      rescue JSON::ParserError => e
        raise Failed, e.message + way(@url)
      end

      def other_ca(error)
        return '' unless error.is_a?(Puppet::SSL::CertVerifyError) && UNKNOWN_CA.include?(error.code)

        "; the orchestrator's certificate is from a CA that this host does not trust. If the Puppet CA was replaced, " \
          "run 'puppet agent -t' on the orchestrator's host and on this one, and follow what they report"
      end

      def way(url)
        proxy = ServerConnection.proxy(url) or return ''
        " (through the proxy #{proxy['host']}:#{proxy['port']}; to connect directly, add the host to no_proxy)"
      end

      def problem(response)
        code, message, help = JSON.parse(response.body).fetch('error').values_at('code', 'message', 'help')
        message, help = [message, help].map { |text| text && Table.printable(text.to_s) }
        return NotTaken.new(message, code, help) if NOT_TAKEN.include?(code)
        return Failed.new("#{@url} is older than this command: run 'puppet agent -t' there") if code == 'not_found'
        return Forbidden.new("#{message}; run this as root on the orchestrator's host") if code == 'forbidden'

        FAILURES.fetch(code, Failed).new(message)
      rescue JSON::ParserError, KeyError, NoMethodError
        Failed.new("#{@url} returned HTTP status #{response.code}")
      end

      def ssl_context
        password = Puppet::X509::CertProvider.new.load_private_key_password
        @ssl_context ||= Puppet::SSL::SSLProvider.new.load_context(password: password)
      end
    end
  end
end
