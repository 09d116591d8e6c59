# frozen_string_literal: true

require 'socket'

# Answers the D-Bus calls of galera-watch about one unit.
class FakeSystemd
  HANDSHAKE = { /AUTH EXTERNAL\r/ => 'DATA', /NEGOTIATE/ => 'AGREE_UNIX_FD', // => "OK #{'1' * 32}" }.freeze

  def initialize(socket, unit)
    @unit = unit
    @peers = []
    change('inactive', 0)
    server = UNIXServer.new(socket)
    Thread.new { loop { Thread.new(server.accept) { |peer| serve(peer) } } }
  end

  # It sends no signals. A watcher that loses its connection asks again.
  def change(state, pid)
    @state = state
    @pid = pid
    @peers.shift.close until @peers.empty?
  end

  private

  def serve(peer)
    @peers << peer
    until (line = peer.readline).start_with?('BEGIN')
      peer.write(HANDSHAKE.find { |pattern, _| pattern.match?(line) }.last, "\r\n")
    end
    while (header = peer.read(16))
      length, serial, fields = header.unpack('x4VVV')
      peer.write(reply(serial, *answer(peer.read(fields + (-fields % 8) + length))))
    end
  rescue IOError, Errno::EPIPE, Errno::ECONNRESET
    peer.close # one side has hung up
  end

  def answer(call)
    case call
    when /AddMatch|Subscribe/ then ['', '']
    when /Hello/ then ['s', string(':1.1')]
    when /LoadUnit/ then ['o', string(call.include?(@unit) ? '/database' : '/other')]
    else property(call)
    end
  end

  def property(call)
    case call
    when /ActiveState/ then variant('s', string(call.include?('/database') ? @state : 'inactive'))
    when /SubState/ then variant('s', string('running'))
    when /Result/ then variant('s', string('success'))
    when /InvocationID/ then variant('ay', [16, @pid, 0].pack('VQQ'))
    when /MainPID/ then variant('u', [@pid].pack('V'))
    when /Job/ then variant('(uo)', [0].pack('V') + string('/'), 8)
    else variant('t', [1].pack('Q'), 8)
    end
  end

  def reply(serial, type, body)
    fields = ["\5\1u\0", serial, "\10\1g\0", type.size, type].pack('a4Va4CZ*')
    pad(["l\2\1\1", body.bytesize, serial, fields.bytesize, fields].pack('a4V3a*'), 8) + body
  end

  def variant(type, value, alignment = 4)
    ['v', pad([type.size, type].pack('CZ*'), alignment) + value]
  end

  def string(text)
    [text.bytesize, text].pack('VZ*')
  end

  def pad(bytes, alignment)
    bytes + ("\0" * (-bytes.bytesize % alignment))
  end
end
