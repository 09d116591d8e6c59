# frozen_string_literal: true

require_relative '../../support/rolling_node'

RSpec.describe 'the steps of a turn' do
  include_context 'with a node of a rolling group'

  def log(word)
    "printf #{word} >> #{path('restarts')}"
  end

  context 'with commands around the restart' do
    let(:commands) do
      { service: 'web', before_restart: "#{log('B')}; test ! -e #{path('no-drain')}",
        after_restart: "#{log('A')}; test ! -e #{path('no-return')}" }
    end

    before { others << [:galera_rolling_commands, commands] }

    it 'runs each once, between the health checks' do
      rolling[:health_command] = log('h')
      expect(run(2, :check, :restart)).to include('failed' => nil, 'restarted' => false)
      run(2, :check)
      expect([restarts, failures]).to eq(['hB2hA', []])
    end

    it 'keeps the turn without a restart while the first one fails' do
      FileUtils.touch(path('no-drain'))
      expect([run(2, :restart), *failures]).to match([include('failed' => 'before'), /not restarted.*exit status 1/])
      expect(run(2, :check)).to include('failed' => 'before', 'pending' => true)
      File.delete(path('no-drain'))
      expect([run(2, :check, :restart), restarts]).to match([include('failed' => nil), 'BB2A'])
    end

    it 'keeps the turn while the second one fails, and repeats only that' do
      FileUtils.touch(path('no-return'))
      expect([run(2, :restart), *failures]).to match([include('failed' => 'after'), /after_restart has failed/])
      expect(run(2, :check)).to include('failed' => 'after')
      File.delete(path('no-return'))
      expect([run(2, :check), restarts]).to match([include('failed' => nil), 'B2AAA'])
    end

    it 'leaves an unhealthy service drained until its correction' do
      rolling[:health_command] = "! grep -q '2$' #{path('restarts')}"
      run(2, :restart)
      expect(run(2, :check)).to include('restarted' => true)
      expect([run(3, :check, :restart), restarts]).to match([include('failed' => nil), 'B23A'])
    end

    it 'undoes a failed drain after a restart by hand' do
      fake_systemd
      FileUtils.touch(path('no-drain'))
      run(2, :check, :restart)
      start_by_hand
      expect([run(2, :check), restarts]).to match([include('failed' => nil, 'pending' => false), 'BA'])
    end

    it 'kills a command that takes too long, with its children' do
      commands.merge!(before_restart: "sleep 60 & echo $! > #{path('pid')}; wait", timeout: 1)
      run(2, :restart)
      expect([restarts, *failures]).to match(['', /before_restart was killed after 1 s/])
      expect(`ps -o state= -p #{File.read(path('pid'))}`).to match(/\AZ?\s*\z/)
    end

    it 'keeps the output of a Sensitive command out of the report' do
      commands.merge!(before_restart: 'echo s3cret; false', sensitive_parameters: [:before_restart])
      run(2, :restart)
      expect(failures).to match([/before_restart has failed\. /])
    end
  end

  it "restarts for an operator's order, without a change" do
    run(1, :check, :restart, force: true)
    expect([restarts, failures]).to eq(['1', []])
  end

  context 'with an unusual health command' do
    it 'gives it all of health_timeout, also before the restart' do
      # The clock jumps by 40 s after the first pause, when any deadline has been set, and the output wakes the reader.
      rolling.merge!(health_command: "sleep 0.2; #{log('h')}; echo; sleep 0.3; #{log('H')}", health_timeout: 600)
      now = PuppetX::Galera::Command.method(:monotonic)
      allow(PuppetX::Galera::Command).to receive(:monotonic) { now.call + (40 * restarts.count('h')) }
      run(2, :restart)
      expect([restarts, failures]).to eq(['hH2hH', []])
    end

    it 'keeps only the end of its output' do
      rolling[:health_command] = 'yes | head -c 20000000; echo at last; false'
      run(2, :restart)
      expect(failures).to match([/at last/])
    end

    it 'passes when it exits, whatever it leaves running' do
      rolling[:health_command] = "sleep 100 & echo $! >> #{path('pids')}"
      run(2, :restart)
      expect([restarts, failures]).to eq(['2', []])
    ensure
      system('kill', *File.read(path('pids')).split)
    end
  end

  context 'beside another plan' do
    let(:recovery) { Array.new(3) { |number| file("step#{number}", '') } }

    it 'lets that one work while the service is unhealthy' do
      rolling.merge!(health_command: "! test -s #{path('restarts')} || test -e #{path('step2')}", health_timeout: 5)
      apply_plans(2, { 'web' => [:restart], 'database' => recovery })
      expect([restarts, failures]).to eq(['2', []])
    end

    it 'lets that one work while a command runs' do
      wait = "until test -e #{path('step2')}; do sleep 0.01; done"
      others << [:galera_rolling_commands, { service: 'web', before_restart: wait, timeout: 5 }]
      apply_plans(2, { 'web' => [:restart], 'database' => recovery })
      expect([restarts, failures]).to eq(['2', []])
    end

    it 'checks only once in the runs after a failed restart' do
      rolling[:health_command] = "! test -s #{path('restarts')} || { #{log('h')}; false; }"
      run(2, :restart)
      expect { run(2, :check) }.to change { restarts.count('h') }.by(1)
    end
  end

  context 'with a second rolling service that requires the first' do
    let(:application) do
      { title: 'app', provider: :base, status: 'true', restart: log('app'), require: 'Service[web]',
        subscribe: "File[#{path('conf')}]" }
    end

    before do
      others.push([:service, application], [:galera_rolling_service, { title: 'app', health_command: 'true' }])
    end

    def data_of_application
      FakeSession.opened.first.told(:synced).map { |call| call.dig(2, 0, 'data') }
    end

    it 'restarts them in the order of the catalog' do
      apply_plans(2, { 'app' => %i[check follow restart], 'web' => %i[check check check restart] })
      expect(data_of_application.map { |data| data['behind'] }).to eq([['Service[web]'], [], []])
      expect(restarts).to eq('2app')
    end

    it 'holds the second while the first gets no turn' do
      apply_plans(2, { 'app' => %i[check follow], 'web' => %i[check] })
      expect(data_of_application.last).to include('step' => 'follow', 'behind' => ['Service[web]'])
    end

    it 'does not hold the correction of the second' do
      others.last.last.merge!(health_command: "! grep -q app #{path('restarts')}", health_timeout: 1)
      apply_plans(2, { 'app' => %i[restart] })
      apply_plans(3, { 'app' => %i[check] })
      expect(data_of_application.last).to include('restarted' => true, 'behind' => [])
    end

    it 'restarts a subscriber again that has restarted too early' do
      application[:subscribe] = 'Service[web]'
      apply_plans(2, { 'app' => %i[restart] })
      run(2, :restart)
      apply_plans(2, { 'app' => %i[check restart] })
      expect(restarts).to eq('app2app')
    end
  end
end
