# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/scenario'
require 'lab/outages/kill_sweep'

RSpec.describe Lab::KillSweep do
  def plan(**options)
    described_class.new(moments: 10, **options).plan.map { |moment| moment.to_h.merge(machine: moment.machine.name) }
  end

  it 'draws the same moments from the same seed, and others from another' do
    expect(plan(seed: 1)).to eq(plan(seed: 1))
    expect(plan(seed: 1)).not_to eq(plan(seed: 2))
  end

  it 'has all kinds of work killed by each signal' do
    work = plan.group_by { |moment| moment[:signal] }
               .transform_values { |moments| moments.map { |one| one[:work] }.tally }
    expect(work).to eq('TERM' => { new_disk: 6, formation: 2, bare_disk: 2 },
                       'KILL' => { new_disk: 6, formation: 2, bare_disk: 2 })
  end

  it 'kills by one signal alone when told so, at fractions of a run' do
    moments = plan(signals: ['KILL'])
    expect(moments.map { |moment| moment[:signal] }.uniq).to eq(['KILL'])
    expect(moments.map { |moment| moment[:fraction] }).to all(be_between(0, 1))
  end

  describe 'a moment that misses its run' do
    let(:sweep) { described_class.new(moments: 1, signals: ['KILL'], seed: 1) }
    let(:attempts) { [] }

    def outcome(seconds, code = 0)
      Lab::AgentRun::Outcome.new(name: 'db1', code: code, seconds: seconds, lines: [])
    end

    # Fake runs that end by themselves as `ended`. Returns the complaints of the sweep's only moment.
    def complaints_with(ended)
      allow(Lab::KilledRun).to receive(:new) do |_machine, _server, _signal, at|
        raise 'the sweep does not give up' if (attempts << at).size > 50

        run = instance_double(Lab::KilledRun, missed?: at >= ended.seconds, outcome: ended, at: at, under_way: '',
                                              seconds_to_end: 0.1, applying?: true, report: 'none', complaints: [])
        run.tap { allow(run).to receive(:call).and_return(run) }
      end
      sweep.call.first[:complaints]
    end

    # A fake lab in which all is well, and runs are measured at 100 seconds.
    before do
      machine = instance_double(Lab::Machine, name: 'db1', run: nil)
      server = instance_double(Lab::Server, forget_cluster: nil)
      cluster = instance_double(Lab::Cluster, members: [machine], renew: nil, server: server, state_uuids: ['u'])
      { Lab::Machine => machine, Lab::Cluster => cluster,
        Lab::AgentRun => instance_double(Lab::AgentRun, call: outcome(100.0)),
        Lab::ClusterTable => instance_double(Lab::ClusterTable, complaints: []),
        Lab::Leftovers => instance_double(Lab::Leftovers, complaints: []) }
        .each { |type, fake| allow(type).to receive(:new).and_return(fake) }
      allow(Lab::AgentRun).to receive(:together).and_return([outcome(100.0)])
      allow(Lab::Shell).to receive_messages(say: nil, puts_locked: nil)
    end

    after { FileUtils.rm_rf(sweep.log_dir) }

    it 'is tried again within the time that the run took' do
      expect(complaints_with(outcome(5.0))).to be_empty
      expect(attempts).to match([be > 5, be_between(1, 5)])
    end

    it 'fails after some attempts, and is not timed by runs that fail at once' do
      expect(complaints_with(outcome(0.5, 1))).to match([/missed the run 6 times.*exit code 1 after 0.5 s/])
      expect(attempts).to all(be > 10).and have_attributes(size: 6)
    end
  end
end

RSpec.describe Lab::KilledRun do
  # As the script on the machine says it: was there a run, when was it signalled, when was it gone.
  def killed(signal, said, status: 0, output: '', report: nil)
    machine = instance_double(Lab::Machine, certname: 'db1.lab.test', platform: Lab::Platform::DEFAULT)
    allow(machine).to receive(:try).and_return(Lab::Shell::Result.new(out: said, err: '', status: status))
    server = instance_double(Lab::Server, last_report: report)
    run = instance_double(Lab::AgentRun)
    allow(run).to(receive(:call) { |&line| output.each_line(&line) })
    allow(Lab::AgentRun).to receive(:new).and_return(run)
    described_class.new(machine, server, signal, 0.1).call
  end

  let(:report) { { 'time' => (Time.now + 1).to_s, 'status' => 'failed' } }

  it 'is content with a run that ended soon, and whose report came' do
    run = killed('TERM', "run 10.0 10.4\n", report: report)
    expect([run.seconds_to_end.round(1), run.report, run.complaints(1.0)]).to eq([0.4, 'failed', []])
  end

  it 'complains of one that took longer' do
    run = killed('TERM', "run 10.0 11.5\n", report: report)
    expect(run.complaints(1.0)).to eq(['it took 1.5 s to end'])
  end

  it 'complains where the last report on the server is an older one' do
    run = killed('TERM', "run 10.0 10.1\n", report: report.merge('time' => (Time.now - 60).to_s))
    expect(run.complaints(1.0)).to eq(['no report of it is on the server'])
  end

  it 'asks for no report of a run that only had to send it: Puppet gives up sending when it gets TERM' do
    run = killed('TERM', "run 10.0 10.1\n", output: "Notice: Applied catalog in 6.61 seconds\n")
    expect([run.report, run.complaints(1.0)]).to eq(['interrupted', []])
  end

  it 'asks for no report of what had not begun, nor of what was killed' do
    expect(killed('TERM', "none 10.0 10.1\n").complaints(1.0)).to eq([])
    expect(killed('KILL', "run 10.0 10.1\n").complaints(1.0)).to eq([])
  end

  it 'knows whether the catalog was being applied, and that it came too late' do
    expect(killed('KILL', "run 1 2\n", output: "Info: Applying configuration version '1'\n")).to be_applying
    expect(killed('KILL', "run 1 2\n", output: "Info: Retrieving plugin\n")).not_to be_applying
    expect(killed('TERM', '', status: 3)).to be_missed
  end
end
