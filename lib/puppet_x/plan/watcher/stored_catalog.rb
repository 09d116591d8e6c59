# frozen_string_literal: true

require 'fileutils'
require_relative '../../galera/system/durable'
require_relative 'node_addresses'

module PuppetX
  module Plan
    # The catalog of the agent runs that galera-watch starts: one plan process as a regular run last applied it, and the
    # events that this run reached. It lies where the agent expects its cached catalog, given `agent_options`.
    class StoredCatalog
      # What Puppet writes about a run. Those of regular runs say which environment comes next and which changes are
      # corrective, and monitoring reads them: a run of one process must not replace them.
      RECORDS = %w[lastrunfile lastrunreport statefile transactionstorefile classfile resourcefile].freeze
      # Without the terminus `rest` the agent gathers no facts, and never falls back to the site's catalog.
      OPTIONS = %w[--use_cached_catalog --catalog_terminus=json --catalog_cache_terminus=json --usecacheonfailure
                   --no-strict_environment_mode --no-resubmit_facts --prerun_command= --postrun_command=
                   --http_connect_timeout=5s --http_read_timeout=30s --no-manage_internal_file_permissions].freeze

      attr_reader :path

      # +host+: the `plan_process`. +directory+: of this process alone.
      def initialize(host, directory)
        @host = host
        @directory = directory
        @path = File.join(directory, 'catalog', "#{node_name}.json")
      end

      def agent_options
        [*OPTIONS, "--environment=#{@host.catalog.environment}", "--client_datadir=#{@directory}",
         *RECORDS.map { |name| "--#{name}=#{File.join(@directory, name)}" }]
      end

      def exist?
        File.exist?(path)
      end

      # +resolved+: attributes of the process as this run has worked them out.
      def write(resolved, events)
        FileUtils.mkdir_p(File.dirname(path), mode: 0o700)
        text = catalog(resolved, events).render(Puppet[:rich_data] ? 'rich_data_json' : 'json')
        Galera::Durable.write(path, text, mode: 0o600)
      end

      def remove
        Galera::Durable.unlink(path)
      end

      private

      # The agent looks for its cached catalog before it takes a name from a fact.
      def node_name
        Puppet[:node_name_fact].empty? ? Puppet[:node_name_value] : Puppet[:certname]
      end

      def catalog(resolved, events)
        source = @host.catalog
        stored = Puppet::Resource::Catalog.new(node_name, Puppet::Node::Environment.remote(source.environment))
        %w[version code_id catalog_uuid].each { |name| stored.public_send("#{name}=", source.public_send(name)) }
        process = copy(@host, attributes(resolved))
        stored.add_resource(process, *events.map { |event| copy(event, attributes_of_event(event)) })
        contain(stored, process)
        stored
      end

      def attributes(resolved)
        own = @host.to_hash.slice(*@host.class.parameters, :noop, :loglevel).merge(resolved)
        addresses = NodeAddresses.locate(own[:parameters] || {})
        own.merge(watcher_run: own[:watcher_run].to_h.merge('addresses' => addresses))
      end

      def attributes_of_event(event)
        { to: @host.ref, message: event.text, data: event[:data] }.compact
      end

      # Logs and reports name the define, as in a regular run.
      def contain(stored, process)
        container = @host.catalog.container_of(@host)
        return unless container&.ref == @host.reference

        define = Puppet::Resource.new(container.ref)
        stored.add_resource(define)
        stored.add_edge(define, process)
      end

      def copy(resource, parameters)
        Puppet::Resource.new(resource.class, resource.title, parameters: parameters).tap do |made|
          made.merge_tags_from(resource)
          made.file = resource.file
          made.line = resource.line
        end
      end
    end
  end
end
