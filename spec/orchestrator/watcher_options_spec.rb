# frozen_string_literal: true

require 'open3'
require_relative '../support/daemon'

RSpec.describe 'the options of galera-watch' do
  # With --probe the program ends once it has parsed its options. This process is no server.
  def parse(*options)
    program = File.join(File.dirname(Daemon::PROGRAM), 'galera-watch')
    output, status = Open3.capture2e(program, *options, '--probe', Process.pid.to_s)
    [status.exitstatus, output]
  end

  ['--no-agent-runs --health-port 65535 --health-address ::1 --handover-timeout 0 --available-when-donor ' \
   '--unavailable-when-read-only --reserve-writer',
   '--hand-over', '--await-peer', '--probe 1', '--health-port 1 --health-port=2'].each do |line|
    it "include #{line}" do
      expect(parse(*line.split)).to match([1, start_with('unknown')])
    end
  end

  ['--health-port 0', '--health-port 65536', '--handover-timeout -1', '--unknown'].each do |line|
    it "do not include #{line}" do
      expect(parse(*line.split)).to match([2, include(line.split.first)])
    end
  end
end
