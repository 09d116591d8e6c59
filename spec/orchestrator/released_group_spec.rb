# frozen_string_literal: true

require 'puppet'
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet_x/galera/member/components'
require 'puppet_x/plan/compiler/bundler'
require_relative '../support/loopback_agent'
require_relative '../support/scripted_node'

# Real agents and the real daemon go on from the files of a release: db1 has restarted in its turn and has not reported
# that, and db2 waits with a pending restart.
RSpec.describe 'a rolling group that a release has stored' do
  folders = { '0.8.0' => 'dad5dd6d', '0.9.0' => 'f1328d78' }.transform_values do |commit|
    File.join(NativeLibrary::ROOT, "native/tests/testdata/released/#{commit}/rolling-group")
  end
  names = %w[db1 db2 db3]

  it "has the records of the members' watchers" do
    components = PuppetX::Galera::Components.new("#{folders['0.8.0']}/nodes/db3/components.json")
    uuid = '5e9b96af-0943-11f2-b2eb-4e199e8fcf58'
    expect(components.of(uuid).map { |one| [one['from'], one['members'].size] }).to eq([[3, 3], [5, 3]])
    expect(components.departures(uuid)).to eq([3])
  end

  describe 'in its next runs' do
    let(:stored) { folders['0.9.0'] }
    let(:bundle) { ScriptedNode.bundle }
    let(:daemon) { Daemon.new(title: 'web', plan: 'none', files: {}) }
    let(:nodes) do
      modules = LoopbackAgent.install_module(daemon.directory)
      names.map { |name| LoopbackAgent.new(daemon, "#{name}.lab.test", modules) }
    end

    before do
      FileUtils.cp("#{stored}/store.sqlite", daemon.directory)
      daemon.file('clusters/web.json', JSON.generate(resource: 'Galera::Rolling_group[web]', title: 'web',
                                                     plan: bundle['plan'], parameters: { at_once: 1 }, bundle: bundle))
      File.write("#{daemon.directory}/orchestrator.yaml", "compilers: #{nodes.map(&:certname)}\n", mode: 'a')
      names.zip(nodes) do |name, node|
        FileUtils.mkdir_p(node.path('vardir/state'))
        FileUtils.cp_r("#{stored}/nodes/#{name}/plan-state", node.path('vardir/state/galera'))
      end
      daemon.start
    end

    after { daemon.stop }

    def read(route)
      JSON.parse(daemon.call('GET', "/plan/v1/clusters/web/#{route}", daemon.own).body)
    end

    def turns
      read('overview')['members'].map { |row| row['turn'] }
    end

    folders.each do |release, folder|
      context "with the files of #{release}" do
        let(:stored) { folder }

        it 'keeps the turn and the pending restart, and gives no turn to a run that has ended' do
          expect(turns).to eq(%w[has waits none])
          expect(nodes[1].run(wait: 10)).to include('keeps its place in the line')
          nodes[0].run
          expect(turns).to eq(%w[none waits none])
          nodes[2].run(setting: 2)
          nodes[1].run
          expect(nodes.map(&:restarts)).to eq([0, 1, 1])
          expect(read('overview')).to include('health' => 'healthy', 'notices' => [])
        end
      end
    end

    it 'goes on without a run that was killed while it waited' do
      waiting = nodes[1].start
      expect(waiting.until { waiting.output.include?('waiting for the turn') }).to be(true), waiting.output
      waiting.kill
      nodes[0].run
      nodes[2].run(setting: 2)
      expect([nodes.map(&:restarts), turns]).to eq([[0, 0, 1], %w[none waits none]])
    end

    it 'restarts a node once for an operator' do
      nodes.take(2).each(&:run)
      order = JSON.generate(value: { task: 'restart', member: 'db1.lab.test' })
      expect(daemon.call('POST', '/plan/v1/clusters/web/inputs/restart_requests', daemon.own, order).code).to eq('200')
      2.times { nodes[0].run }
      expect(nodes[0].restarts).to eq(1)
    end

    context 'while the orchestrator still has the plan of 0.8.0' do
      let(:stored) { folders['0.8.0'] }
      let(:bundle) do
        query = "SELECT bundle FROM declarations WHERE title = 'web'"
        JSON.parse(IO.popen(['sqlite3', "#{daemon.directory}/store.sqlite", query], &:read))
      end

      it 'gives the turns in order' do
        expect(nodes[1].run(wait: 10)).to include('restarts in a later run')
        nodes[0].run
        nodes[1].run
        expect([nodes.map(&:restarts), turns]).to eq([[0, 1, 0], %w[none none none]])
      end
    end
  end
end
