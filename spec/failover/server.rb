# frozen_string_literal: true

require 'mysql2'
require_relative 'machine'

module Failover
  # A machine with a database server on an ext4 of its own, which can lose its power.
  class Server < Machine
    SHUTDOWN = 0x8004587d # EXT4_IOC_SHUTDOWN
    WITHOUT_FLUSH = [2].pack('L')

    attr_accessor :environment, :arguments

    def initialize(*)
      super
      @environment = {}
      @arguments = []
      shell("cp --sparse=always /opt/rspec/blank.img #{path('image')} && mkdir #{path('disk')}")
      mount
      shell("install -d -o mysql -g mysql #{data('')}")
    end

    def data(file)
      path("disk/data/#{file}")
    end

    def install
      shell("mariadb-install-db --no-defaults --user=mysql --datadir=#{data('')} --innodb-log-file-size=16M " \
            '--skip-test-db >/dev/null 2>&1')
    end

    def start(cluster_address, *more)
      more = start_position if more.empty?
      launch(environment, *command, "--wsrep-cluster-address=#{cluster_address}", *more)
    end

    # The state UUID and seqno that InnoDB has, while the server is stopped
    def position
      recovery = [*inside, *command, '--wsrep-cluster-address=gcomm://', '--wsrep-recover']
      output = IO.popen(recovery, err: %i[child out], &:read)
      output[/Recovered position: ([-\h]+:-?\d+)/, 1] or raise "#{name} has no position: #{output[/.*ERROR.*/]}"
    end

    def connect(**options)
      Mysql2::Client.new(socket: socket, username: 'root', connect_timeout: 5, **options)
    end

    def sql(*statements, **options)
      client = connect(**options)
      statements.map { |text| client.query(text, as: :array).to_a }.last
    ensure
      client&.close
    end

    # Empty while it does not answer
    def status
      rows = sql("SHOW GLOBAL STATUS LIKE 'wsrep_%'", read_timeout: 5)
      rows.to_h.transform_keys { |key| key.delete_prefix('wsrep_') }
    rescue Mysql2::Error
      {}
    end

    def synced?(size)
      status.values_at('local_state_comment', 'cluster_size', 'ready') == ['Synced', size.to_s, 'ON']
    end

    # In seconds, by the name of the option without "evs."
    def timers
      variables = sql("SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_%'").to_h
      %w[suspect_timeout inactive_timeout keepalive_period join_retrans_period].to_h do |timer|
        shown = variables["wsrep_provider_evs_#{timer}"]
        shown ||= variables['wsrep_provider_options'][/\b#{timer} = PT(.*?)S/, 1]
        [timer, Float(shown).round(3)]
      end
    end

    def set(option, value)
      variable = "wsrep_provider_#{option.tr('.', '_')}"
      return sql("SET GLOBAL #{variable} = #{value}") if sql("SHOW VARIABLES LIKE '#{variable}'").any?

      sql("SET GLOBAL wsrep_provider_options = '#{option}=#{value}'")
    end

    # The disk keeps only what was synced.
    def lose_power
      File.open(path('disk')) { |folder| folder.ioctl(SHUTDOWN, WITHOUT_FLUSH.dup) }
    end

    def remount
      unmount
      mount
    end

    def remove
      super
      unmount
    end

    private

    # With a zero state UUID a full transfer follows. If one was interrupted, InnoDB cannot open what it has left.
    def start_position
      state = data('grastate.dat')
      return [] unless File.exist?(state) && File.read(state).match?(/^uuid: .*[1-9a-f]/)

      ["--wsrep-start-position=#{position}"]
    end

    def socket
      "/tmp/#{name}.sock"
    end

    def mount
      shell("mount -o loop #{path('image')} #{path('disk')}")
    end

    def unmount
      await("the disk of #{name}") { system('umount', path('disk'), err: File::NULL) }
    end

    def command
      %W[mariadbd --no-defaults --user=mysql --datadir=#{data('')} --socket=#{socket} --skip-name-resolve --core-file
         --innodb-log-file-size=16M --max-allowed-packet=1G --binlog-format=ROW --innodb-autoinc-lock-mode=2
         --wsrep-on=ON --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-node-name=#{name}
         --wsrep-node-address=#{address} --wsrep-provider-options=#{['gcache.size=64M', *provider_options].join(';')}] +
        plugin_options + arguments
    end

    # One case sets gmcast.isolate on db3, which the plugin of recent releases does not allow.
    def plugin_options
      name == 'db3' ? %w[--loose-plugin-wsrep-provider=OFF] : []
    end
  end
end
