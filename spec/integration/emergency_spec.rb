# frozen_string_literal: true

require 'puppet/face'
require 'puppet_x/galera/drain/handover'
require 'puppet_x/galera/emergency/advice'
require 'puppet_x/galera/emergency/command'
require 'puppet_x/galera/cli/emergency_text'
require 'puppet_x/plan/compiler/bundler'
require_relative '../support/acts'
require_relative '../support/native_library'

# With the real plan, engine, providers and files. systemd, SQL and the other members' ports are doubles.
RSpec.describe 'puppet galera emergency_start and emergency_join' do
  include_context 'with acts'

  emergency = PuppetX::Galera::Emergency
  uuid = '6f1c2a9e-0000-11ef-8000-000000000001'
  let(:record) { emergency::Record.new(state) }
  let(:state_file) { File.join(Puppet[:statedir], 'galera/member.json') }
  let(:outlook) { { 'primaries' => %w[db1 db2], 'history' => uuid } }
  let(:starts) { [] }

  before do
    require NativeLibrary.path
    allow(PuppetX::Plan::RunId).to receive(:of).and_call_original
    allow(PuppetX::Galera::MemberState).to receive(:new).and_return(state)
    allow(PuppetX::Galera::Server).to receive(:new).and_return(server)
    allow(PuppetX::Galera::Unit).to receive(:new).and_return(unit)
    allow(Etc).to receive(:getpwnam).and_return(Etc.getpwuid)
    allow($stderr).to receive(:write)
    allow(server).to receive(:note_start)
    other_file_says(nil)
    others_answer(:nobody)
    allow(unit).to receive(:start) { run_server }
    state.release
    bundle = PuppetX::Plan::Bundler.bundle(emergency::Plan::NAME, 'galera' => MODULE_ROOT)
    File.write(File.join(state.path, 'emergency-plan.json'), JSON.generate(bundle))
    File.write(File.join(directory, 'grastate.dat'), "uuid: #{uuid}\nseqno: 7\nsafe_to_bootstrap: 0\n")
    store_state
  end

  define_method(:run_server) do
    starts << (state.token ? 'bootstrap' : 'join')
    FileUtils.rm_f(File.join(state.path, 'token/bootstrap'))
    allow(unit).to receive(:look).and_return(look('active', running: true))
    status = PuppetX::Galera::Server::Status.new(**synced.to_h, state_uuid: uuid, seqno: 8)
    allow(server).to receive(:status).and_return(status)
  end

  def others_answer(found)
    allow(PuppetX::Galera::Reach).to receive(:ask) do |addresses|
      addresses.map { |address| PuppetX::Galera::Reach::Answer.new(address, found, 'by the spec') }
    end
  end

  def store_state(plan: 'galera::host')
    members = [1, 2].flat_map { |number| [number - 1, { certname: "db#{number}", address: "192.0.2.#{number}" }] }
    map = { 'version' => 1, 'size' => 2, 'members' => { '__ptype' => 'Hash', '__pvalue' => members } }
    variables = { cluster: 'c1', host: 'db1', the_member_map: map, the_outlook: outlook, service_name: 'mariadb',
                  datadir: directory, config_file: '/etc/mysql/own.cnf', drain_timeout: 0 }
    FileUtils.mkdir_p(File.dirname(state_file))
    File.write(state_file, JSON.generate(
                             process: { certname: Puppet[:certname], resource: 'Galera::Host[m]' }, plan: plan,
                             conversation: { cluster: 'c1', received: 1 },
                             engine: { processes: [{ variables: variables.transform_values { |one| { value: one } } }] }
                           ))
  end

  def galera(action, *arguments, **options)
    Puppet::Face[:galera, :current].public_send(action, *arguments, options)
  end

  # That of db2, made from this member's own.
  define_method(:line_of_db2) do |fields|
    own = emergency::Line.parse_all(galera(:emergency_start, prepare: true)['line'])[0]
    emergency::Line.dump(own.merge('member' => 'db2').merge(fields))
  end

  it 'changes nothing without --prepare, and says how to begin' do
    expect(galera(:emergency_start)).to include('health' => 'blocked', 'refusal' => /db1 is not prepared/)
    expect([state.held?, record.read]).to eq([false, nil])
  end

  it 'shows the risks with noop, and neither starts nor joins a prepared member' do
    running = line_of_db2('serial' => 0, 'seqno' => 20)
    before = record.read
    expect(galera(:emergency_start, yes: true, accept: 'missing:db2', noop: true))
      .to include('done' => false, 'risks' => include('missing:db2'), 'to_do_it' => /without --noop/)
    others_answer(:somebody)
    expect(galera(:emergency_join, running, noop: true)).to include('done' => false, 'refusal' => nil)
    expect([starts, record.read, state.held?]).to eq([[], before, true])
  end

  it 'holds the server before it prints a line, and gives each line a higher serial number' do
    first, second = Array.new(2) { galera(:emergency_start, prepare: true) }
    expect(state).to be_held
    expect(emergency::Text.of(first).lines.last).to match(/\Adb1:7:[\w.]+\z/)
    serials = [first, second].map { |result| emergency::Line.parse_all(result['line'])[0]['serial'] }
    expect(serials.last).to be > serials.first
    expect(record.read).to eq('line' => serials.last)
  end

  it 'S30: starts through the token only with --yes, records the start, and prints a line for the others' do
    line = line_of_db2('seqno' => 6)
    expect(emergency::Text.of(galera(:emergency_start, line))).to match(/^db2 +#{uuid}:6.*No known risk.*--yes/m)
    expect(starts).to be_empty
    result = galera(:emergency_start, line, yes: true)
    expect(starts).to eq(['bootstrap'])
    expect(record.read['start']).to include('seqno' => 7, 'present' => %w[db1 db2], 'id' => /\Aemergency-/)
    expect(server).to have_received(:note_start).with(record.read.dig('start', 'id'))
    expect(emergency::Line.parse_all(result['line'])[0]).to include('serial' => 0, 'start' => record.read['start'])
  end

  it 'S30: starts without a member only if that very risk is accepted' do
    galera(:emergency_start, prepare: true)
    [{}, { accept: 'missing:db3,order' }].each do |options|
      expect(galera(:emergency_start, yes: true, **options))
        .to include('health' => 'blocked', 'to_do_it' => /--yes --accept missing:db2\z/)
    end
    expect(starts).to be_empty
    expect(galera(:emergency_start, yes: true, accept: 'missing:db2')).to include('done' => true)
    expect(record.read['start']).to include('present' => ['db1'], 'absent' => ['db2'])
  end

  { somebody: /192.0.2.2 answers on port 4567.*--prepare' there/,
    unknown: /cannot check.*etc.hosts/ }.each do |found, text|
    it "is refused like a grant, and records no start, if the check of a port finds: #{found}" do
      line = line_of_db2('seqno' => 6)
      others_answer(found)
      expect(galera(:emergency_start, line, yes: true)).to include('health' => 'blocked', 'refusal' => text)
      expect([starts, record.read['start'], state.held?]).to eq([[], nil, true])
    end
  end

  it 'records no start if the server never ran' do
    line = line_of_db2('seqno' => 6)
    allow(unit).to receive(:start) { allow(unit).to receive(:look).and_return(look('failed', running: false)) }
    expect { galera(:emergency_start, line, yes: true) }.to raise_error(Puppet::Error, /bootstrap .* failed/)
    expect(record.read.keys).to match_array(%w[line void_lines])
  end

  it 'ends the drain of a planned stop, and records the order' do
    outlook['orders'] = { 'db1' => { 'id' => '0.1', 'task' => 'stop', 'members' => 1 } }
    store_state
    marker = PuppetX::Galera::Drain::Marker.new(state).tap { |drained| drained.write('start-1') }
    handover = instance_double(PuppetX::Galera::Drain::Handover, wait_until_caught_up: nil,
                                                                 wait_for_load_balancers: nil)
    allow(PuppetX::Galera::Drain::Handover).to receive(:new).and_return(handover)
    galera(:emergency_start, line_of_db2({}), yes: true, accept: 'order')
    expect([marker.exist?, record.read['order']]).to eq([false, '0.1'])
  end

  describe 'a join' do
    let(:start) { { 'id' => 'emergency-1', 'number' => 1, 'seqno' => 6, 'present' => ['db2'], 'absent' => ['db1'] } }
    let(:line) { line_of_db2('serial' => 0, 'seqno' => 20, 'start' => start) }

    it 'replaces newer data only when that is accepted, and then counts the member as present' do
      others_answer(:somebody)
      copies = instance_double(PuppetX::Galera::KeptCopies, check: nil, make: '/copy', paths: [])
      allow(PuppetX::Galera::KeptCopies).to receive(:new).and_return(copies)
      allow(PuppetX::Galera::Components).to receive(:new).and_return(PuppetX::Galera::Components.new("#{directory}/c"))
      expect(galera(:emergency_join, line)).to include('health' => 'blocked', 'to_do_it' => /--accept data:db1/)
      expect(starts).to be_empty
      expect(galera(:emergency_join, line, accept: 'data:db1')).to include('done' => true)
      expect([starts, File.read("#{directory}/galera-needs-transfer")]).to eq([['join'], "diverged\n"])
      expect(copies).to have_received(:make)
      expect(record.read['start']).to include('present' => %w[db1 db2], 'absent' => [])
    end

    it 'is refused if no member answers' do
      expect(galera(:emergency_join, line, accept: 'data:db1')).to include('refusal' => /no running member to join/)
      expect([starts, record.read['start']]).to eq([[], nil])
    end
  end

  describe 'bad input' do
    it 'takes lines that a chat has wrapped or quoted' do
      line = line_of_db2({})
      pieces = line.scan(/.{1,30}/)
      [pieces, ["```\n#{pieces.join("\r\n> ")}\n```"], ["“#{pieces.join("\u200B")}”"]].each do |words|
        expect(PuppetX::Galera::Emergency::Command).to receive(:new)
          .with(anything, [include('seqno' => 7)] * 2, any_args).and_return(double(preview: {}))
        galera(:emergency_start, *words, *words)
      end
    end

    it 'refuses a line that is cut off, changed, or no line at all' do
      line = line_of_db2({})
      [line.chop.chop, line.sub(':7:', ':9:'), line.sub(/.{20}\z/, &:swapcase), 'db2', "\xff:"].each do |bad|
        expect { galera(:emergency_start, bad, yes: true) }.to raise_error(ArgumentError, /is not a complete line/)
      end
      expect { galera(:emergency_start, line_of_db2('seqno' => 'x')) }.to raise_error(Puppet::Error, /Cannot use the/)
    end

    it 'says what to do on an arbitrator, and on a node that is no member' do
      store_state(plan: 'galera::arbitrator')
      expect { galera(:emergency_start) }.to raise_error(Puppet::Error, /An arbitrator has no data/)
      File.unlink(state_file)
      expect { galera(:emergency_start) }.to raise_error(Puppet::Error, /Run this as root on a member/)
    end
  end

  it 'does nothing while an agent run has the lock' do
    File.open("#{state_file}.lock", 'w') do |lock|
      lock.flock(File::LOCK_EX)
      lock.syswrite("4711\n")
      expect { galera(:emergency_start, prepare: true) }.to raise_error(Puppet::Error, /Process 4711 still holds/)
    end
    expect(state).not_to be_held
  end

  it 'lets galera_observe forget only the start and the order that are settled' do
    start = { 'id' => 'emergency-2' }
    record.write('line' => 1, 'start' => start, 'order' => '0.1')
    observed = ->(*ids) { data_after(resource(:galera_observe, settled: ids))['emergency'] }
    expect(observed.call('emergency-1', '0.1')).to eq('line' => 1, 'start' => start)
    expect(observed.call('emergency-2')).to eq('line' => 1)
  end

  it 'is named by an agent run without orchestrator, unless the server is Primary' do
    advice = -> { Puppet::Type.type(:galera_bootstrap).plan_advice_when_unreachable({}) }
    expect(advice.call).to include("'puppet galera emergency_start'")
    run_server
    expect(advice.call).to be_nil
  end
end
