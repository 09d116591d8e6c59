# frozen_string_literal: true

require_relative '../system/data_file'

module PuppetX
  module Galera
    module Doctor
      # Checks that MariaDB's transfer scripts pass through the wrappers in files/. Another release could avoid them
      # without any error. Results are pairs of a problem and its fix.
      class WrapperCheck
        # By method and wrapper, what the script must contain
        CALLS = {
          'mariabackup' => {
            'mariadb-backup' => [/commandex 'mariadb-backup'/,
                                 *%w[backup prepare move-back].map { |step| /--#{step}\b.*--target-dir=.*--datadir=/ }],
            'find' => [/^\s*find .*-regex "\$cpat".* -exec rm -rfv? \{\} .*\+/]
          },
          'rsync' => { 'rsync' => [/^\s*rsync --daemon /] }
        }.freeze

        # +folder+: of the wrappers; nil if the unit does not start the server by the module's script.
        def initialize(pid, folder)
          environment = File.read("/proc/#{pid}/environ", encoding: Encoding::UTF_8).scrub
          @path = environment[/(?:\A|\0)PATH=([^\0]*)/, 1].to_s.split(':')
          @folder = folder
        end

        def of_server
          return [] if @folder && @path.first == @folder

          [["its server was started without the module's wrappers for transfers",
            "restart the member with 'puppet galera restart'"]]
        end

        def of_script(method)
          name = "wsrep_sst_#{method}"
          folder = @path.find { |one| File.file?(File.join(one, name)) }
          return [["#{name} is not installed", "install MariaDB's package for Galera"]] unless folder

          text = DataFile.text(folder, name).gsub("\\\n", ' ')
          avoided = CALLS.fetch(method).reject { |_, calls| calls.all? { |call| call.match?(text) } }.keys
          return [] if avoided.empty?

          [["the installed #{name} does not pass through the module's wrapper of #{avoided.join(' and ')}",
            'install releases of MariaDB and of the module that fit (docs/replication.md#what-a-transfer-reads)']]
        end
      end
    end
  end
end
