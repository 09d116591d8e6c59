# frozen_string_literal: true

require_relative '../mariadb/option'
require_relative '../member/external_files'
require_relative '../member/peer_probe'

module PuppetX
  module Galera
    module Tuning
      # Changed settings that would separate a running server from its own files, from the other members, or from root.
      # `mariadbd --help` accepts them, so they would fail only after the drain, or not fail at all.
      class Relocation
        GALERA_PORT = PeerProbe::PORT.to_s

        # +changed+: the options that the change sets or removes
        def initialize(help, variables, changed)
          @help = help
          @variables = variables
          @changed = changed
        end

        # Why the change cannot be rolled out, or nil
        def refusal
          moved_files || moved_state || moved_port
        end

        # The same for a root without a password. The help shows each plugin as ON, so the block gives the new options.
        def refusal_without_password
          return unless @changed.include?('unix_socket')

          last = yield.map { |text| Option.new(text) }.reverse.find { |one| one.stem == 'unix_socket' }
          return unless last&.turned_off?

          'without the plugin unix_socket, root could not log in: give root a password, and put it under [client] in ' \
            '/root/.my.cnf'
        end

        def warnings
          return [] unless @changed.include?('port') && @help.value('port') != running('port')

          ["clients must use port #{@help.value('port')} after the restart: set member_port of galera::haproxy, too"]
        end

        private

        def running(name)
          @variables[name]&.value
        end

        def running_options
          @running_options ||= @variables.provider_options
        end

        def folder(value, datadir)
          File.absolute_path(value.to_s, datadir.to_s)
        end

        # A new data directory is filled by a state transfer, with all folders that are relative to it.
        def moves?(from, to)
          present = folder(from, running('datadir'))
          [running('datadir'), @help.value('datadir')].none? { |datadir| same?(present, folder(to, datadir)) }
        end

        def same?(one, other)
          one == other || File.identical?(one, other)
        end

        def moved_files
          name, pattern = Gate::ExternalFiles::BY_OPTION.slice(*@changed).find do |option, files|
            present = folder(running(option), running('datadir'))
            moves?(running(option), @help.value(option)) && Dir.glob(files, base: present).any?
          end
          return unless name

          "#{name} would leave the server's files #{pattern} behind in #{folder(running(name), running('datadir'))}: " \
            'stop one member at a time, move them, and run its agent (docs/settings.md#paths-and-ports)'
        end

        # The module's scripts read grastate.dat in the data directory.
        def moved_state
          wanted = folder(provider_option('base_dir') || @help.value('wsrep_data_home_dir'), @help.value('datadir'))
          known = [@help.value('datadir'), running_options['base_dir']]
          return if known.any? { |one| same?(folder(one, running('datadir')), wanted) }

          'wsrep_data_home_dir or base_dir would move grastate.dat out of the data directory, where a recovery needs ' \
            'it. To move only the gcache, set gcache.name and gcache.dir in wsrep_provider_options'
        end

        def moved_port
          present = running_options
          wanted = port_in(provider_option('gmcast.listen_addr')) || provider_option('base_port') ||
                   port_in(@help.value('wsrep_node_address'))
          return if [nil, GALERA_PORT, port_in(present['gmcast.listen_addr']), present['base_port']].include?(wanted)

          "Galera would listen on port #{wanted}, but the other members and their checks use port #{GALERA_PORT}"
        end

        # The last one counts.
        def provider_option(name)
          pairs = @help.value('wsrep_provider_options').to_s.split(';').map { |one| one.split('=', 2).map(&:strip) }
          pairs.reverse.find { |pair| pair.first == name }&.at(1)
        end

        def port_in(address)
          address.to_s[%r{\A(?:\w+://)?(?:\[.*\]|[^:]*):(\d+)}, 1]
        end
      end
    end
  end
end
