# frozen_string_literal: true

require_relative '../../../../support/rolling_node'

# The real policy, with a fake systemctl and a fake dpkg-query. The lab's rolling-table has the real ones.
RSpec.describe PuppetX::Galera::Rolling::Packages do
  include_context 'with a node of a rolling group'

  let(:policy) { path('policy-rc.d') }

  before do
    fake_systemd
    stub_const("#{described_class}::ASKING_PROGRAM", '/bin/sh')
    stub_const("#{described_class}::UNITS", work)
    Puppet[:resourcefile] = path('resources.txt')
    File.write(path('resources.txt'), "service[web]\ngalera_rolling_service[web]\n")
    File.write(path('dpkg-query'), "#!/bin/sh\necho ${WANT:-install}", perm: 0o755)
    File.write(path('systemctl'), <<~SH, perm: 0o755)
      #!/bin/sh
      case $1$4 in
        is-active*) test -e #{path('up')} ;;
        showId) echo "${6%.service}.service" ;;
        *) echo #{unit['InvocationID']} ;;
      esac
    SH
  end

  def allowed?(*words, package: 'httpd', want: nil)
    variables = { 'PATH' => "#{work}:/usr/bin:/bin", 'DPKG_MAINTSCRIPT_PACKAGE' => package, 'WANT' => want }
    system(variables, policy, *words, err: File::NULL)
    { 0 => true, 101 => false }.fetch(Process.last_status.exitstatus)
  end

  context 'without a policy of the site' do
    before { run(1, :check) }

    [%w[httpd.service restart], %w[--quiet httpd upgrade 5], %w[httpd (restart)], %w[httpd stop]].each do |words|
      it "turns a package's '#{words.join(' ')}' into a pending restart" do
        expect([allowed?(*words), run(1, :check)]).to match([false, include('pending' => true)])
        start_by_hand
        expect(run(1, :check)).to include('pending' => false)
      end
    end

    it 'allows a start, a reload, a removal, an operator, and any other service' do
      expect([allowed?('httpd', 'start'), allowed?('httpd', 'reload'), allowed?('httpd', 'stop', want: 'deinstall'),
              allowed?('httpd', 'restart', package: nil), allowed?('cron', 'restart')]).to all(be(true))
      expect(run(1, :check)).to include('pending' => false)
    end

    it 'allows the restart of a stopped service' do
      File.delete(path('up'))
      expect(allowed?('httpd', 'restart')).to be(true)
    end

    it 'allows it when the define has left the catalog' do
      File.write(path('resources.txt'), "service[web]\n")
      expect(allowed?('httpd', 'restart')).to be(true)
    end

    it "removes the policy and needrestart's hook with the last service" do
      Dir.mkdir(path('restart.d'))
      run(1, :check)
      scripts = [policy, path('restart.d/httpd.service')]
      expect { run(1, ensure: :absent) }.to change { scripts.count { |one| File.exist?(one) } }.from(2).to(0)
    end
  end

  it "keeps the site's own policy, and notices an upgrade by the unit's file" do
    File.write(policy, 'exit 101')
    FileUtils.touch(path('httpd.service'))
    unit['ActiveEnterTimestampMonotonic'] = '1'
    expect([run(1, :check), File.read(policy)]).to match([include('pending' => true), 'exit 101'])
    unit['ActiveEnterTimestampMonotonic'] = (PuppetX::Galera::Command.monotonic * 1e6).to_i.to_s
    expect(run(1, :check)).to include('pending' => false)
  end
end
