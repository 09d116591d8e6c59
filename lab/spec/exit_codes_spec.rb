# frozen_string_literal: true

require_relative 'spec_helper'

# What scripts and lab/demo go by. The methods behind the commands return 1 here, as File.chmod does: a command that
# hands over what such a method returned would exit with it.
RSpec.describe Lab::CommandLine, 'exit codes' do
  successes = [
    %w[up], %w[up --members 5 --no-module --platform debian13], %w[run all], %w[run db1 -- --noop], %w[status],
    %w[status --json], %w[verify], %w[cut db1], %w[boot all], %w[unplug db1], %w[plug db1], %w[module some.tar.gz],
    %w[off all], %w[blackout], %w[fresh], %w[roots], %w[roots debian12], %w[down], %w[down --roots]
  ]
  # Each with the method of the cluster that fails.
  failures = {
    %w[up] => :up, %w[run all] => :run, %w[status --json] => :status, %w[cut db1] => :select, %w[boot db1] => :select,
    %w[unplug db9] => :select, %w[plug db9] => :select, %w[exec db9 -- true] => :member,
    %w[module some.tar.gz] => :server, %w[fresh] => :fresh, %w[down] => :down
  }

  before do
    allow(Process).to receive(:uid).and_return(0)
    allow(Lab::Cluster).to receive(:new).and_return(cluster)
    allow(Lab::Release).to receive_messages(find: nil, new: nil)
    allow(Lab::Roots).to receive_messages(provide: { 'debian12' => '/roots/debian12' }, remove_all: 1)
    allow(Lab::Machine).to receive(:cut).and_return(1)
    allow(Lab::Blackout).to receive(:new).and_return(instance_double(Lab::Blackout, call: 1))
    allow(Lab::Network).to receive_messages(unplug: 1, plug: 1)
    allow(Lab::ClusterTable).to receive(:new).and_return(table)
  end

  after { FileUtils.rm_rf(Lab::Settings.state_dir) }

  let(:agent_code) { 2 }
  let(:complaints) { [] }
  let(:cluster) do
    run = Lab::AgentRun::Outcome.new(name: 'db1', code: agent_code, seconds: 1.0, lines: [])
    instance_double(Lab::Cluster, up: 1, choose_platforms: 1, fresh: 1, down: 1, member: machine, select: [machine],
                                  run: [run], status: {}, server: instance_double(Lab::Server, install_module: 1))
  end
  let(:machine) { instance_double(Lab::Machine, name: 'db1', shut_down: 1, boot: 1, wait_until_usable: 1) }
  let(:table) { instance_double(Lab::ClusterTable, lines: [], complaints: complaints, status: {}) }

  def code_of(*argv)
    described_class.main(argv)
  end

  successes.each do |argv|
    it "exits with 0 when all went well: lab/lab #{argv.join(' ')}" do
      code = nil
      expect { code = code_of(*argv) }.to output(/.*/m).to_stdout
      expect(code).to eq(0)
    end
  end

  failures.each do |argv, method|
    it "exits with 1 when it fails: lab/lab #{argv.join(' ')}" do
      allow(cluster).to receive(method).and_raise(Lab::Error, 'broken')
      code = nil
      expect { code = code_of(*argv) }.to output("lab: broken\n").to_stderr
      expect(code).to eq(1)
    end
  end

  it 'exits with 1 when `verify` finds that the cluster is not whole' do
    complaints << 'db1 gives no SQL answer'
    code = nil
    expect { code = code_of('verify') }.to output(/db1 gives no SQL answer/).to_stderr
    expect(code).to eq(1)
  end

  [1, 4, 6, 124, 137].each do |agent|
    context "when an agent run ends with #{agent}" do
      let(:agent_code) { agent }

      it 'exits with 1' do
        code = nil
        expect { code = code_of('run', 'all') }.to output(/exit code +#{agent}/).to_stdout
        expect(code).to eq(1)
      end
    end
  end

  it 'exits with the code of the command that `exec` runs' do
    allow(machine).to receive(:inside).and_return(['sh', '-c', 'exit 7'])
    child = fork { exit!(code_of('exec', 'db1', '--', 'anything')) }
    expect(Process.wait2(child).last.exitstatus).to eq(7)
  end

  it 'has an example for each command' do
    expect(successes.map(&:first).uniq + ['exec']).to match_array(described_class::COMMANDS.keys)
  end
end
