# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The changes that accompany galera_observe' do
  include_context 'with acts'

  let(:statements) { [] }
  let(:emergency) { PuppetX::Galera::Emergency::Record.new(state) }

  before do
    state.incarnation
    emergency.write('order' => '0.1')
    File.write(File.join(directory, 'galera-joining.log'), '')
    allow(PuppetX::Galera::Disk).to receive(:sync)
    allow(unit).to receive(:look).and_return(look('active', running: true))
    allow(server).to receive(:status).and_return(synced)
    allow(server).to receive(:execute) { |sql| fake_answer(sql) }
  end

  # Of a server that has MariaDB's own sync_binlog until that is set
  def fake_answer(sql)
    statements << sql if sql.start_with?('SET GLOBAL')
    sql.include?("'SYNC_BINLOG'") && statements.empty? ? "COMPILE-TIME\n" : ''
  end

  def observer(**more)
    resource(:galera_observe, settled: ['0.1'], **more)
  end

  def changeable
    { statements: statements.dup, held: state.held?, emergency: emergency.read,
      marks: Dir.glob('galera-*', base: directory).sort }
  end

  def events(status, outcome)
    status.events.select { |event| event.status == outcome }.to_h { |event| [event.property, event.message] }
  end

  it 'are not made by observing' do
    found = nil
    expect { found = observer.plan_data }.not_to(change { changeable })
    expect(found).to include('local_state' => 'Synced', 'held' => true, 'data_incarnation' => nil)
  end

  it 'are only announced in a noop run' do
    made = observer(noop: true)
    status = nil
    expect { (status = apply(made)) && made.plan_data }.not_to(change { changeable })
    expect(events(status, 'noop').keys).to eq(%w[running_defaults released ready owned emergency])
  end

  it 'are reported by Puppet, and the plan sees their result' do
    made = observer
    expect(events(apply(made), 'success'))
      .to match('running_defaults' => 'set sync_binlog = 1 in the running database server', 'released' => /may start/,
                'ready' => /ready/, 'owned' => /this installation/, 'emergency' => /0\.1/)
    expect(changeable).to eq(statements: ["SET GLOBAL sync_binlog = 1;\n"], held: false, emergency: nil,
                             marks: %w[galera-incarnation galera-ready])
    expect(made.plan_data).to include('held' => false, 'data_incarnation' => state.incarnation, 'emergency' => nil)
  end

  it 'leave the next run quiet' do
    apply(observer)
    expect(apply(observer).events).to be_empty
  end

  it 'share one observation with the plan, since that may run a crash recovery' do
    allow(PuppetX::Galera::Observation).to receive(:new).and_call_original
    observer.tap { |made| apply(made) }.plan_data
    expect(PuppetX::Galera::Observation).to have_received(:new).once
  end

  it 'fail one by one, and the member still reports' do
    allow(state).to receive(:release).and_raise(Errno::ENOSPC)
    made = observer
    status = apply(made)
    expect(events(status, 'failure')).to match('released' => /No space left/)
    expect(events(status, 'success').keys).to eq(%w[running_defaults ready owned emergency])
    expect(made.plan_data).to include('held' => true)
  end

  it 'fail if the data of a joiner could not be synced' do
    allow(PuppetX::Galera::Disk).to receive(:sync).and_raise(PuppetX::Galera::AdvisedError, 'sync timed out')
    expect(events(apply(observer), 'failure').keys).to eq(%w[ready])
  end

  context 'with an interrupted restore' do
    let(:swap) { instance_double(PuppetX::Galera::Restore::Swap) }

    before do
      state.swapping = { 'datadir' => directory }
      allow(unit).to receive(:look).and_return(look('inactive'))
      allow(PuppetX::Galera::Restore::Swap).to receive(:new).and_return(swap)
      allow(PuppetX::Galera::Observation).to receive(:new).and_call_original
    end

    it 'finish it before the data is observed' do
      allow(swap).to receive(:finish) do
        FileUtils.mkdir("#{directory}/shop")
        FileUtils.touch("#{directory}/shop/orders.ibd")
        state.swapping = nil
      end
      made = observer
      expect(events(apply(made), 'success')).to include('restore' => /interrupted restore/)
      expect(made.plan_data['data_found']).to include('shop')
    end

    it 'keep half of the data from being recovered or reported' do
      allow(swap).to receive(:finish).and_raise(Errno::EIO)
      made = observer
      expect(events(apply(made), 'failure')).to match('restore' => %r{Input/output error})
      expect { made.plan_data }.to raise_error(Puppet::Error, /interrupted restore/)
      expect(PuppetX::Galera::Observation).not_to have_received(:new)
    end
  end
end
