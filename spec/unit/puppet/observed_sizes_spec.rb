# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The sizes that galera_observe reports' do
  include_context 'with acts'

  let(:seen) { { 'installed' => true, 'user_data' => true, 'snapshot' => 'digest' } }
  let(:chosen) { { 'innodb_buffer_pool_size' => '512M' } }

  before do
    state.prepare
    allow(PuppetX::Galera::Observation).to receive(:new).and_return(seen)
    allow(PuppetX::Galera::Tuning::Sizes).to receive(:for).and_return(chosen.merge('gcache.size' => '256M'), {})
  end

  def sizes(**more)
    data_after(resource(:galera_observe, config_file: "#{directory}/galera.cnf", **more))['sizes']
  end

  it 'are chosen once, and not in a noop run' do
    expect([sizes(noop: true), sizes, sizes]).to eq([{}, chosen, chosen])
  end

  [{ 'state_uuid' => 'U' }, { 'snapshot' => nil }, { 'installed' => false }].each do |difference|
    it "are not chosen with #{difference}" do
      seen.merge!(difference)
      expect(sizes).to eq({})
    end
  end

  it 'are not chosen for a member whose data directory was emptied' do
    FileUtils.touch("#{directory}/galera.cnf")
    expect(sizes).to eq({})
  end

  it 'stay when the state directory is lost' do
    File.write("#{directory}/galera.cnf", "[galera]\nloose_innodb_buffer_pool_size = 1024M\n\n" \
                                          "[mysqld]\nloose_innodb_log_file_size = 64M\n")
    allow(server).to receive(:datadir).and_return(directory)
    File.open("#{directory}/galera.cache", 'w') { |cache| cache.truncate((384 << 20) + 1320) }
    expect(sizes).to eq('innodb_buffer_pool_size' => '1024M')
    expect(File.read("#{state.path}/sizes")).to include("gcache.size=384M\n")
  end

  it "are chosen again on a reinstalled machine with a member's data" do
    seen.merge!('state_uuid' => 'U', 'data_incarnation' => 'earlier')
    expect(sizes).to eq(chosen)
  end

  context 'with the appliers of release 0.5.0' do
    line = 'loose_wsrep_slave_threads = 4'

    it 'leave them out' do
      File.write("#{state.path}/sizes", "innodb_buffer_pool_size=512M\nwsrep_slave_threads=4\n")
      expect(sizes).to eq(chosen)
    end

    # The lines of the option file, and the server's value with its origin
    { [[line], '4 CONFIG'] => true, [[line], '4 SQL'] => true, [[], '4 CONFIG'] => true,
      [[line], '1 SQL'] => false, [[line], '3 SQL'] => false, [[], '4 SQL'] => false,
      [[line, '[mysqld]', 'wsrep-slave-thr = 4'], '4 CONFIG'] => false, [[line, '[mysqld]', line], '4 CONFIG'] => false,
      [['[galera]', line], '4 CONFIG'] => false }.each do |(lines, running), reset|
      it "#{reset ? 'reset' : 'keep'} #{running} with #{lines}, also on a donor" do
        File.write("#{directory}/galera.cnf", ['# managed', '[galera]', *lines].join("\n"))
        seen.merge!('cluster_status' => 'Primary', 'local_state' => 'Donor/Desynced')
        options = lines.grep(/=/).map { |one| "--#{one.delete(' ')}" }
        allow(server).to receive_messages(options: options, execute: running)
        sizes(noop: true)
        sizes
        expect(server).to have_received(:execute).with(/SET GLOBAL wsrep_slave_threads = 1;/).exactly(reset ? 1 : 0)
      end
    end
  end

  ours = %w[--wsrep_node_name=db1 --loose_innodb_buffer_pool_size=512M]
  { ['--innodb_buffer_pool_size=512M', *ours] => false, ['--Loose-innodb-buffer-pool-si=1G'] => false,
    ['--innodb_buffer_pool_size_max=4G', *ours] => true, [*ours, '--innodb_buffer_pool_size=1G'] => true,
    [*ours, '--wsrep_node_name=own'] => true }.each do |options, stays|
    it "#{stays ? 'stay' : 'give way'} with #{options.join(' ')}" do
      sizes
      FileUtils.touch("#{directory}/galera.cnf")
      allow(server).to receive(:options).and_return(options)
      expect(sizes).to eq(stays ? chosen : {})
    end
  end

  context "with a user's size, before the option file exists" do
    def fake_print_defaults(file)
      File.readlines(file, chomp: true).grep(/=|\A!/).flat_map do |line|
        line.start_with?('!') ? fake_print_defaults(line.split.last) : "--#{line}"
      end
    end

    before do
      File.write("#{directory}/first", "!includedir #{directory}\n")
      allow(server).to receive(:options).and_return(['--innodb_buffer_pool_size=1G'])
      allow(server.command).to receive_messages(first_files: ["#{directory}/first"], arguments: [], group_id: nil)
      allow(server.command).to receive(:options) { |given| fake_print_defaults(given.first.split('=').last) }
    end

    { 'a.cnf' => false, 'z.cnf' => true }.each do |name, stays|
      it "#{stays ? 'stay' : 'give way'} if it is in #{name}" do
        File.write("#{directory}/#{name}", "[mysqld]\ninnodb_buffer_pool_size=1G\n")
        expect(sizes).to eq(stays ? chosen : {})
      end
    end

    it 'give way if the order of the files is unknown' do
      expect(sizes(config_file: "#{directory}/missing/galera.cnf")).to eq({})
    end
  end
end
