# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/tuning/server_settings'
require 'tmpdir'

# What mariadbd answers is a stand-in's, in the form of the real one; the files are real. The real one is asked in the
# lab (lab/lib/lab/scenarios/users_settings.rb).
RSpec.describe PuppetX::Galera::ServerSettings do
  around do |example|
    Dir.mktmpdir do |directory|
      @directory = directory
      %w[conf.d mariadb.conf.d].each { |name| Dir.mkdir(File.join(directory, name)) }
      example.run
    end
  end

  let(:own) { file('mariadb.conf.d/80-galera.cnf', "[galera]\nwsrep_on = ON\nwsrep_cluster_name = cluster_1\n") }
  let(:ours) do
    { 'wsrep-on' => 'TRUE', 'wsrep-provider' => __FILE__, 'wsrep-cluster-name' => 'cluster_1',
      'wsrep-cluster-address' => 'gcomm://192.0.2.1,192.0.2.2', 'wsrep-new-cluster' => 'FALSE',
      'binlog-format' => 'ROW', 'innodb-autoinc-lock-mode' => '2', 'default-storage-engine' => 'InnoDB',
      'max-connections' => '151',
      'wsrep-provider-options' => 'socket.ssl=yes;socket.ssl_ca=/ca.pem;gcache.size=1G' }
  end
  let(:command) { instance_double(PuppetX::Galera::ServerCommand, arguments: [], signature: ['/usr/sbin/mariadbd']) }
  let(:state) { PuppetX::Galera::MemberState.new(File.join(@directory, 'state')) }
  let(:settings) { described_class.new(own, service: 'mariadb', server: server, state: state) }
  let(:server) { instance_double(PuppetX::Galera::Server, command: command, datadir: @directory) }

  before do
    allow(command).to receive(:expand) { |path| path }
    includes('conf.d', 'mariadb.conf.d')
  end

  def file(name, text)
    File.join(@directory, name).tap { |path| File.write(path, text) }
  end

  def includes(*directories)
    file('my.cnf', directories.map { |name| "!includedir #{@directory}/#{name}/\n" }.join)
  end

  # As `mariadbd --verbose --help` writes it.
  def help(settings)
    <<~TEXT
      Default options are read from the following files in the given order:
      /nowhere/my.cnf #{@directory}/my.cnf ~/.my.cnf
      The following groups are read: mysqld server mysqld-10.11 mariadb client-server galera

      Variables (--variable-name=value)
      and boolean options {FALSE|TRUE}                             Value (after reading options)
      ------------------------------------------------------------ -------------
      #{settings.map { |name, value| format('%-60<name>s %<value>s', name: name, value: value) }.join("\n")}

      To see what variables a running server is using, type
    TEXT
  end

  def answers(out, err: '', status: 0)
    PuppetX::Galera::Command::Result.new(status: status, out: out, err: err, timed_out: false)
  end

  # The server reads this, and the plan's file by itself comes to `ours`.
  def contradiction(found, own_file: ours, **more)
    allow(command).to receive(:run).with(last: PuppetX::Galera::ServerCommand::HELP).and_return(answers(help(found),
                                                                                                        **more))
    allow(command).to receive(:run).with("--defaults-file=#{own}", last: PuppetX::Galera::ServerCommand::HELP)
                                   .and_return(answers(help(own_file)))
    settings.contradiction
  end

  it 'has nothing to say where the server reads what the file says, whatever else it reads' do
    expect(contradiction(ours.merge('max-connections' => '300', 'default-storage-engine' => 'innodb'))).to be_nil
  end

  it 'says which package is missing where the library is not there' do
    lacking = ours.merge('wsrep-provider' => '/usr/lib/galera/not_here.so')
    expect(contradiction(lacking, own_file: lacking))
      .to match(%r{library /usr/lib/galera/not_here\.so is missing: install its package})
  end

  # From MariaDB 12.3 on the server's package has none: galera-4 alone brings the library.
  it 'says which package is missing where there is no script for transfers of state' do
    allow(PuppetX::Galera::Command).to receive(:which) { |name| "/usr/bin/#{name}" if name == 'wsrep_sst_rsync' }
    said = %w[rsync mariabackup skip].map do |method|
      File.write(own, "[galera]\nwsrep_sst_method = #{method}\n")
      with_method = ours.merge('wsrep-sst-method' => method)
      contradiction(with_method, own_file: with_method)
    end
    expect(said).to match([nil, /wsrep_sst_mariabackup is missing: install .*mariadb-server-galera/, nil])
  end

  it 'compares the library, not the plugin of the same name that MariaDB 11 has' do
    plugin = format("%-60<name>s ON\n", name: 'wsrep-provider')
    [/^wsrep-provider /, /^wsrep-cluster-name /].each do |place|
      found = help(ours).sub(place) { |line| plugin + line }
      allow(command).to receive(:run).with(last: PuppetX::Galera::ServerCommand::HELP).and_return(answers(found))
      allow(command).to receive(:run).with("--defaults-file=#{own}", last: PuppetX::Galera::ServerCommand::HELP)
                                     .and_return(answers(help(ours)))
      expect(settings.contradiction).to be_nil
    end
  end

  it 'names a misspelt setting, with which the server would not start' do
    allow(PuppetX::Galera::Server).to receive(:new).and_return(instance_double(PuppetX::Galera::Server, datadir: '/x'))
    said = "2026-12-22  0:45:11 0 [ERROR] mariadbd: unknown variable 'max_conections=300'\n"
    expect(contradiction(ours, err: said, status: 7))
      .to eq("mariadbd does not accept its configuration: unknown variable 'max_conections'")
  end

  it 'names the file that does not include the plan\'s, and the line that is missing' do
    includes('conf.d')
    without = ours.merge('wsrep-on' => 'FALSE', 'wsrep-provider' => 'none', 'wsrep-cluster-name' => 'my_wsrep_cluster')
    expect(contradiction(without))
      .to eq("mariadbd does not read #{own}, and would run outside the cluster: #{@directory}/my.cnf includes " \
             "only #{@directory}/conf.d/; add the line '!includedir #{@directory}/mariadb.conf.d' at its end")
  end

  { 'wsrep-on' => ['FALSE', "loose-skip-wsrep_on\r\n", "wsrep_on = 'OFF', but %s sets 'ON'"],
    'wsrep-cluster-name' => ['other', "Wsrep_cluster_n = 'other' # mine\n", "wsrep_cluster_name = 'other'"],
    'wsrep-cluster-address' => ['gcomm://', "wsrep-cluster-address=gcomm://\n", "wsrep_cluster_address = 'gcomm://'"],
    'binlog-format' => ['STATEMENT', "binlog-format=STATEMENT\n", "binlog_format = 'STATEMENT'"],
    'innodb-autoinc-lock-mode' => ['1', "innodb_autoinc_lock_mode=1\n", "innodb_autoinc_lock_mode = '1'"],
    'wsrep-provider-options' => ['gcache.size=2G', "wsrep_provider_options=gcache.size=2G\n",
                                 "the encryption options '' in"] }.each do |name, (value, line, said)|
    it "names the file that has another #{name}, however it is spelt there" do
      culprit = file('mariadb.conf.d/90-extra.cnf', "[client]\nport=1\n[mysqld-10.11]\n#{line}")
      file('mariadb.conf.d/91-other.cnf', "[mysqld]\nwsrep_sync_wait = 1\n[client]\n#{line}")
      file('conf.d/earlier.cnf', "[mysqld]\n#{line}")
      expect(contradiction(ours.merge(name => value))).to start_with("the server would run with #{format(said, own)}")
        .and include(": it is overridden in #{culprit}; remove the setting there")
    end
  end

  it 'knows what no member may have, though the plan\'s own file comes to it' do
    both = ours.merge('wsrep-on' => 'FALSE')
    expect(contradiction(both, own_file: both))
      .to eq("#{own} sets wsrep_on to 'OFF', but every member needs 'ON': remove that setting from override_options")
  end

  it 'names the argument by which the unit says otherwise' do
    allow(command).to receive(:arguments).and_return(%w[--user=mysql --wsrep-new-cluster])
    expect(contradiction(ours.merge('wsrep-new-cluster' => 'TRUE')))
      .to include("wsrep_new_cluster = 'ON'", 'mariadb.service overrides it with the argument --wsrep-new-cluster')
  end

  it 'forbids a start when the server cannot say what it would run with' do
    allow(command).to receive(:run).and_return(answers('', err: 'mariadbd: no such file', status: 127))
    expect(settings.contradiction)
      .to eq('mariadbd does not accept its configuration: mariadbd: no such file')
  end

  it 'forbids a start with a file that mariadbd leaves out, and says why it does' do
    spoilt = file('conf.d/windows.cnf', "\uFEFF[mysqld]\nmax_connections=300\n")
    error = "error: Found option without preceding group in config file: #{spoilt} at line: 1"
    expect(contradiction(ours, err: "a warning\n#{error}\n"))
      .to eq("mariadbd does not accept its configuration: #{error}. The file begins with a byte-order mark: " \
             'save it as UTF-8 without one')
  end

  it 'forbids a start with a file of which mariadbd would make one line' do
    spoilt = file('conf.d/old.cnf', "# of the shop\r[mysqld]\rmax_connections=300\r")
    file('conf.d/fine.cnf', "# of the shop\r\n[mysqld]\r\n")
    expect(contradiction(ours))
      .to eq("mariadbd reads #{spoilt} as one line because its lines end in CR: save it with LF")
  end

  describe 'where it had nothing to say before' do
    let(:library) { file('libgalera_smm.so', 'x') }

    before do
      expect(contradiction(ours.merge('wsrep-provider' => library),
                           own_file: ours.merge('wsrep-provider' => library))).to be_nil
      RSpec::Mocks.space.proxy_for(command).reset
      allow(command).to receive_messages(arguments: [], signature: ['/usr/sbin/mariadbd'])
      allow(command).to receive(:expand) { |path| path }
    end

    it 'does not ask the server again as long as nothing changes' do
      expect(settings.contradiction).to be_nil
    end

    { 'its own file' => -> { file('mariadb.conf.d/80-galera.cnf', "[galera]\nwsrep_on = OFF\n") },
      'a file that comes to be' => -> { file('conf.d/new.cnf', "[mysqld]\n") },
      'what is included' => -> { includes('conf.d') },
      'who may read a file' => -> { File.chmod(0o600, File.join(@directory, 'my.cnf')) },
      'who may read a directory' => -> { File.chmod(0o700, File.join(@directory, 'mariadb.conf.d')) },
      'the library' => -> { File.unlink(library) },
      'the call of the server' => -> { allow(command).to receive(:signature).and_return(%w[/usr/sbin/mariadbd -x]) } }
      .each do |what, change|
      it "asks again after a change of #{what}" do
        instance_exec(&change)
        allow(command).to receive(:run).and_return(answers('', err: 'asked', status: 1))
        expect(settings.contradiction).to include('asked')
      end
    end
  end

  it 'asks again where the last answer was a reason not to start' do
    expect(contradiction(ours.merge('wsrep-on' => 'FALSE'))).to include('wsrep_on')
    expect(contradiction(ours.merge('wsrep-on' => 'FALSE'))).to include('wsrep_on')
  end
end
