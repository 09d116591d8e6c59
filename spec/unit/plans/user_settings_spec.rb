# frozen_string_literal: true

require 'English'
require 'json'
require 'open3'
require 'tmpdir'
require 'puppet_x/galera/transfer/sst_method'
require 'puppet_x/galera/tuning/bind_address'

# What galera::host makes of `override_options`, as the real engine computes it. What MariaDB reads of it is asked of
# MariaDB's own program my_print_defaults (package mariadb-client-core).
RSpec.describe 'the settings of a user in the configuration file' do
  root = File.expand_path('../../..', __dir__)
  planctl = File.join(ENV.fetch('PLAN_PROGRAMS', File.join(root, 'build/release/bin')), 'planctl')
  reader = Dir.glob("{#{ENV.fetch('PATH').tr(':', ',')}}/my_print_defaults").first

  # With this name it sees the private members, as the conditions of `planctl test` do.
  probe = <<~PLAN
    plan probe__conditions inherits galera::host::configuration {
      public Galera::Replication $how = 'tls'
      public Optional[String] $file_here = undef
      public Optional[String] $library_here = undef
      public Optional[Boolean] $stunnel = undef
      public Optional[Boolean] $own_sync_binlog = undef
      public Optional[Boolean] $own_bind_address = undef
      public Optional[Boolean] $own_wsrep_sync_wait = undef
      public Hash[String, String] $sizes = {}
      public Boolean $sets_datadir = false
      output Any answers

      action answer {
        _ <- start
        $the_replication = $how
        $here = { config_file => $file_here, wsrep_provider => $library_here, stunnel => $stunnel, sizes => $sizes,
                  own_sync_binlog => $own_sync_binlog, own_wsrep_sync_wait => $own_wsrep_sync_wait,
                  sets_datadir => $sets_datadir, datadir => '/data', own_bind_address => $own_bind_address }
        true -> ready
      }

      queue Boolean ready

      action tell {
        _ <- ready
        $members = { 0 => { certname => 'db1', address => $address }, 1 => { certname => 'db2', address => '192.0.2.2' },
                     2 => { certname => 'db3', address => 'fd00::3' } }
        $the_role = 0
        [
          overrides(false), provider_options(), refusals(), all_settings(), settings_of_transport(),
          map_resource({ version => 1, size => 3, members => $members }),
        ] -> answers
      }
    }
  PLAN

  # The sections of the file, the options of the library, what is refused, what a restart is decided by, what the plan
  # says of transport, and the parameters of the whole file.
  define_method(:plan) do |options, **more|
    parameters = { cluster: 'cluster_1', host: 'db1', address: '192.0.2.1', override_options: options, **more }
    Dir.mktmpdir do |directory|
      file = File.join(directory, 'probe.plan').tap { |path| File.write(path, probe) }
      sets = parameters.flat_map { |name, value| ['--set', "#{name}=#{JSON.generate(value)}"] }
      out, err, status = Open3.capture3(planctl, 'run', '--plan', 'probe__conditions', *sets, '--state', file,
                                        "#{root}/plans", "#{root}/types")
      raise "planctl: #{err}#{out}" unless status.success?

      answers = JSON.parse(out.lines.last).dig('processes', 'probe__conditions[0]', 'queues', 'answers')
      *texts, resource = answers.first
      %i[file library refused restart transport resource title]
        .zip([*texts, resource['parameters'], resource['title']]).to_h
    end
  end

  # Each setting as a program reads it, by name.
  define_method(:read) do |text, section|
    skip 'my_print_defaults is not on this machine: install mariadb-client-core' unless reader

    Dir.mktmpdir do |directory|
      file = File.join(directory, 'my.cnf').tap { |path| File.write(path, text) }
      out, status = Open3.capture2(reader, "--defaults-file=#{file}", section)
      raise 'my_print_defaults failed' unless status.success?

      out.b.delete_suffix("\n").split(/\n(?=--)/).map { |line| line.delete_prefix('--').split('=', 2) }
    end
  end

  it 'writes the file where the node has its settings, and names the installed library' do
    found = { file_here: '/etc/my.cnf.d/zz-galera.cnf', library_here: '/usr/lib64/galera-4/libgalera_smm.so' }
    files = [plan({}), plan({}, **found)].map { |made| [made[:title], made[:resource]['content']] }
    expect(files.map(&:first)).to eq(%w[/etc/mysql/mariadb.conf.d/80-galera.cnf /etc/my.cnf.d/zz-galera.cnf])
    expect(files.map { |_, text| text[/^wsrep_provider += (.*)/, 1] })
      .to eq(%w[/usr/lib/galera/libgalera_smm.so /usr/lib64/galera-4/libgalera_smm.so])
  end

  it "lets the user undo the module's defaults" do
    undo = { 'bind-address' => '192.0.2.1', 'innodb_flush_log_at_trx_commit' => '2', 'sync_binlog' => '0',
             'max_connect_errors' => '100' }
    options = 'gmcast.listen_addr=tcp://[fd00::1]:4567'
    made = plan({ 'galera' => undo }, address: 'fd00::1', wsrep_provider_options: options)
    expect(made[:refused]).to be_empty
    expect(read(made[:resource]['content'], 'galera').to_h)
      .to include(undo.merge('wsrep_provider_options' => end_with(options)))
  end

  it 'sets the data directory where the check of the node asks for it, without a restart' do
    without, with = [false, true].map { |sets| plan({}, sets_datadir: sets) }
    expect(read(without[:resource]['content'], 'mysqld')).to be_empty
    expect(read(with[:resource]['content'], 'mysqld')).to eq([%w[datadir /data]])
    expect(with[:resource]['content']).to include("# The parameter datadir\n")
    expect(with[:restart]).to eq(without[:restart])
  end

  it "has MariaDB Enterprise use the module's certificates, and leaves its own TLS alone without them" do
    enterprise = { library_here: '/usr/lib/galera/libgalera_enterprise_smm.so' }
    modes = [plan({}, **enterprise), plan({}, how: 'plain', **enterprise), plan({})].map do |made|
      read(made[:resource]['content'], 'galera').to_h['loose-wsrep_ssl_mode']
    end
    expect(modes).to eq(['PROVIDER', nil, nil])
  end

  # As Enterprise Linux has it: root without a password. What the user says comes after the plan's word.
  it "leaves no other account for transfers of state than the members' own" do
    text = [{}, { 'mysqld' => { 'wsrep_sst_auth' => 'me:x' } }].map do |options|
      content = plan(options, wsrep_sst_method: 'mariabackup')[:resource]['content']
      content = content['__pvalue'] if content.is_a?(Hash) # Sensitive
      all = read("[mysqld]\nwsrep_sst_auth=root:\n#{content.sub('[galera]', '[mysqld]')}", 'mysqld')
      all.select { |name, _| name == 'wsrep_sst_auth' }.last
    end
    expect(text).to eq([['wsrep_sst_auth', ''], ['wsrep_sst_auth', 'me:x']])
    expect(plan({})[:resource]['content']).not_to include('wsrep_sst_auth')
  end

  # Where the server has certificates of its own, the script of MariaDB 10.11.19 and 11.8.9 insists on stunnel, but for
  # this word.
  it 'has rsync send in the clear where it is not to encrypt, or cannot' do
    own = { 'mysqld' => { 'ssl-ca' => '/ca.pem', 'ssl-cert' => '/cert.pem', 'ssl-key' => '/key.pem' } }
    modes = [{}, { stunnel: true }, { stunnel: false }, { stunnel: true, sst_tls: false },
             { stunnel: true, sst_tls: true }, { stunnel: false, wsrep_sst_method: 'mariabackup' }]
            .map { |more| plan(own, **more)[:transport][/^ssl-mode += (.*)/, 1] }
    expect(modes).to eq([nil, nil, 'DISABLED', 'DISABLED', 'VERIFY_CA', 'VERIFY_IDENTITY'])
    said = plan({ 'sst' => { 'ssl-mode' => 'REQUIRED' } }, stunnel: false)[:resource]['content']
    expect(read(said, 'sst').last).to eq(%w[ssl-mode REQUIRED])
  end

  it 'blocks transfers that rsync is to encrypt and cannot, without a restart' do
    made = plan({ 'sst' => { 'ssl-mode' => 'VERIFY_CA' } }, stunnel: false, sst_tls: true)
    expect(read(made[:resource]['content'], 'sst')).to eq([%w[ssl-mode STUNNEL_IS_MISSING]])
    expect(made[:resource]['content']).to match(PuppetX::Galera::SstMethod::BLOCKED)
    expect(made[:restart]).to eq(plan({ 'sst' => { 'ssl-mode' => 'VERIFY_CA' } }, sst_tls: true)[:restart])
  end

  it 'syncs the binary log at each commit unless the user sets something else, without a restart' do
    made = [plan({}), plan({}, own_sync_binlog: true), plan({ 'galera' => { 'sync_binlog' => 0 } }),
            plan({}, wsrep_sst_method: 'mariabackup')]
    values = made.map { |one| read(one[:resource]['content'], 'galera').to_h['sync_binlog'] }
    expect(values).to eq(['1', nil, '0', '1'])
    expect(made.first[:restart]).not_to include('sync_binlog')
  end

  it "leaves the site's bind-address in force, without a restart" do
    made = [plan({}), plan({}, own_bind_address: true)]
    expect(made.map { |one| read(one[:resource]['content'], 'galera').to_h['bind-address'] }).to eq(['0.0.0.0', nil])
    expect(made.map { |one| one[:resource]['content'].match?(PuppetX::Galera::Tuning::BindAddress::PLANS_LINE) })
      .to eq([true, false])
    expect(made.last[:restart]).to eq(made.first[:restart])
  end

  it 'lets reads wait for earlier commits unless the user sets something else, without a restart' do
    made = [plan({}), plan({}, own_wsrep_sync_wait: true), plan({ 'galera' => { 'wsrep_sync_wait' => 0 } })]
    values = made.map { |one| one[:resource]['content'].scan(/^(\S*wsrep_sync_wait) *= "?(\d)/).last }
    expect(values).to eq([%w[loose-wsrep_sync_wait 1], nil, %w[wsrep_sync_wait 0]])
    expect(made.first[:restart]).not_to include('wsrep_sync_wait')
  end

  it 'writes through to the disk unless the user turns that off, without a restart' do
    made = [plan({}), plan({ 'galera' => { 'loose_innodb_data_file_write_through' => 'OFF' } })]
    values = made.map { |one| one[:resource]['content'].scan(/write_through *= "?(\w+)/).flatten.last }
    expect(values).to eq(%w[ON OFF])
    expect(made.first[:restart]).not_to include('write_through')
  end

  it 'lacks the applier threads that release 0.5.0 has stored with the sizes' do
    made = plan({}, sizes: { 'innodb_log_file_size' => '4', 'wsrep_slave_threads' => '2' })
    expect(made[:resource]['content'].scan(/^loose_\w+/)).to eq(['loose_innodb_log_file_size'])
  end

  it "has the machine's sizes unless the user sets others, without a restart" do
    own = { 'galera' => { 'innodb_log_file_size' => 1 } }
    made = plan(own, sizes: { 'innodb_log_file_size' => '4' })
    expect(read(made[:resource]['content'], 'galera').select { |name, _| name[/log_file_size|node_name/] })
      .to match([['wsrep_node_name', String], %w[loose_innodb_log_file_size 4], %w[innodb_log_file_size 1]])
    expect(made[:restart]).to eq(plan(own)[:restart])
  end

  it 'is read to the letter, whatever is in it' do
    random = Random.new(20_261_222)
    characters = ['#', ';', '"', "'", '\\', '=', '!', '[', ']', ' ', "\t", "\r", 'a', 'n', 's', '0', '$', '%', 'é', 'à',
                  '€', "\u00A0"]
    texts = ['Passw#ord'] + Array.new(400) { Array.new(random.rand(1..7)) { characters.sample(random: random) }.join }
    texts.reject! { |text| text.strip.match?(/\A(["']).*\1\z/m) } # taken as quoted already
    settings = texts.each_with_index.to_h { |text, number| ["o#{number}", text] }
    expect(read(plan({ 'client' => settings })[:file], 'client')).to eq(settings.transform_values(&:b).to_a)
  end

  it 'means what it meant where the user quoted it' do
    quoted = { 'a' => '"gcache.size=256M"', 'b' => %q('it is # "so"'), 'c' => '"a\\\\b\"c"', 'd' => '""',
               'e' => '"x"y"' }
    released = "[x]\n#{quoted.map { |name, value| "#{name} = #{value}\n" }.join}"
    expect(read(plan({ 'x' => quoted })[:file], 'x')).to eq(read(released, 'x'))
  end

  it 'is written as puppetlabs-mysql does it' do
    options = { 'mysqld' => { 'replicate-do-db' => %w[a b], 'log-error' => nil, 'skip-name-resolve' => true,
                              'quick' => '', 'ssl' => false, 'ssl-ca' => '/ca.pem', 'ssl-disable' => false,
                              'sql-mode' => '',
                              'thread_cache_size' => '8' },
                'client' => { 'ssl' => true, 'ssl-disable' => true, 'port' => 3306 } }
    expect(plan(options)[:file]).to eq(<<~CONFIG)

      [mysqld]
      replicate-do-db = a
      replicate-do-db = b
      skip-name-resolve
      quick
      ssl = false
      sql-mode =#{' '}
      thread_cache_size = 8

      [client]
      port = 3306
    CONFIG
  end

  [%w[mysqld wsrep_provider_options], %w[mariadb wsrep-provider-options], %w[galera loose-wsrep_provider_opt],
   %w[MYSQLD-10.11 Wsrep_Provider_Options]].each do |section, name|
    it "leaves encryption in force beside #{name} in [#{section}]" do
      made = plan({ section => { name => '"gcache.size=256M"' } }, wsrep_provider_options: 'gcs.fc_limit=64')
      expect(made[:library]).to match(/\Asocket\.ssl=yes;.*ca\.pem;gcs\.fc_limit=64;gcache\.size=256M\z/)
      expect(made[:file]).not_to match(/provider/i)
      expect(made[:refused]).to eq([])
      expect(made[:transport]).to start_with("wsrep_provider_options   = \"#{made[:library]}\"\n")
    end
  end

  { %w[mysqld wsrep_on OFF] => /without it the server is in no cluster/,
    ['mysqld', 'skip-wsrep-on', true] => /in no cluster/,
    %w[mysqld wsrep_provider none] => /in no cluster/,
    ['server', 'wsrep-new-cluster', true] => /each start would bootstrap another cluster/,
    %w[mariadb wsrep_cluster_name shop] => /the cluster is called 'cluster_1'/,
    %w[mysqld wsrep_node_name db9] => /members know this one as 'db1'/,
    %w[mysqld wsrep_sst_method mariabackup] => /the parameter 'wsrep_sst_method'/,
    %w[mysqld binlog-format STATEMENT] => /Galera needs ROW/,
    %w[mysqld default_storage_engine MyISAM] => /Galera replicates only InnoDB/,
    ['mysqld', 'innodb_autoinc_lock_mode', 1] => /Galera needs 2/,
    ['mysqld', 'wsrep_provider_options', 'socket.ssl=no'] => /replicates only over TLS/,
    ['mysqld', 'wsrep_provider_options', 'socket.ssl_cert=/own.pem'] => /that this module manages/,
    ['mysqld', 'wsrep_provider_options', 'pc.ignore_sb=true'] => /both sides would keep accepting/ }
    .each do |(section, name, value), reason|
    it "refuses #{name} = #{value} in [#{section}], and says why" do
      made = plan({ section => { name => value, 'port' => 1 } })
      expect(made[:refused]).to match([reason])
      expect(made[:file]).to eq("\n[#{section}]\nport = 1\n")
      expect(made[:library]).not_to match(/own|ignore|=no/)
    end
  end

  it 'refuses what would put transfers of state into the clear' do
    made = plan({ 'sst' => { 'ssl-mode' => 'DISABLED', 'streamfmt' => 'mbstream' } }, wsrep_sst_method: 'mariabackup')
    expect([made[:refused],
            made[:file]]).to match([[/state transfers are encrypted/], "\n[sst]\nstreamfmt = mbstream\n"])
  end

  it 'takes what says the same as the plan, and what is the choice of the user' do
    same = { 'wsrep_on' => 'on', 'binlog_format' => 'row', 'innodb_autoinc_lock_mode' => '2',
             'wsrep_new_cluster' => false, 'wsrep_cluster_name' => 'cluster_1',
             'wsrep_provider' => '/opt/libgalera_smm.so', 'bind-address' => '::',
             'innodb_flush_log_at_trx_commit' => 2 }
    made = plan({ 'mysqld' => same })
    expect(made[:refused]).to eq([])
    expect(made[:file]).to eq("\n[mysqld]\nwsrep_provider = /opt/libgalera_smm.so\nbind-address = ::\n" \
                              "innodb_flush_log_at_trx_commit = 2\n")
  end

  it 'has a member with an IPv6 address listen there' do
    made = plan({}, address: 'fd00::11')
    expect(made[:restart]).to match(/^wsrep_node_address       = \[fd00::11\]$.*^bind-address             = \*$/m)
    expect(made[:library]).to end_with(';gmcast.listen_addr=tcp://[::]:4567')
  end

  it 'restarts nobody because the module was upgraded' do
    options = { 'mysqld' => { 'max_connections' => 500, 'skip-name-resolve' => true, 'wsrep_on' => 'ON',
                              'x' => '"a b"' } }
    expect(plan(options)[:restart]).to end_with(
      "\nbind-address             = 0.0.0.0\n[mysqld]\nmax_connections = 500\nskip-name-resolve = true\n" \
      "wsrep_on = ON\nx = \"a b\"\n"
    )
  end

  it 'keeps a Sensitive value out of what is remembered' do
    secret = { '__ptype' => 'Sensitive', '__pvalue' => 'hunter#2' }
    made = plan({ 'client' => { 'password' => secret } })
    expect(made[:file]).to end_with("password = \"hunter#2\"\n")
    expect(made[:restart]).not_to include('hunter')
    expect(made[:resource]).to include('mode' => '0640', 'group' => 'mysql',
                                       'content' => include('__ptype' => 'Sensitive'))
  end

  it 'lets everybody read a file without passwords' do
    made = plan({ 'mysqld' => { 'port' => 3306 } })
    expect(made[:resource]).to include('mode' => '0644', 'group' => 'root', 'content' => /^port = 3306$/)
  end

  it 'has the server look for the cluster, and for a donor, where the user knows of them, too' do
    made = plan({ 'mysqld' => { 'wsrep_cluster_address' => 'gcomm://192.0.2.2,db9?a=b',
                                'wsrep_sst_donor' => 'db3,db9' } })
    expect(made[:resource]['content']).to include('wsrep_cluster_address    = gcomm://192.0.2.2,[fd00::3],db9',
                                                  'wsrep_sst_donor          = db3,db2,,db2')
  end
end
