# frozen_string_literal: true

require_relative '../../support/rolling_node'

RSpec.describe 'galera_rolling_service and galera_rolling_step' do
  include_context 'with a node of a rolling group'

  it 'keeps a refresh until a later run restarts the service, once' do
    expect(run(2, :check)).to include('resource' => 'Service[web]', 'pending' => true, 'running' => true)
    expect(restarts).to eq('')
    expect(run(2, :check, :restart)).to include('step' => 'restart', 'pending' => false, 'restarted' => false)
    run(2, :check, :restart)
    expect([restarts, failures]).to eq(['2', []])
    expect(@report.resource_statuses.values.select(&:changed)).to be_empty
  end

  it 'finds the service by its name, too' do
    rolling[:title] = 'httpd'
    expect(run(2, :check)).to include('resource' => 'Service[web]', 'pending' => true)
  end

  it 'lets Puppet start a service that is down, without a turn' do
    run(1, :check)
    File.delete(path('up'))
    expect(run(2, :check)).to include('running' => true, 'pending' => false)
  end

  it 'restarts at once in the run that installs the service, whose package has started it' do
    service[:status] = "grep -q 2 #{path('conf')}"
    expect(run(2, :check)).to include('pending' => false)
    expect(restarts).to eq('2')
  end

  it 'still restarts at once if the first run could not apply the service' do
    service[:status] = "grep -q '[23]' #{path('conf')}"
    FileUtils.touch(path('broken'))
    run(2, :check)
    File.delete(path('broken'))
    [3, 23].each { |release| run(release, :check) }
    expect(restarts).to eq('3')
  end

  it 'keeps a change whose refresh Puppet drops because it skips the service' do
    FileUtils.touch(path('broken'))
    expect(run(1, :check)).to include('pending' => false)
    expect(run(2, :check)).to include('pending' => true)
  end

  it 'keeps a pending change when the service gets another title' do
    run(2)
    rolling[:title] = 'httpd'
    expect(run(2, :check)).to include('pending' => true)
  end

  it 'ignores a refresh of a service that is stopped on purpose' do
    run(1, :check)
    File.delete(path('up'))
    service[:ensure] = :stopped
    expect(run(2, :check)).to include('pending' => false)
  end

  it 'calls a service unhealthy until a later check passes' do
    File.delete(path('healthy'))
    run(2, :restart)
    expect([run(2, :check), *failures]).to match([include('unhealthy' => true), /was not restarted/])
    FileUtils.touch(path('healthy'))
    expect(run(2, :check)).to include('unhealthy' => false, 'pending' => true)
  end

  it 'does not restart a service that fails its health check' do
    File.delete(path('healthy'))
    expect(run(2, :restart)).to include('pending' => true, 'restarted' => false, 'unhealthy' => true)
    expect([restarts, *failures]).to match(['', /was not restarted.*healthy: No such file/])
  end

  context 'with a release that is not healthy' do
    before do
      rolling[:health_command] = "! grep -q '2$' #{path('restarts')} || test -e #{path('late')}"
      @first = run(2, :restart)
    end

    it 'fails, and later checks again without another restart' do
      expect([@first, *failures]).to match([include('restarted' => true, 'pending' => false), /keeps its turn/])
      expect([run(2, :check), *failures]).to match([include('restarted' => true), /keeps its turn/])
      FileUtils.touch(path('late'))
      expect([run(2, :check), failures, restarts]).to match([include('restarted' => false), [], '2'])
    end

    it 'restarts for the correction without the check before' do
      expect([run(3, :check, :restart), failures, restarts]).to match([include('restarted' => false), [], '23'])
    end
  end

  it 'keeps the change pending if the restart command fails' do
    service[:restart] = 'false'
    expect(run(2, :restart)).to include('pending' => true, 'restarted' => true)
  end

  it 'does not call a service healthy that ends soon after its restart' do
    stub_const('PuppetX::Galera::Rolling::Health::STABLE_SECONDS', 0.02)
    rolling.delete(:health_command)
    # After the restart, the status passes exactly once.
    service[:restart] = "mv #{path('up')} #{path('dying')}"
    service[:status] = "test -e #{path('up')} || rm #{path('dying')}"
    expect(run(2, :restart)).to include('restarted' => true, 'running' => false)
  end

  it 'counts a start by other means as the restart' do
    fake_systemd
    expect(run(2, :check)).to include('pending' => true)
    start_by_hand
    expect([run(2, :check, :restart), restarts]).to match([include('pending' => false), ''])
  end

  it 'ignores a step that a killed run has left' do
    expect([run(2, :restart, run: 'earlier'), restarts]).to eq([nil, ''])
  end

  it 'keeps the output of a Sensitive health command out of the report' do
    rolling[:health_command] = 'echo s3cret; false'
    rolling[:sensitive_parameters] = [:health_command]
    run(2, :restart)
    expect(failures).to match([/health_command has failed\. /])
  end

  it 'restarts after a damaged record, so that no change is lost' do
    run(1, :check)
    File.write(record_file, "\0\0")
    expect(run(1, :check)).to include('pending' => true)
  end

  it 'gives the service back with a warning about a pending change' do
    run(2)
    expect_any_instance_of(Puppet::Type.type(:galera_rolling_service)).to receive(:warning).with(/restart it yourself/)
    run(2, ensure: :absent)
    run(3, ensure: :absent)
    expect(restarts).to eq('3')
  end

  it 'continues with a record of 0.8.0' do
    fake_systemd
    FileUtils.mkdir_p(File.dirname(record_file))
    File.write(record_file, %({"installing":false,"format":1,"pending":true,"invocation":"#{'a' * 32}"}))
    expect([run(1, :check, :restart), restarts, failures]).to match([include('pending' => false), '1', []])
  end

  it 'applies nothing if the catalog has no such service' do
    expect { run(2, title: 'wbe') }.to raise_error(Puppet::Error, /pre-run checks failed/)
    expect(File.read(path('conf'))).to eq('1')
  end
end
