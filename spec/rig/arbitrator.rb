# frozen_string_literal: true

module Rig
  # Makes a Member run garbd, with the options of the Galera library that its server would have.
  module Arbitrator
    def arbitrator?
      true
    end

    def started?
      log[/.*^Starting \h+$(.*)/m, 1].include?('synced with group')
    end

    private

    # garbd notifies nobody.
    def entered(state)
      super(state == 'activating' ? 'active' : state)
    end

    # As plans/arbitrator.plan, it gives garbd the policy for votes that galera-unit gives a server.
    def unit_file
      address, own = %w[cluster_address provider_options].map do |name|
        options.grep(/\A--wsrep_#{name}=/).last.split('=', 2).last
      end
      policy = File.read("#{release.folder}/plans/arbitrator.plan")[/gcs.vote_policy=\d+/] unless release == ALONE
      all = ["base_dir=#{datadir}", *policy, *own.split(';').grep_v(/\Agcache/)].join(';')
      "ExecStart=garbd --group #{CLUSTER} --name #{name} --address #{address} --options '#{all}'\n"
    end
  end
end
