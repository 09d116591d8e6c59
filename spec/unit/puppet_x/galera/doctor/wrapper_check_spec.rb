# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/doctor/wrapper_check'

RSpec.describe PuppetX::Galera::Doctor::WrapperCheck do
  # As in an agent that cron or systemd has started without a locale.
  around do |example|
    usual = Encoding.default_external
    Encoding.default_external = Encoding::US_ASCII
    example.run
  ensure
    Encoding.default_external = usual
  end

  it "finds the wrappers in a folder whose name is not ASCII, whatever the agent's locale" do
    IO.popen({ 'PATH' => '/srv/münchen/wrappers:/bin' }, ['/bin/cat'], 'r+') do |fake_server|
      fake_server.puts
      fake_server.gets # it has its environment now
      expect(described_class.new(fake_server.pid, '/srv/münchen/wrappers').of_server).to be_empty
    end
  end
end
