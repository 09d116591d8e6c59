# frozen_string_literal: true

require_relative '../../tools/lib/releases'
require_relative '../support/fake_members'
require_relative '../support/operator_host'

# The tasks as Bolt calls them, without Bolt. tools/test-bolt runs all of them with the real one.
RSpec.describe 'the Bolt tasks' do
  folder = File.expand_path('../../tasks', __dir__)
  db3 = FakeMembers::NAMES.last

  it 'have a parameter for each option of each command' do
    require 'puppet/face'
    face = Puppet::Face[:galera, :current]
    (face.actions - %i[help completion]).each do |action|
      parameters = JSON.parse(File.read(File.join(folder, "#{action}.json"))).fetch('parameters').keys
      options = face.get_action(action).options.map(&:to_s) - %w[offline accept_data_loss watch nagios]
      options.delete('timeout') if action == :status # it belongs to --nagios
      argument = { open_copy: 'directory' }[action]
      expect(parameters - %w[cluster member action release line lines schema table] - [argument])
        .to match_array(options.map { |name| %w[yes dry_run].include?(name) ? 'confirm' : name })
    end
  end

  context 'with an orchestrator' do
    let(:daemon) { ReusableDaemon.new }
    let(:host) { OperatorHost.new(daemon) }
    let!(:members) { FakeMembers.new(daemon) }

    after do
      members.stop
      daemon.stop
      host.remove
    end

    define_method(:task) do |name, **parameters|
      input = { _task: "galera::#{name}", cluster: 'cluster_1', orchestrator: "https://localhost:#{daemon.port}" }
      code, out, err = host.run(File.join(folder, 'run.sh'), stdin_data: JSON.generate(input.merge(parameters)),
                                                             environment: { 'LC_ALL' => 'C' })
      [code, JSON.parse(err + out)] # as with a tty
    end

    def give_target(release)
      File.unlink(host.path('libdir'))
      File.symlink(File.join(Releases.source(release), 'lib'), host.path('libdir'))
    end

    it 'check an upgrade on the target itself' do
      code, out, = host.run(File.join(folder, 'run.sh'), stdin_data: '{"_task":"galera::check_upgrade","release":"x"}')
      expect([code, JSON.parse(out)['_error']]).to match([1, include('msg' => /such as 11\.8, not "x"/)])
    end

    it 'refuse a target with release 0.8.0' do
      give_target('0.8.0')
      expect(task('stop', confirm: true)).to match([1, { '_error' => include('msg' => /too old.*puppet agent -t/) }])
      expect(members.planned).to all(be_nil)
    end

    it 'run on a target with the last release' do
      give_target(Releases.last)
      expect(task('stop')).to match([0, include('done' => false)])
    end

    it 'forget a replica once that is confirmed' do
      daemon.report_replica('db4', state: 'following')
      expect(task('forget_replica', member: 'db4')).to match([0, include('done' => false)])
      expect(task('forget_replica', member: 'db4', confirm: true)).to match([0, include('done' => true)])
      expect(task('forget_replica', member: 'db4')).to match([1, { '_error' => include('msg' => /it has none/) }])
    end

    it 'act only if confirmed and without noop, and fail with a kind' do
      maintenance = { member: db3, action: 'begin', reason: '--noop ü', confirm: true }
      expect(task('maintenance', **maintenance, _noop: true)).to match([0, include('done' => false)])
      expect(members.planned).to all(be_nil)
      expect(task('maintenance', **maintenance)).to match([0, include('done' => true, 'finished' => true)])
      expect(members.overview['problems']).to match([include('text' => end_with(': --noop ü'))])
      expect(task('restart')).to match([1, { '_error' => include('kind' => 'galera/refused', 'msg' => /#{db3}/) }])
    end
  end
end
