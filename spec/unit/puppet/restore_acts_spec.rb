# frozen_string_literal: true

require_relative '../../support/acts'

RSpec.describe 'The types of jobs and restores' do
  include_context 'with acts'

  let(:record) { PuppetX::Galera::Background::JobRecord.new('restore', state) }
  let(:datadir) { File.join(File.realpath(directory), 'mysql') }
  let(:staging) { "#{datadir}.restore" }
  let(:old_files) { %w[galera-ready grastate.dat ibdata1 mysql/old shop/orders.ibd] }
  let(:new_files) { %w[ibdata1 mysql/new] }
  let(:job_unit) { instance_double(PuppetX::Galera::Unit, name: 'galera-job-restore.service', look: look('inactive')) }
  let(:started) { [] }

  before do
    %i[galera_job galera_swap].each { |name| Puppet::Type.type(name).provider(:mariadb) }
    allow(PuppetX::Galera::Unit).to receive(:new).with('galera-job-restore').and_return(job_unit)
    allow(server).to receive(:datadir).and_return(datadir)
    allow(job_unit).to receive(:launch) do |*command|
      started << command
      PuppetX::Galera::Command::Result.new(status: 0)
    end
    fill(datadir, [*old_files, 'server.pem'], 'old')
  end

  def fill(folder, names, text)
    names.map { |name| File.join(folder, name) }.each do |path|
      FileUtils.mkdir_p(File.dirname(path))
      File.write(path, text)
    end
  end

  def contents(folder)
    names = Dir.glob('**/*', base: folder).grep_v(/\.\h{16}\z/) # the temporary files of a killed process
    names.select! { |name| File.file?(File.join(folder, name)) }
    names.to_h { |name| [name, File.read(File.join(folder, name)).strip] }
  end

  def act(type, parameters = {})
    made = Puppet::Type.type(type).new({ name: 'restore', id: 'j1' }.merge(parameters))
    allow(made.provider).to receive_messages(state: state, server: server, unit: unit)
    apply(made)
  end

  def prepare
    fill(staging, new_files, 'new')
    record.update('id' => 'j1', 'state' => 'done', 'result' => { 'datadir' => datadir, 'sha256' => 'abc' })
  end

  def expect_swapped
    restored = new_files.to_h { |name| [name, 'new'] }
    expect(contents(datadir)).to eq(restored.merge('server.pem' => 'old', 'galera-snapshot' => 'abc'))
    expect(contents(record.read['kept'])).to eq(old_files.to_h { |name| [name, 'old'] })
    expect([record.read['state'], state.swapping, state.snapshot['sha256']]).to eq(['swapped', nil, 'abc'])
  end

  describe 'galera_job' do
    it 'leaves a running job alone, and gives up on one that dies three times' do
      expect(act(:galera_job).changed).to be true
      allow(job_unit).to receive(:look).and_return(look('active', running: true))
      expect(act(:galera_job).changed).to be false

      allow(job_unit).to receive(:look).and_return(look('inactive'))
      expect(record.summary).to eq('id' => 'j1', 'state' => 'interrupted')
      4.times { act(:galera_job) }
      expect(started.size).to eq(3)
      expect(record.read).to include('state' => 'failed', 'error' => /interrupted 3 times/)
    end

    it "passes the plan's context to the job" do
      act(:galera_job, context: { 'peers' => ['db2'], 'needs_copy' => false })
      expect(record.read['request']).to include('context' => { 'peers' => ['db2'], 'needs_copy' => false })
    end

    it 'removes what a cancelled restore has prepared, and nothing of another job' do
      prepare
      expect(act(:galera_job, ensure: 'cancelled', id: 'j0').changed).to be false
      expect(act(:galera_job, ensure: 'cancelled').changed).to be true
      expect([File.exist?(staging), record.read['state']]).to eq([false, 'cancelled'])
    end
  end

  describe 'galera_swap' do
    before { prepare }

    it 'replaces the data once, and keeps the old data and the site\'s own files' do
      expect(act(:galera_swap).changed).to be true
      expect(act(:galera_swap).changed).to be false
      expect_swapped
      expect(PuppetX::Galera::Restore::Workspace.new(datadir).old_data).to eq([record.read['kept']])
    end

    it 'changes nothing while the server may start' do
      state.release
      expect(act(:galera_swap).failed).to be true
      expect(contents(datadir).values).to all(eq('old'))
    end

    it 'keeps the old data if the new is gone' do
      FileUtils.rm_r(staging)
      expect(act(:galera_swap).failed).to be true
      expect(contents(datadir).size).to eq(old_files.size + 1)
      expect(record.read).to include('state' => 'failed', 'error' => /is gone/)
    end

    def fail_renames(error)
      allow(File).to receive(:rename).and_wrap_original do |rename, source, target|
        raise error if yield(source)

        rename.call(source, target)
      end
    end

    it 'moves the files of a folder that an overlay does not rename' do
      fail_renames(Errno::EXDEV) { |source| File.directory?(source) }
      act(:galera_swap)
      expect_swapped
    end

    it 'puts the old data back if a schema is on a volume of its own' do
      fail_renames(Errno::EXDEV) { |source| source.start_with?("#{datadir}/shop") }
      before = contents(datadir)
      expect(act(:galera_swap).failed).to be true
      expect([contents(datadir), state.swapping, Dir.glob("#{datadir}.*")]).to eq([before, nil, []])
      expect(record.read).to include('state' => 'failed', 'error' => /cannot move the old data/)
    end

    # After the journal: five old entries, the journal, two new entries, and three files of the member's state
    (2..12).each do |number|
      it "is finished later if it is killed at rename #{number}" do
        count = 0
        fail_renames(Interrupt) { (count += 1) == number }
        expect { PuppetX::Galera::Restore::Swap.new(state).call }.to raise_error(Interrupt)
        PuppetX::Galera::Restore::Swap.new(state).finish
        expect_swapped
      end
    end
  end
end
