# frozen_string_literal: true

require_relative '../../../../support/rolling_node'

RSpec.describe 'a change that waits for its turn' do
  include_context 'with a node of a rolling group'

  def refreshed(command, relation)
    attributes = { title: 'prepare', command: "#{command} && printf x >> #{path('runs.log')}", provider: :shell }
    [:exec, attributes.merge(refreshonly: true, subscribe: "File[#{path('conf')}]", relation => 'Service[web]')]
  end

  def successes
    File.size(path('runs.log'))
  end

  %i[before notify].each do |relation|
    context "when a check with '#{relation}' refuses it" do
      before do
        service.delete(:subscribe) if relation == :notify
        others << refreshed("{ ! grep -q bad #{path('conf')} || test -e #{path('repaired')}; }", relation)
        run('bad', :check)
      end

      it 'is held in later runs, until a correction passes the check' do
        expect([run('bad', :check), *failures])
          .to match([include('pending' => true, 'refused' => ['Exec[prepare]']), /not restarted while Exec\[prepare\]/])
        expect([run(3, :check), failures, successes]).to match([include('pending' => true, 'refused' => []), [], 1])
      end

      it 'goes on after a repair outside of the catalog' do
        FileUtils.touch(path('repaired'))
        expect([run('bad', :check), failures]).to match([include('pending' => true, 'refused' => []), []])
      end

      it 'goes on when the check has left the catalog' do
        others.pop
        expect(run('bad', :check)).to include('pending' => true, 'refused' => [])
      end
    end
  end

  it 'is held by a check that has refused it in a run without the plan' do
    others << refreshed("! grep -q bad #{path('conf')}", :before)
    run(2, :check)
    run('bad')
    expect(run('bad', :check)).to include('refused' => ['Exec[prepare]'])
  end

  context 'when a failure has made Puppet skip a check and a copy' do
    before do
      service[:restart] = "cat #{path('live')} >> #{path('restarts')}"
      copy = refreshed("cp #{path('conf')} #{path('live')}", :notify).last.merge(title: 'copy')
      check = refreshed("! grep -q bad #{path('conf')}", :before).last.merge(before: 'Exec[copy]')
      others.push([:exec, copy], [:exec, check.merge(require: 'Exec[/bin/false]')])
      FileUtils.touch(path('broken'))
    end

    def run_after_failure(release, *steps)
      run(release, :check)
      File.delete(path('broken'))
      run(release, *steps)
    end

    it 'is held if the check then refuses it' do
      expect(run_after_failure('bad', :check)['refused']).to contain_exactly('Exec[prepare]', 'Exec[copy]')
      expect(File).not_to exist(path('live'))
    end

    it 'arrives otherwise' do
      run_after_failure(2, :check, :restart)
      expect([restarts, failures, successes]).to eq(['2', [], 2])
    end
  end

  it 'is not held by an exec that has nothing to do with the service' do
    others << refreshed('false', :before).tap { |_, attributes| attributes.delete(:before) }
    expect(run(2, :check)).to include('pending' => true, 'refused' => [])
  end

  context 'when an exec has copied it to a file of the service' do
    before do
      service[:restart] = "cat #{path('live')} >> #{path('restarts')}"
      others << refreshed("cp #{path('conf')} #{path('live')}", :notify)
    end

    it 'is copied again in the turn if the service has overwritten it' do
      run(2, :check)
      File.write(path('live'), '1')
      run(2, :check, :restart)
      expect([restarts, failures]).to eq(['2', []])
    end

    it 'is copied only once otherwise, whatever happens to a log' do
      run(2, :check)
      File.write(path('runs.log'), 'y')
      run(2, :check, :restart)
      expect([restarts, successes]).to eq(['2', 1])
    end

    it 'is copied again by a script that names no file' do
      File.write(path('install'), "cp #{path('conf')} #{path('conf.live')}", perm: 0o755)
      others[-1] = refreshed(path('install'), :notify)
      run(2, :check)
      File.write(path('conf.live'), '1')
      expect { run(2, :restart) }.to change { File.read(path('conf.live')) }.to('2')
    end

    it 'outlives a start with the overwritten file' do
      fake_systemd
      run(2, :check)
      File.write(path('live'), '1')
      start_by_hand
      expect(run(2, :check)).to include('pending' => true)
    end
  end

  it 'never repeats an exec that has written a database' do
    others << refreshed("printf '\\0' >> #{path('app.db')}", :notify)
    run(2, :check)
    File.write(path('app.db'), "\0\0\0")
    run(2, :restart)
    expect(successes).to eq(1)
  end

  context 'with systemd' do
    before do
      fake_systemd
      run(1, :check)
    end

    it 'has a changed unit loaded, so that a crash takes it' do
      unit['NeedDaemonReload'] = 'yes'
      expect { run(2, :check) }.to change { unit['NeedDaemonReload'] }.to(nil)
    end

    it 'outlives a start from the old unit' do
      unit['NeedDaemonReload'] = 'yes'
      FileUtils.touch(path('broken'))
      run(2, :check)
      start_by_hand
      unit.delete('NeedDaemonReload')
      expect(run(2, :check)).to include('pending' => true)
    end

    it 'is checked after a start by hand, and its correction gets a turn' do
      rolling[:health_command] = "grep -q 3 #{path('restarts')}"
      run(2, :check)
      start_by_hand
      expect([run(2, :check), *failures]).to match([include('restarted' => true), /keeps its turn/])
      expect([run(3, :check, :restart), failures]).to match([include('restarted' => false), []])
    end

    it 'lets a correction through that comes with the first run after that start' do
      run(2, :check)
      start_by_hand
      File.delete(path('healthy'))
      expect(run(3, :check)).to include('restarted' => true, 'unhealthy' => false, 'pending' => true)
    end

    it 'is no reason to skip the check before a restart, if a start had no change' do
      start_by_hand
      File.delete(path('healthy'))
      expect([run(1, :check), failures]).to match([include('unhealthy' => true, 'restarted' => false), []])
    end
  end

  it 'is checked when Puppet starts a crashed service with it' do
    run(1, :check)
    File.delete(path('up'), path('healthy'))
    expect([run(2, :check), *failures]).to match([include('restarted' => true), /keeps its turn/])
  end
end
