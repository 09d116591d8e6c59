# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative 'deferred_values'
require_relative 'kept'
require_relative '../shared/native'
require_relative '../watcher/node_addresses'
require_relative 'orchestrators'
require_relative '../shared/rich_data'
require_relative 'run_id'
require_relative 'takeover'
require_relative 'traversal'
require_relative '../watcher/watch_card'
require_relative '../watcher/watcher_briefing'

module PuppetX
  module Plan
    # One plan process during one Puppet run: its session with the native engine, and what the run must know of it.
    # Hangs on its `plan_process` resource. A run that cannot begin (no library, a refused parameter) is still a Run:
    # it has a +failure+, posts nothing and never raises, so that the rest of the catalog is applied.
    class Run
      PARTIAL_RUN = 'partial_run'

      # What is wrong, when no session could be opened.
      attr_reader :failure, :host, :session, :takeover

      # What the plan keeps in place (Kept).
      attr_reader :kept

      def self.state_file(reference)
        safe = reference.gsub(/[^A-Za-z0-9_.-]/) { |character| format('%%%02X', character.ord) }
        File.join(Puppet[:statedir], 'galera', "#{safe}.json")
      end

      # +session_class+: what opens sessions; the native one unless a test says otherwise.
      def initialize(host, session_class: nil)
        @host = host
        @session_class = session_class
        @parent = Process.ppid
        @takeover = Takeover.new(identities: host[:takes_over] || [], acts_by: host[:acts_by] || [],
                                 parameters: host[:parameters] || {}, marker: state_file.sub(/\.json\z/, '.taken'))
      end

      # The traversal that applies the catalog, once it has begun.
      def traversal
        @watch.traversal
      end

      # Opens the session and starts it. In a noop run it is only to be asked: it neither connects nor writes.
      def start
        @watch = Traversal::Watch.new(host.catalog)
        open_session
        leave_alone
        return self unless open?

        tidy_up unless noop?
        session.leaving if leaving? && !noop?
        session.start
        self
      rescue StandardError => e
        give_up(e)
        self
      end

      # For a run that leaves the host out.
      def hold
        leave_alone
      rescue StandardError => e
        host.err("Cannot record which resources the plan #{host[:plan]} has taken over: #{e.message}")
      end

      def open?
        !@session.nil?
      end

      def noop?
        host.noop?
      end

      # The daemon that forked this run is gone.
      def orphaned?
        Puppet.run_mode.agent? && !Puppet[:onetime] && Process.ppid != @parent
      end

      def leaving?
        host[:ensure] == :absent
      end

      def reference
        host.reference
      end

      def orchestrators
        @orchestrators ||= Orchestrators.new(host, card, state_file)
      end

      # The first address.
      def orchestrator
        orchestrators.urls.first
      end

      def state_file
        self.class.state_file(host.identity.reference)
      end

      def wants_event?(message)
        open? && session.wants_event?(message)
      end

      # Nothing is sent in a noop run, nor when there is no session.
      def post(message, data, resource)
        return unless open? && !noop?

        session.event(message, RichData.dump(data), resource)
        tell_news
      end

      # What the plan said since the last time, under the names of its processes; and for `--debug` what the engine did:
      # ids, numbers and names, no values.
      def tell_news
        return unless open?

        JSON.parse(session.said).each do |line|
          Puppet::Util::Log.create(level: line['level'].to_sym, source: line['process'], message: line['message'])
        end
        JSON.parse(session.trace).each { |line| Puppet.debug("#{host.ref}: #{line}") } if traced?
      end

      def status
        open? ? JSON.parse(session.status) : {}
      end

      # Ends the run of the process: state is on disk, the connection closed. Harmless when called again.
      def close
        session&.close
        tell_news
      ensure
        @session = nil
      end

      # The process was released: the catalog's word counts again.
      def forget
        @takeover.forget
        orchestrators.forget_store
        card.remove
      end

      # Something that the host requires has failed. The plan runs all the same if the host asks for that, or if it has
      # taken over a service: nobody else would start that.
      def recovering?
        (@takeover.begun? || host[:despite_failures] == true) && !leaving? && !traversal.failed_dependency(host).nil?
      end

      # Lets the plan leave to a regular run what can wait.
      def announce_partial_run
        cause = ('watcher' if host.watcher_run?) || ('failure' if recovering?) or return
        host.notice('continues despite failed dependencies, so that its services stay managed') if cause == 'failure'
        return unless wants_event?(PARTIAL_RUN)

        post(PARTIAL_RUN, { 'run' => RunId.of(host.catalog), 'cause' => cause }, host.ref)
      end

      # For the watcher of this node, if it has one.
      def briefing
        @briefing ||= WatcherBriefing.new(self)
      end

      def card
        WatchCard.new(host, name: File.basename(state_file), cluster: -> { status['cluster'] },
                            connection: -> { connection })
      end

      # What a stored catalog could not work out again.
      def resolved_attributes
        orchestrators.stored_attributes.merge(parameters: parameters)
      end

      private

      def tidy_up
        host.identity.remove_duplicates
        orchestrators.forget_store unless orchestrators.failover? || host.watcher_run?
      end

      # Whatever goes wrong: what the plan has taken over must not be stopped by the catalog, nor purged what it keeps.
      def leave_alone
        wanted = desired
        take_over(wanted)
        keep(wanted)
      end

      def desired
        open? ? status['desired'] || [] : Kept.desired_in(state_file)
      rescue StandardError => e
        give_up(e)
        Kept.desired_in(state_file)
      end

      def take_over(desired)
        @takeover.begin(desired, persist: !noop?) unless leaving?
      ensure
        @takeover.attach(host.catalog, self)
      end

      def keep(desired)
        @kept = Kept.new(desired, @takeover)
        own = { files: [state_file, @takeover.marker], data: [File.dirname(state_file)],
                folders: [WatchCard::DIRECTORY] }
        @kept.protect(host, own) unless leaving?
      end

      def open_session
        host[:parameters] = DeferredValues.resolve(host[:parameters]) if host[:parameters]
        Native.load unless @session_class
        FileUtils.mkdir_p(File.dirname(state_file), mode: 0o750) unless noop?
        @session = (@session_class || ::PlanEngine::Session).open(RichData.dump(configuration))
        at_exit { close_at_exit }
      rescue StandardError => e
        give_up(e)
      end

      # Once, and clearly; the host itself fails at the end of the run.
      def give_up(error)
        help = error.respond_to?(:help) ? error.help.to_s : ''
        @failure = help.empty? ? error.message : "#{error.message}; #{help}"
        host.err("The plan #{host[:plan]} cannot run on this node: #{@failure}")
        Puppet.debug { "#{error.class}\n#{Array(error.backtrace).join("\n")}" }
        close
      end

      # A run that was cut short (a failed check, a signal) has nobody else to end its session.
      def close_at_exit
        close
      rescue StandardError => e
        Puppet.debug { "#{host.ref}: the session did not close: #{e.message}" }
      end

      def configuration
        identity = host.identity
        name = identity.reference
        { 'process' => { 'certname' => Puppet[:certname], 'resource' => name,
                         'title' => name[/\[(.*)\]\z/m, 1] || name, 'plan' => host[:plan] },
          'bundle' => host[:bundle], 'parameters' => parameters, 'cluster' => host[:cluster],
          'admission' => identity.admission,
          'facts' => facts, 'trusted' => trusted, 'server_facts' => host[:server_facts] || {},
          'state_file' => state_file, 'noop' => noop?, 'trace' => traced? }.merge(connection)
      end

      def connection
        @connection ||= orchestrators.connection
      end

      def parameters
        @parameters ||= begin
          given = host.identity.parameters
          host.watcher_run? ? NodeAddresses.follow(given, host[:watcher_run]['addresses']) : given
        end
      end

      def traced?
        Puppet::Util::Log.level == :debug
      end

      # Facts are resolved only for a plan that names them: to ask for all costs more than the rest of the start.
      def facts
        named?('facts') ? Puppet.runtime[:facter].to_hash : {}
      end

      # What the compiler vouches for; and the node's own certificate, for a plan that names this.
      def trusted
        given = host[:trusted] || {}
        return given unless named?('trusted') && File.exist?(Puppet[:hostcert])

        given.merge('certificate' => File.read(Puppet[:hostcert]))
      end

      # Is this variable in the text of the plan, or of what it needs?
      def named?(variable)
        Array(host[:bundle]['files']).any? { |file| file['text'].match?(/\$\{?(::)?#{variable}\b/) }
      end
    end
  end
end
