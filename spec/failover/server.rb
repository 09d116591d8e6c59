# frozen_string_literal: true

require 'mysql2'
require_relative '../rig/arbitrator'
require_relative '../rig/watched_member'
require_relative 'long_wire'

module Failover
  # A member in a network namespace of its own, whose disk can lose its power. It reaches no orchestrator.
  class Server < Rig::WatchedMember
    SHUTDOWN = 0x8004587d # EXT4_IOC_SHUTDOWN
    WITHOUT_FLUSH = [2].pack('L')

    def address
      "10.77.0.#{number}"
    end

    def inside
      ['nsenter', "--net=/run/netns/#{link}", 'prlimit', '--core=unlimited', *super]
    end

    # +delay+: the seconds that its packets take
    def plug_in(delay)
      @wire = delay && LongWire.new(link, 'eth0', seconds: delay)
      shell("ip link add #{link} type veth peer name eth0") unless @wire
      shell("ip netns add #{link} && ip link set eth0 netns #{link} && ip link set #{link} master members up")
      run('sh', '-c', "ip link set lo up && ip link set eth0 up && ip address add #{address}/24 dev eth0")
    end

    # Applies a verdict of nftables to what comes from these members.
    def filter(others, verdict)
      rules = others.map { |other| "add rule t c ip saddr #{other.address} #{verdict}" }
      nft('add table t', 'add chain t c { type filter hook input priority 0; }', *rules)
    end

    def unfilter
      nft('flush ruleset')
    end

    def frozen(*pids)
      Process.kill(:STOP, pid, *pids)
      yield
    ensure
      Process.kill(:CONT, pid, *pids)
    end

    # The state UUID and seqno that InnoDB has, while the server is stopped
    def position
      run('mariadbd', '--user=mysql', '--wsrep-recover')[/Recovered position: ([-\h]+:-?\d+)/, 1]
    end

    def connect(**options)
      Mysql2::Client.new(socket: socket, username: 'root', connect_timeout: 5, **options)
    end

    # Returns the rows of the last statement. It starts no process, since the trials measure fractions of a second.
    def query(*statements, **options)
      client = connect(**options)
      statements.map { |text| client.query(text, as: :array).to_a }.last
    ensure
      client&.close
    end

    def status
      query("SHOW GLOBAL STATUS LIKE 'wsrep_%'", read_timeout: 5).to_h.transform_keys { _1.delete_prefix('wsrep_') }
    rescue Mysql2::Error
      {}
    end

    def serves_among?(size)
      started? && status.values_at('cluster_size', 'ready') == [size.to_s, 'ON']
    end

    # In seconds, by the name of the option without "evs."
    def timers
      variables = query("SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_%'").to_h
      %w[suspect_timeout inactive_timeout keepalive_period join_retrans_period].to_h do |timer|
        shown = variables["wsrep_provider_evs_#{timer}"]
        shown ||= variables['wsrep_provider_options'][/\b#{timer} = PT(.*?)S/, 1]
        [timer, Float(shown).round(3)]
      end
    end

    def set(option, value)
      variable = "wsrep_provider_#{option.tr('.', '_')}"
      return query("SET GLOBAL #{variable} = #{value}") if query("SHOW VARIABLES LIKE '#{variable}'").any?

      query("SET GLOBAL wsrep_provider_options = '#{option}=#{value}'")
    end

    # The disk keeps only what was synced.
    def lose_power
      File.open(path('disk')) { |folder| folder.ioctl(SHUTDOWN, WITHOUT_FLUSH.dup) }
    end

    def remount
      Rig::Waiting.await("the disk of #{name}") { system('umount', path('disk'), err: File::NULL) }
      shell("mount #{path('disk.img')} #{path('disk')}")
    end

    def remove
      super
      @wire ? @wire.remove : shell("ip link delete #{link}")
      shell("ip netns delete #{link}")
    end

    private

    def link
      "db#{number}"
    end

    def shares_network?
      false
    end

    def await_report(_server); end

    def nft(*commands)
      system('nsenter', "--net=/run/netns/#{link}", 'nft', commands.join('; '), exception: true)
    end

    def shell(command)
      system(command, exception: true)
    end
  end

  class Arbitrator < Server
    include Rig::Arbitrator

    def serves_among?(_size)
      alive?
    end
  end
end
