# frozen_string_literal: true

module PuppetX
  module Galera
    module Cli
      # The options that several actions have. In an action: `shared_options :yes, :orchestrator`.
      module SharedOptions
        OPTIONS = {
          backup: ['--backup ID', 'The backup to begin with. Default: the newest one that fits.'],
          until: ['--until TIME',
                  "Apply what was committed up to this time. Without a zone it is this host's local time."],
          until_seqno: ['--until-seqno N', 'Apply all up to and including this position, as `statements` prints it.'],
          latest: ['--latest', 'Restore everything that was archived.'],
          skip: ['--skip WHAT',
                 'Leave out a position from `statements`, SCHEMA.TABLE or local-ddl; several with commas.'],
          title: ['--title TITLE', 'The title of the galera::backup, if the members have several.'],
          from: ['--from CLUSTER', 'Use the backups of another cluster, which has the same repository and key.'],
          service: ['--service NAME', "The systemd service of the member's database. Default: mariadb."],
          accept: ['--accept RISKS', 'The names of the risks that you accept, separated by commas.'],
          allow_read_only: ['--allow-read-only',
                            'Stop a member although all others have read_only, so that none takes writes meanwhile.'],
          force: ['--force', 'Stop a member although the others are less fit. It does not override the quorum.'],
          reason: ['--reason TEXT', 'Why you do it, for the history.'],
          yes: ['--yes', 'Do it. Without this option, only show what would happen.'],
          orchestrator: ['--orchestrator URL', 'URL of the orchestrator. Default: the Puppet Server, port 8146.']
        }.freeze

        def shared_options(*names)
          OPTIONS.fetch_values(*names).each { |declaration, text| option(declaration) { summary text } }
        end
      end
    end
  end
end
