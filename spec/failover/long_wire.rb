# frozen_string_literal: true

require_relative '../rig/waiting'

module Failover
  # Two network devices whose frames reach each other after a delay. Not every kernel has netem.
  class LongWire
    include Rig::Waiting

    ATTACH = 0x400454ca # TUNSETIFF
    PLAIN_TAP = 0x1002 # IFF_TAP and IFF_NO_PI

    def initialize(*names, seconds:)
      ends = names.map do |name|
        File.open('/dev/net/tun', 'r+b').tap { |device| device.ioctl(ATTACH, [name, PLAIN_TAP].pack('a16Sx22')) }
      end
      @pid = fork { together([ends, ends.reverse]) { |from, to| carry(from, to, seconds) } }
      ends.each(&:close)
    end

    def remove
      Process.kill(:KILL, @pid)
      Process.wait(@pid)
    end

    private

    def carry(from, to, seconds)
      frames = Queue.new
      Thread.new { loop { frames << [from.readpartial(65_536), now + seconds] } }
      loop do
        frame, due = frames.pop
        sleep [due - now, 0].max
        to.syswrite(frame)
      rescue Errno::EIO
        next # the other end is not up yet
      end
    end
  end
end
