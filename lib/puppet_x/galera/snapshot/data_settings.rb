# frozen_string_literal: true

require_relative '../../plan/agent/deferred_values'
require_relative '../system/command'
require_relative '../mariadb/datadir_library'
require_relative '../mariadb/option'

module PuppetX
  module Galera
    module Snapshot
      # A user's settings that decide how data lies on disk and what a dump means. They must be in force before there is
      # any data, and the plan writes the file that has them when the catalog is done: until then they are only in the
      # catalog, as parameters of `galera::host`.
      module DataSettings
        SECTIONS = /\A(mysqld|server|mariadbd?|galera)(-\d+(\.\d+)?)?\z/.freeze
        NAMES = /\A(innodb|aria|character_set|collation|lower_case|plugin_load|file_key_management|ft_|encrypt_|
                   sql_mode|old_mode|default_time_zone|default_storage_engine|explicit_defaults_for_timestamp|
                   log_bin_trust_function_creators)/x.freeze

        module_function

        # What the catalog says for the server on +datadir+, as arguments of mariadbd.
        def of_catalog(catalog, datadir)
          same = hosts(catalog).select do |host|
            datadir == '/var/lib/mysql' || datadirs_in(host).value?(datadir)
          end
          same.flat_map { |host| arguments(host['override_options'] || {}) }
        end

        # The names and values of all the server's settings in the catalog.
        def all_of_catalog(catalog)
          hosts(catalog).flat_map { |host| of_server(host['override_options'] || {}) }
                        .reject { |pair| pair.last.nil? }
        end

        # The data directories that the catalog sets, as NextDatadir takes them.
        def datadirs(catalog)
          datadirs_in(hosts(catalog).first || {})
        end

        # Is there one, in +arguments+ or in the server's configuration files, that an installation keeps?
        def lasting?(arguments)
          configured = Command.run('my_print_defaults', '--mysqld')
          raise Puppet::Error, "my_print_defaults: #{configured.complaint}" unless configured.ok?

          DatadirLibrary.call(:has_lasting_setting, *arguments, *configured.out.lines(chomp: true))
        end

        # Whether mariadbd says in this log that it refuses the files for such a setting
        def refused?(log)
          DatadirLibrary.call(:refuses_for_lasting_setting, log)
        end

        # The parameters of each galera::host
        def hosts(catalog)
          catalog.resources.select { |resource| resource.type == :plan_process && resource[:plan] == 'galera::host' }
                 .map { |resource| resource[:parameters] }.grep(Hash)
        end
        private_class_method :hosts

        def datadirs_in(host)
          _, path = of_server(host['override_options'] || {}).reverse.find { |name, _| canonical(name) == 'datadir' }
          { named: host['datadir'], overridden: path && text('datadir', path) }
        end
        private_class_method :datadirs_in

        def of_server(sections)
          sections.select { |section, _| section.to_s.match?(SECTIONS) }.values.flat_map(&:to_a)
        end
        private_class_method :of_server

        # A value is still Deferred if its function has failed; nothing may be loaded without the setting.
        def arguments(sections)
          of_server(sections).select { |name, _| canonical(name).match?(NAMES) }.flat_map do |name, value|
            [Plan::DeferredValues.resolve(value)].flatten.compact.map { |one| "--#{name}=#{text(name, one)}" }
          end
        end
        private_class_method :arguments

        # Each Deferred value is Sensitive. The password of a key file must not appear in a command line.
        def text(name, value)
          value = value.unwrap if value.respond_to?(:unwrap) && !canonical(name).end_with?('filekey')
          unquoted(value.to_s)
        end
        private_class_method :text

        # As the file that the plan writes would be read.
        def unquoted(text)
          text[/\A(["'])(.*)\1\z/, 2] || text
        end
        private_class_method :unquoted

        def canonical(argument)
          Option.new(argument).name
        end
        private_class_method :canonical
      end
    end
  end
end
