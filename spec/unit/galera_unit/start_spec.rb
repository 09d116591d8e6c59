# frozen_string_literal: true

require 'spec_helper'
require 'fileutils'
require 'open3'
require 'tmpdir'
require 'puppet'
require 'puppet_x/galera/mariadb/server'
require 'puppet_x/galera/mariadb/system_tables'
require 'puppet_x/galera/member/data_marks'
require 'puppet_x/galera/member/member_state'
require_relative '../../support/system_table_files'
require_relative '../../support/fake_mariadbd'
require_relative '../../support/unit_programs'

# The real program, with a directory of its own and stand-ins for what it calls.
RSpec.describe 'galera-unit start' do
  around do |example|
    Dir.mktmpdir do |directory|
      @directory = directory
      FileUtils.mkdir_p([token_dir, path('run'), path('bin')])
      @environment = FakeMariadbd.install(directory, "--datadir=#{directory}")
      grastate('e3c2ec68-e68e-11f1-bda3-a7f5841afcbc')
      program('recovery', 'echo WSREP: Recovered position: U:7')
      File.write(path('run/boot_id'), "boot-1\n")
      example.run
    end
  end

  def path(name)
    File.join(@directory, name)
  end

  def token_dir
    path('token')
  end

  def program(name, body)
    File.write(path("bin/#{name}"), "#!/bin/sh\n#{body}\n")
    File.chmod(0o755, path("bin/#{name}"))
  end

  def grastate(uuid)
    File.write(path('grastate.dat'), "# GALERA saved state\nversion: 2.1\nuuid:    #{uuid}\nseqno:   -1\n")
  end

  # As mariadbd --verbose --help tells it.
  def in_force(wsrep_on, provider)
    File.write(path('help'), "wsrep-on     #{wsrep_on}\nwsrep-provider     #{provider}\n")
  end

  def token(*lines)
    File.write(File.join(token_dir, 'bootstrap'), "#{lines.join("\n")}\n")
  end

  def start(*arguments, env: {})
    files = { 'GALERA_NEW_CLUSTER_FILES' => "#{path('run/new-cluster')} #{path('run/mysqld/new-cluster')}" }
    Open3.capture3(@environment.merge(files, env), UnitPrograms.path('start-mariadbd'), *arguments)
  end

  it 'starts mariadbd plainly when there is no token' do
    out, _, status = start('--a', '--b')
    expect([out, status.success?]).to eq(["mariadbd --a --b --wsrep_start_position=U:7\n", true])
  end

  it 'S34: tells the watcher its position, and whether this member was ready with that data' do
    File.write(path('bin/mariadbd'), 'echo "$GALERA_START_POSITION"', mode: 'a')
    File.write(path('incarnation'), "mine\n")
    told = [[], [nil], %w[mine], %w[theirs]].map do |origin|
      FileUtils.touch(path('galera-ready')) unless origin.empty?
      File.write(path('galera-incarnation'), "#{origin.first}\n") if origin.first
      start.first.lines.last.chomp
    end
    expect(told).to eq(['U 7 other', 'U 7 own', 'U 7 own', 'U 7 other'])
  end

  it 'starts nothing and leaves its token if the member was held during the recovery' do
    program('recovery', 'rm "$GALERA_STATE_DIR/released"; echo WSREP: Recovered position: U:7')
    token('boot-1', 'grant-1')
    out, err, status = start
    expect([out, status.success?, Dir.children(token_dir)]).to eq(['', false, ['bootstrap']])
    expect(err).to include('has stopped this member')
  end

  describe 'the sizes of a new member' do
    def start_with(files)
      usual = { 'sizes' => "innodb_buffer_pool_size=3584M\ngcache.size=512M", 'proc/meminfo' => 'MemTotal: 8300000 kB',
                'proc/self/cgroup' => "4:memory:/a\n0::/a/b", 'defaults' => '--loose_innodb_buffer_pool_size=3584M' }
      usual.merge(files).each do |name, text|
        FileUtils.mkdir_p(File.dirname(path(name)))
        File.write(path(name), "#{text}\n", mode: 'a')
      end
      start(env: { 'GALERA_ROOT' => @directory })
    end

    { { 'sys/fs/cgroup/a/b/memory.max' => 'max' } => nil,
      { 'proc/meminfo' => 'MemTotal: 4000000 kB' } => '1408',
      { 'sys/fs/cgroup/a/memory.high' => 2 << 30 } => '512',
      { 'sys/fs/cgroup/memory.max' => 1 << 29 } => '128',
      { 'sys/fs/cgroup/memory/a/memory.limit_in_bytes' => 2 << 30 } => '512',
      { 'sys/fs/cgroup/memory.max' => 1 << 29,
        'defaults' => '--loose_innodb_buffer_pool_size=3584M --innodb-buffer-pool-size=3584M' } => nil }
      .each do |files, pool|
      it "#{pool ? 'shrink' : 'stay'} with #{files}" do
        out, err, status = start_with(files)
        expect([out[/pool-size=(\d+)M/, 1], err[/pool has (\d+) MB/, 1], status.success?]).to eq([pool, pool, true])
      end
    end

    { 'a = $(b)' => 'gcache.size=512M;gcs.vote_policy=1;a = $(b)',
      '(No default value)' => 'gcache.size=512M;gcs.vote_policy=1',
      'gcache.size = 1M' => 'gcs.vote_policy=1;gcache.size = 1M',
      'gcache.dir=/small;gcs.vote_policy=0' => nil }.each do |own, passed|
      it "give the provider the options #{passed.inspect} beside #{own}" do
        out, = start_with('help' => "wsrep-provider-options  #{own}")
        expect(out).to eq("mariadbd --wsrep_start_position=U:7#{" --wsrep-provider-options=#{passed}" if passed}\n")
      end
    end
  end

  %w[master.info multi-master.info].each do |file|
    it "starts without the replication channels in #{file}" do
      File.write(path('help'), "master-info-file   master.info\n", mode: 'a')
      FileUtils.touch(path(file))
      expect { File.write(path(file), "a\n") }
        .to change { start(env: { 'GALERA_GUARDS_REPLICA' => 'yes' }).first.include?('skip-slave-start=ON') }.to(true)
    end
  end

  it "refuses local writes beside the site's own wsrep_mode" do
    FileUtils.touch(path('refuses-local-writes'))
    File.write(path('help'), "wsrep-mode   REPLICATE_ARIA\n", mode: 'a')
    expect(start.first.split.last).to eq('--loose-wsrep-mode=REPLICATE_ARIA,DISALLOW_LOCAL_GTID')
  end

  it "preloads the library of durable_gcache beside the site's own, and tells it where the gcache is" do
    File.write(path('bin/mariadbd'), %(echo "$LD_PRELOAD $GALERA_DURABLE_GCACHE"\n), mode: 'a')
    library = File.join(File.dirname(UnitPrograms::BUILT), 'galera-durable-gcache.so')
    durable = { 'GALERA_GCACHE_LIBRARY' => library }
    own = { 'LD_PRELOAD' => 'libm.so.6' }
    told = [start(env: own), start(env: durable),
            start('--wsrep-provider-options=gcache.dir=/fast', env: durable.merge(own))]
    expect(told.map { |out, _| out.lines.last.split })
      .to eq([['libm.so.6'], [library, path('galera.cache')], ["libm.so.6:#{library}", '/fast/galera.cache']])
    expect(told.map { |_, errors| errors }.join).not_to include('ld.so')
  end

  it "has rsync ask for a password only if all peers use TLS with the module's keys" do
    File.write(path('bin/mariadbd'), %(echo "keys=$GALERA_PEERS_HAVE_KEYS path=$PATH"\n), mode: 'a')
    tls = "socket.ssl_ca=#{path('tls/ca.pem')}"
    found = [tls, "#{tls};socket.dynamic=yes", 'a=b'].map do |options|
      File.write(path('help'), "wsrep-on TRUE\nwsrep-provider /a.so\nwsrep-provider-options #{options}\n")
      start.first[%r{keys=(\w*) path=[^:]*/unit-programs[^:]*/sst:}, 1]
    end
    expect(found).to eq(['yes', '', ''])
  end

  # Members whose timers differ lose their quorum more often.
  it "leaves Galera's timers alone, after a clean stop and after a crash" do
    File.write(path('help'), "wsrep-provider-options   socket.ssl=yes\n", mode: 'a')
    clean = start.first
    File.write(path('gvwstate.dat'), "member: x 0\n")
    expect([clean, start.first])
      .to all(eq("mariadbd --wsrep_start_position=U:7 --wsrep-provider-options=gcs.vote_policy=1;socket.ssl=yes\n"))
  end

  describe 'with members of another release' do
    def help(more)
      File.write(path('help'), more, mode: 'a')
    end

    before { help("/usr/sbin/mariadbd  Ver 10.11.19-MariaDB-0+deb12u1 for debian-linux-gnu on x86_64 (Debian 12)\n") }

    it 'starts on data of an older release and of a later patch release, and not on that of a newer release' do
      results = [100_523, 101_120, 110_809].map do |version|
        SystemTableFiles.write(@directory, rewritten: version, kept: 100_523)
        start
      end
      expect(results.map { |result| result.last.exitstatus }).to eq([0, 0, 1])
      expect(PuppetX::Galera::SystemTables.new(@directory).newest_release.to_s).to eq('11.8')
      expect(results.last.first(2)).to match(['', /MariaDB 10\.11 cannot use .*, which 11\.8 has used.*move .* aside/])
    end

    it 'starts without a suitable donor only while an incremental transfer may do' do
      help("wsrep-sst-donor     no-donor-for-MariaDB-10.11\n")
      expect(start.last).to be_success
      FileUtils.touch(path('sst_in_progress'))
      expect(start.first(2)).to match(['', /needs a full state transfer, .* install the others' release here/])
      FileUtils.rm([path('sst_in_progress'), path('grastate.dat')])
      expect(start.last.exitstatus).to eq(1)
    end

    it 'takes a full transfer from a suitable donor' do
      help("wsrep-sst-donor     db3,no-donor-for-MariaDB-10.11\n")
      FileUtils.rm(path('grastate.dat'))
      expect(start.last).to be_success
    end
  end

  describe 'the openssl of state transfers' do
    def openssl_of_server(script)
      program('wsrep_sst_rsync', script)
      File.write(path('bin/mariadbd'), "printenv OPENSSL_BINARY\n", mode: 'a')
      start.first.lines(chomp: true)[1]
    end

    it "lets an old script read the name in a certificate of Puppet's" do
      Open3.capture2e('openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes',
                      '-subj', '/CN=db1.example.com', '-keyout', path('key.pem'), '-out', path('cert.pem'))
      subject, = Open3.capture2(openssl_of_server('true'), 'x509', '-noout', '-subject', '-in', path('cert.pem'))
      expect(subject.lines.grep(/CN =/).map { |line| line.split('=')[1].strip }).to eq(['db1.example.com'])
    end

    it 'is left to a newer script' do
      expect(openssl_of_server('openssl_getCN')).to be_nil
    end
  end

  it 'starts nothing where it cannot read to which history the data belongs' do
    FileUtils.rm(path('grastate.dat'))
    Dir.mkdir(path('grastate.dat'))
    out, err, status = start
    expect([out, err, status.exitstatus]).to match(['', /cannot read .*grastate\.dat: .* mariadbd is not started/, 1])
  end

  it 'says why where mariadbd does not accept its configuration' do
    File.write(path('help'), "[ERROR] Error while setting value 'x' to 'binlog_format'\n")
    out, err, status = start
    expect([out, status.exitstatus]).to eq(['', 1])
    expect(err).to match(/setting value 'x' to 'binlog_format'\n.*does not accept its configuration/)
  end

  it 'lets a server run by itself that never was in a cluster' do
    in_force('FALSE', 'none')
    File.unlink(path('grastate.dat'))
    expect(start.first).to start_with('mariadbd ')
    File.write(path('galera-incarnation'), 'x')
    expect(start.first).to eq('')
  end

  [['FALSE', '/usr/lib/galera/libgalera_smm.so'], %w[TRUE none]].each do |wsrep_on, provider|
    it "starts no server outside of its cluster: wsrep_on '#{wsrep_on}', wsrep_provider '#{provider}'" do
      in_force(wsrep_on, provider)
      token('boot-1', 'G')
      out, err, status = start
      expect([out, status.exitstatus]).to eq(['', 1])
      expect(err).to include("outside its cluster (wsrep_on is '#{wsrep_on}', wsrep_provider '#{provider}')")
      expect(File.exist?(File.join(token_dir, 'bootstrap'))).to be(true)
    end
  end

  it 'asks for the library, not for the plugin of the same name that MariaDB 11 has' do
    help = File.readlines(path('help'))
    [0, 2].each do |line|
      File.write(path('help'), help.dup.insert(line, "wsrep-provider     ON\n").join)
      expect(start.first).to start_with('mariadbd ')
    end
  end

  it 'ends a recovery that spins after it has found the position' do
    program('recovery', 'echo WSREP: Recovered position: U:7; while :; do :; done')
    expect(start.first(2)).to match(["mariadbd --wsrep_start_position=U:7\n", /did not end, and was killed/])
  end

  it 'shows the log of a recovery that fails, and does not believe its position' do
    program('recovery', 'echo WSREP: Recovered position: U:7; echo [ERROR] InnoDB: bad page; exit 1')
    expect(start.first(2)).to match(['', /bad page/])
  end

  it 'does not recover a position that it is given' do
    expect(start('--wsrep_start_position=U:9').first).to eq("mariadbd --wsrep_start_position=U:9\n")
  end

  describe 'after a look that recovered the position' do
    before do
      File.write(path('ib_logfile0'), 'x')
      PuppetX::Galera::MemberState.new(@directory, path('run')).leave_position('U:8,0-1-3', @directory)
    end

    it 'does not recover it again' do
      expect(start.first).to eq("mariadbd --wsrep_start_position=U:8,0-1-3\n")
    end

    it 'does when a server has written to its log since' do
      times = File.stat(path('ib_logfile0'))
      File.write(path('ib_logfile0'), 'y')
      File.utime(times.atime, times.mtime, path('ib_logfile0'))
      expect(start.first).to eq("mariadbd --wsrep_start_position=U:7\n")
    end

    it 'does when the log is in another place' do
      File.write(path('help'), "innodb-log-group-home-dir     /srv/redo\n", mode: 'a')
      expect(start.first).to eq("mariadbd --wsrep_start_position=U:7\n")
    end
  end

  it 'needs no position of data that is to be replaced, and keeps nothing that only it got' do
    program('recovery', 'exit 1')
    [-> { grastate('00000000-0000-0000-0000-000000000000') }, -> { File.unlink(path('grastate.dat')) }].each do |lose|
      lose.call
      File.write(path('galera.cache'), 'x')
      expect(start.first).to eq("mariadbd --wsrep_start_position=00000000-0000-0000-0000-000000000000:-1\n")
      expect(File.exist?(path('galera.cache'))).to be false
    end
  end

  describe 'with the zero UUID in grastate.dat' do
    let(:uuid) { 'e3c2ec68-e68e-11f1-bda3-a7f5841afcbc' }
    let(:zero) { '00000000-0000-0000-0000-000000000000' }
    let(:full_transfer) { "mariadbd --wsrep_start_position=#{zero}:-1\n" }

    before do
      grastate(zero)
      File.write(path('gvwstate.dat'), "bootstrap: 0\nmember: a 0\n")
      program('recovery', "echo WSREP: Recovered position: #{uuid}:41,0-1-3")
    end

    it 'does not let Galera restore the last component, and keeps the record of it' do
      expect(start.first).to eq(full_transfer)
      expect([File.exist?(path('gvwstate.dat')), File.read(path('galera-last-view'))]).to match([false, /member: a/])
      expect(File.read(path('grastate.dat'))).to include(zero)
    end

    it "restores the transfer script's mark if the last start had joined a component" do
      File.write(path('galera-joining.log'), '')
      start
      expect(File.exist?(path('sst_in_progress'))).to be true
    end

    it 'restores the UUID after interrupted DDL, and requests a full transfer at each start until one succeeds' do
      File.write(path('galera-ready'), '')
      expect([start.first, start.first]).to eq([full_transfer, full_transfer])
      expect(File.read(path('grastate.dat'))).to include("uuid:    #{uuid}\nseqno:   -1")
      expect(File.exist?(path('galera-ready'))).to be false
    end

    it 'does not restore the UUID of data that Galera has found inconsistent' do
      File.write(path('galera-ready'), '')
      File.unlink(path('gvwstate.dat'))
      start
      expect(File.read(path('grastate.dat'))).to include(zero)
    end
  end

  it 'requests a full transfer, at each start, after a crash between joining and becoming ready' do
    File.write(path('gvwstate.dat'), "view_id: 3 a 4\nbootstrap: 0\nmember: a 0\n#vwend\n")
    expect([start.first, start.first]).to all(eq("mariadbd --wsrep_start_position=U:7\n"))
    File.write(path('gvwstate.dat'), "view_id: 3 a 6\nbootstrap: 0\nmember: a 0\n#vwend\n")
    expect([start.first, start.first]).to all(end_with(":-1\n"))
  end

  it 'bootstraps with the position of interrupted DDL, and without the cache from which others would get an IST' do
    FileUtils.touch([path('galera-needs-transfer'), path('galera.cache')])
    token('boot-1', 'g1')
    expect(start.first).to eq("mariadbd --wsrep-new-cluster --wsrep_start_position=U:7\n")
    expect(File.exist?(path('galera.cache'))).to be false
  end

  it 'takes the position from incomplete data, since Galera would believe it after a clean stop' do
    File.write(path('galera-needs-transfer'), "incomplete\n")
    File.write(path('grastate.dat'), "uuid:    97193ca2-054f-11f2-a38d-82d85cb548dd\nseqno:   525\n")
    start
    expect(File.read(path('grastate.dat'))).to match(/\Auuid: +[0-]+\nseqno: +-1$/)
  end

  describe 'and the agent, on the same data directory' do
    view = ->(number, flag) { "view_id: 3 a #{number}\nbootstrap: #{flag}\nmember: a 0\n" }
    ready = { 'galera-ready' => "view_id: 3 a 4\n" }
    joining = { 'galera-joining.log' => "view_id: 3 a 4\n" }
    intact = { '.galera-intact-db1' => '' }
    zero = { 'grastate.dat' => "uuid:    00000000-0000-0000-0000-000000000000\nseqno:   -1\n" }

    {
      'a crash' => [ready.merge('gvwstate.dat' => view.call(5, 0)), :own_position],
      'pc.bootstrap' => [ready.merge('gvwstate.dat' => view.call(5, 1)), :refused],
      'pc.bootstrap and a clean stop' => [ready.merge('galera-last-view' => view.call(5, 1)), :refused],
      'a component that Galera has restored' => [ready.merge('gvwstate.dat' => view.call(4, 1)), :own_position],
      'a crash during DDL' => [ready.merge(zero, 'gvwstate.dat' => view.call(5, 0)), :full_transfer],
      'a requested transfer' => [{ 'galera-needs-transfer' => "diverged\n" }, :full_transfer],
      'a crash before the join' => [joining.merge('gvwstate.dat' => view.call(4, 0)), :own_position],
      'a crash after the join' => [joining.merge('gvwstate.dat' => view.call(5, 0)), :full_transfer],
      "a donor's restart" => [joining.merge(intact, 'gvwstate.dat' => view.call(5, 0)), :own_position],
      'a request for a transfer' => [joining.merge(intact, zero, 'gvwstate.dat' => view.call(5, 0)), :full_transfer],
      'a crash in a restored component' => [joining.merge('gvwstate.dat' => view.call(5, 1)), :own_position],
      'a clean stop after the join' => [joining.merge('galera-last-view' => view.call(5, 0)), :own_position]
    }.each do |situation, (files, expected)|
      it "agree after #{situation}" do
        files.each { |name, text| File.write(path(name), text) }
        marks = PuppetX::Galera::DataMarks.new(PuppetX::Galera::Datadir.new(@directory))
        agent = { refused: marks.forced?, full_transfer: marks.needs_transfer? || marks.unsynced_transfer? }
        out, _, status = start
        script = { refused: !status.success?, full_transfer: out.end_with?(":-1\n") }
        expect([agent, script].map { |found| found.key(true) || :own_position }).to all(eq(expected))
      end
    end
  end

  describe "with a copy of another member's data directory" do
    before do
      { 'incarnation' => "mine\n", 'galera-incarnation' => "theirs\n", 'galera-ready' => '', 'master.info' => 'channel',
        'gvwstate.dat' => "my_uuid: theirs\nview_id: 3 a 5\nbootstrap: 0\nmember: a 0\n#vwend\n" }
        .each { |name, text| File.write(path(name), text) }
      File.write(path('help'), "master-info-file   master.info\n", mode: 'a')
      Dir.mkdir(path('mysql'))
    end

    { 'mine' => true, 'theirs' => false }.each do |incarnation, is_kept|
      it "joins with its position, and #{is_kept ? 'keeps' : 'drops'} the name in a view that is #{incarnation}" do
        File.write(path('galera-incarnation'), "#{incarnation}\n")
        expect([start.first, File.exist?(path('gvwstate.dat'))]).to match([/position=U:7$/, is_kept])
      end
    end

    { 'has run with other data' => 0, 'is new, as after a reinstallation' => 2 }.each do |installation, own_marks|
      it "takes #{own_marks.zero? ? 'no' : 'the'} events and channels for its own if its machine #{installation}" do
        FileUtils.touch(path('enabled-events')) if own_marks.zero?
        start(env: { 'GALERA_GUARDS_EVENTS' => 'yes', 'GALERA_GUARDS_REPLICA' => 'yes' })
        expect([Dir.children(path('mysql')).size, Dir[path('galera-{events,replica}.log')].size]).to eq([own_marks, 2])
      end
    end
  end

  it 'lets Galera restore no truncated view, in which this server would be alone' do
    File.write(path('gvwstate.dat'), "my_uuid: a\n#vwbeg\nview_id: 3 a 5\nbootstrap: 0\nmember: a 0\n")
    expect([start.first, File.exist?(path('gvwstate.dat'))]).to eq(["mariadbd --wsrep_start_position=U:7\n", false])
  end

  describe 'when the fence allows only a join' do
    before do
      File.write(path('run/join-only'), 'start-1')
      File.write(path('gvwstate.dat'), "view_id: 3 a 5\nbootstrap: 0\nmember: a 0\n#vwend\n")
    end

    it 'does not let Galera restore the last component in that start' do
      views = %w[start-2 start-1].map do |id|
        expect(start(env: { 'INVOCATION_ID' => id }).first).to include('--wsrep_start_position=U:7')
        File.exist?(path('gvwstate.dat'))
      end
      expect(views).to eq([true, false])
    end

    it 'does not start with a grant that came meanwhile' do
      token('boot-1', 'c.0.1')
      expect(start(env: { 'INVOCATION_ID' => 'start-1' }).first(2)).to match(['', /may only join/])
    end
  end

  describe "with Galera's bootstrap flag in the last component" do
    let(:view) { "view_id: 3 a 5\nbootstrap: 1\nmember: a 0\n" }

    %w[gvwstate.dat galera-last-view].product(['', "view_id: 3 a 4\n"]).each do |file, ready|
      it "S27 does not start a member whose #{file} shows pc.bootstrap (#{ready.inspect})" do
        File.write(path('galera-ready'), ready)
        File.write(path(file), view)
        out, err, status = start
        expect([out, status.exitstatus, err]).to match(['', 1, /pc\.bootstrap.*puppet agent -t/])
      end
    end

    it 'starts a member whose component Galera had restored before the server was ready' do
      File.write(path('galera-ready'), "view_id: 3 a 5\n")
      File.write(path('gvwstate.dat'), view)
      expect([start.first, start.first]).to all(start_with('mariadbd '))
    end
  end

  { 'gcache.size=1G; gcache.dir = FOLDER/far away; gcache.name=own.cache' => 'far away/own.cache',
    'gcache.name=FOLDER/far away/own.cache' => 'far away/own.cache',
    'gcache.dir=/nowhere;gcache.name=FOLDER/far away/own.cache' => 'far away/own.cache',
    'gcache.dir=far away' => 'far away/galera.cache' }.each do |list, file|
    it "removes the same gcache as the agent with #{list}" do
      options = ['gcache.name=other', list.sub('FOLDER', @directory)].map { |one| "--wsrep_provider_options=#{one}" }
      defaults(*options)
      grastate('00000000-0000-0000-0000-000000000000')
      FileUtils.mkdir(path('far away'))
      server = instance_double(PuppetX::Galera::Server, options: options)
      left = [-> { start }, -> { PuppetX::Galera::Datadir.of(@directory, server).forget_cache }].map do |remover|
        File.write(path(file), 'x')
        remover.call
        Dir.children(path('far away'))
      end
      expect(left).to eq([[], []])
    end
  end

  { 6 => false, 7 => true, nil => true }.each do |last, kept|
    it "#{kept ? 'keeps' : 'removes'} the cache at position 7 if it ends at #{last.inspect}" do
      write_set = last ? [last, 0, 24, 0, 1, 0].pack('qQLScc') : ''
      File.binwrite(path('galera.cache'), "Version: 2\nsynced: 0\n".ljust(1280, "\0") + write_set.ljust(48, "\0"))
      expect(start.first).to start_with('mariadbd')
      expect(File.exist?(path('galera.cache'))).to be kept
    end
  end

  it 'keeps the cache of data that has its position' do
    File.write(path('galera.cache'), 'x')
    start
    expect(File.exist?(path('galera.cache'))).to be true
  end

  it 'does not start where the position cannot be recovered, and keeps the token' do
    program('recovery', 'exit 1')
    token('boot-1', 'g1')
    out, err, status = start
    expect([out, status.exitstatus, err]).to match(['', 1, /failed to recover the state UUID and seqno/])
    expect(Dir.children(token_dir)).to eq(['bootstrap'])
  end

  it 'starts a new cluster by a token of this boot, which is gone before mariadbd runs' do
    token('boot-1', 'g1')
    out, err, = start
    expect(out).to eq("mariadbd --wsrep-new-cluster --wsrep_start_position=U:7\n")
    expect(err).to include('bootstrapping the cluster with grant g1')
  end

  # As mariadbd --print-defaults shows what all files say.
  def defaults(*settings)
    FakeMariadbd.configure(@directory, "--datadir=#{@directory}", *settings)
  end

  # spec/starts/new_cluster_check.rb has the spellings, with a real server.
  describe 'S26 without a grant' do
    addresses = %w[gcomm:// gcomm://?pc.wait_prim=no gcomm://,db2 gcomm://0.0.0.0 gcomm://0.0.0.0:4567,db2 gcomm://:4567
                   gcomm:/// gcomm://me@ dummy://]
    ['wsrep-new-cluster  TRUE', *addresses.map { |address| "wsrep-cluster-address  #{address}" }].each do |setting|
      it "does not start where mariadbd has #{setting}" do
        File.write(path('help'), "#{setting}\n", mode: 'a')
        out, err, status = start
        expect([out, status.exitstatus, err]).to match(['', 1, /bootstrap a new cluster, so mariadbd is not started/])
      end
    end
  end

  %w[gcomm://192.0.2.1,192.0.2.2?a=b gcomm://db2:4567,,0.0.0.0 gcomm://[fd00::1]:4567 gcomm://::1].each do |address|
    it "starts with the address #{address}" do
      File.write(path('help'), "wsrep-new-cluster  FALSE\nwsrep-cluster-address  #{address}\n", mode: 'a')
      expect(start.first).to eq("mariadbd --wsrep_start_position=U:7\n")
    end
  end

  it 'starts a new cluster by a token whatever the addresses are' do
    File.write(path('help'), "wsrep-cluster-address  gcomm://\n", mode: 'a')
    token('boot-1', 'g1')
    expect(start.first).to include('--wsrep-new-cluster')
  end

  it 'uses a token once' do
    token('boot-1', 'g1')
    start
    expect(start.first).not_to include('new-cluster')
  end

  it 'throws a token of another boot away' do
    token('boot-0', 'g1')
    out, err, = start
    expect(out).to eq("mariadbd --wsrep_start_position=U:7\n")
    expect(err).to include('grant g1 is for another boot')
  end

  it 'checks the data as for any other join when the token is of another boot' do
    token('boot-0', 'g1')
    File.write(path('galera-rejected'), "outvoted\n")
    expect(start.first(2)).to match(['', /left its cluster with an error/])
    FileUtils.mv(path('galera-rejected'), path('galera-needs-transfer'))
    expect(start.first).to eq("mariadbd --wsrep_start_position=00000000-0000-0000-0000-000000000000:-1\n")
  end

  it 'throws a token away when nobody said which boot this is' do
    File.unlink(path('run/boot_id'))
    token('', 'g1')
    expect(start.first).to eq("mariadbd --wsrep_start_position=U:7\n")
  end

  it 'never starts a new cluster by a token without a grant' do
    token('boot-1', '')
    expect(start.first).not_to include('new-cluster')
  end

  { 'its file' => ['run/new-cluster', {}], 'its file of newer releases' => ['run/mysqld/new-cluster', {}],
    'the variable of older releases' => [nil, { '_WSREP_NEW_CLUSTER' => '--wsrep-new-cluster' }] }
    .each do |trace, (file, env)|
    it "starts plainly under galera_new_cluster and says so: #{trace}" do
      FileUtils.mkdir_p(path('run/mysqld'))
      File.write(path(file), '') if file
      out, err, = start(env: env)
      expect(out).to eq("mariadbd --wsrep_start_position=U:7\n")
      expect(err.lines).to match([/start-mariadbd: galera_new_cluster does not bootstrap this node/])
    end
  end

  it 'says nothing of galera_new_cluster where nobody called it' do
    expect(start[1]).to eq('')
  end
end
