# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/private_server'

RSpec.describe PuppetX::Galera::Snapshot::PrivateServer do
  let(:directory) { Dir.mktmpdir }
  let(:activity) { instance_double(PuppetX::Galera::Activity, stalled?: false) }

  before do
    stub_const('PuppetX::Galera::RunDirectory::PARENT', "#{directory}/run")
    allow(PuppetX::Galera::Account).to receive(:command_as).and_return([RbConfig.ruby, '--disable-gems'])
    allow(PuppetX::Galera::ServerProgram).to receive(:path).and_return("#{directory}/fake")
    allow(PuppetX::Galera::Activity).to receive(:new).and_return(activity)
  end

  after { FileUtils.remove_entry(directory) }

  def run_fake(on_term, &block)
    File.write("#{directory}/fake", <<~RUBY)
      require 'socket'
      trap('TERM') { #{on_term} }
      UNIXServer.new(ARGV[1].delete_prefix('--socket='))
      sleep
    RUBY
    described_class.run(directory, user: Etc.getpwuid.name, stop_timeout: 0, &block)
  end

  it 'waits for a shutdown that advances, whatever its limit' do
    expect(run_fake('sleep 0.1; exit') { :result }).to eq(:result)
  end

  it 'ends one that has stalled' do
    expect { run_fake('') { allow(activity).to receive(:stalled?).and_return(true) } }
      .to raise_error(/the shutdown .* made no progress/)
  end

  it 'needs no choom, which Enterprise Linux 8 lacks' do
    allow(PuppetX::Galera::Command).to receive(:environment).and_return('PATH' => directory)
    expect(run_fake('exit') { |_, pid| File.read("/proc/#{pid}/oom_score_adj") }).to eq("1000\n")
  end

  it 'is the first to be killed for lack of memory, and says so' do
    expect do
      run_fake('exit') do |_, pid|
        expect(File.read("/proc/#{pid}/oom_score_adj")).to eq("1000\n")
        Process.kill('KILL', pid)
      end
    end.to raise_error(/was killed.*restore_memory/)
  end
end
