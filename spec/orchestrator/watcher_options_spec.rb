# frozen_string_literal: true

require 'open3'
require_relative '../support/daemon'

RSpec.describe 'the options of galera-watch' do
  # With --gcache-end the program ends once it has parsed its options. An empty gcache gives 1, and no output.
  def parse(*options)
    program = File.join(File.dirname(Daemon::PROGRAM), 'galera-watch')
    output, status = Open3.capture2e(program, *options, '--gcache-end', File::NULL)
    [status.exitstatus, output]
  end

  ['--no-agent-runs --health-port 65535 --health-address ::1 --handover-timeout 0 --available-when-donor ' \
   '--unavailable-when-read-only --reserve-writer',
   '--hand-over', '--await-peer', '--probe 1', '--health-port 1 --health-port=2'].each do |line|
    it "include #{line}" do
      expect(parse(*line.split)).to eq([1, ''])
    end
  end

  ['--health-port 0', '--health-port 65536', '--handover-timeout -1', '--probe none', '--unknown'].each do |line|
    it "do not include #{line}" do
      expect(parse(*line.split)).to match([2, include(line.split.first)])
    end
  end
end
