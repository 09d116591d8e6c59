# frozen_string_literal: true

require 'open3'
require 'tmpdir'

RSpec.describe "the README's commands on a machine that cannot run the lab" do
  # Each of +fakes+ is a program, with its script.
  def complaint(command, fakes)
    Dir.mktmpdir do |folder|
      fakes.each { |name, script| File.write("#{folder}/#{name}", "#!/bin/sh\n#{script}\n", perm: 0o755) }
      output, errors, status = Open3.capture3({ 'PATH' => "#{folder}:#{ENV.fetch('PATH')}" },
                                              File.expand_path("../../#{command}", __dir__))
      expect([output, status.exitstatus]).to eq(['', 1])
      errors
    end
  end

  %w[lab/demo run-tests].each do |command|
    it "#{command} names all that is missing before it begins, and what works without it" do
      expect(complaint(command, id: 'echo 0', losetup: 'false', unshare: 'false', df: 'echo Avail 1'))
        .to include('loop devices', 'namespaces', 'has 1 GB free', 'bundle exec rake spec')
    end

    it "#{command} asks for root" do
      expect(complaint(command, id: 'echo 1000')).to include('run the command with sudo')
    end
  end
end
