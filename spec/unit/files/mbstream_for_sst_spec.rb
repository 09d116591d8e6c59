# frozen_string_literal: true

require 'open3'
require 'tmpdir'

# With a fake of mbstream. The lab's transfer-on-debian11 has the real one.
RSpec.describe 'files/mbstream-for-sst' do
  def sent(info, auth: 'db2.example.com:5d9b', more: ['xtrabackup_ist'])
    program = File.expand_path('../../../files/mbstream-for-sst', __dir__)
    Dir.mktmpdir('with space') do |folder|
      File.write("#{folder}/mbstream", "#!/bin/sh\ncat $2\n", perm: 0o755)
      File.write("#{folder}/xtrabackup_galera_info", info)
      environment = { 'PATH' => "#{folder}:#{ENV.fetch('PATH')}", 'WSREP_SST_OPT_REMOTE_AUTH' => auth }
      Open3.capture2(environment, program, '-c', 'xtrabackup_galera_info', *more, chdir: folder).first
    end
  end

  it "returns the joiner's secret once in an incremental transfer" do
    expect([sent("U:1 0\n"), sent("U:1 0\nsecret 5d9b\n")]).to all(eq("U:1 0\nsecret 5d9b\n"))
  end

  it 'changes nothing without a secret, or in a full transfer' do
    expect([sent("U:1 0\n", auth: nil), sent("U:1 0\n", more: [])]).to all(eq("U:1 0\n"))
  end
end
