# frozen_string_literal: true

require 'json'
require 'puppet'
require 'tmpdir'
require_relative '../support/certificates'

module Rig
  ROOT = File.expand_path('../..', __dir__)
  LIBEXEC = '/usr/local/lib/galera'
  OPTIONS = '/etc/mysql/mariadb.conf.d'

  # All that a version of the module gives a member of a new cluster. The rig gets its defaults here and nowhere else.
  #
  # The values come from the release's plans, templates and classes. This class states only what such a cluster decides:
  # TLS, transfers by mariabackup, and no local writes. It chooses no sizes, as on a small machine.
  class Release
    SST_ACCOUNT = 'galera_sst_0_1'
    CLASSES = %w[mariadb/server member/member_state member/self_signed_certificate transfer/sst_account
                 tuning/durable_writes tuning/local_writes mariadb/installed_version].freeze

    attr_reader :folder

    # +folder+: this checkout, or an unpacked release
    def initialize(folder)
      @folder = File.expand_path(folder)
      @option_files = {}
    end

    def program(name)
      ["#{folder}/files/bin/#{name}", "#{ROOT}/build/release/bin/#{name}"].find { |file| File.exist?(file) } or
        raise "#{name} is missing: run tools/build-release"
    end

    # As the class galera does. A test of the release's own Ruby classes puts its lib in front of $LOAD_PATH.
    def install
      CLASSES.each { |name| require "puppet_x/galera/#{name}" if has?(name) }
      FileUtils.mkdir_p("#{LIBEXEC}/sst")
      programs = %w[galera-unit galera-durable-gcache.so].map { |name| program(name) }
      (Dir["#{folder}/files/*"].select { |file| File.file?(file) } + programs).each do |file|
        name = File.basename(file).sub(/\A(?!openssl)(.*)-for-sst/, 'sst/\1')
        FileUtils.install(file, "#{LIBEXEC}/#{name}", mode: 0o755)
      end
    end

    # The lines of the drop-ins that every system gets, without the commands of galera-watch
    def unit_file(_member)
      text = %w[dropin start].map { |name| File.read("#{folder}/templates/mariadb-#{name}.conf.epp") }.join
      values = { 'libexec' => LIBEXEC, 'start_program' => "#{LIBEXEC}/start-mariadbd" }
      text.gsub(/^<% if .*?^<% \} -%>/m, '').gsub(/<%= \$(\w+) %>/) { values[Regexp.last_match(1)] }
          .lines.grep(/\AEnvironment=[^%]*\z|\AExec.*#{LIBEXEC}/o).join
    end

    def option_file(member)
      members = member.cluster.map { |one| { certname: one.name, address: one.address, arbitrator: one.arbitrator? } }
      parameters = { cluster: CLUSTER, host: member.name, address: member.address, members: members,
                     wsrep_sst_method: 'mariabackup', wsrep_provider_options: member.provider_options }
      @option_files[parameters] ||= run_plan(parameters.compact)
    end

    # What agent runs do before a start
    def prepare(member)
      state(member).release
      give_keys(member)
      return unless has?('tuning/local_writes')

      local_writes = PuppetX::Galera::Tuning::LocalWrites.new(member.server, state(member), answers: false)
      member.local_writes ? local_writes.allow : local_writes.refuse
    end

    # With the grant, `galera-unit fit` also creates the system tables. Returns further arguments for the server.
    def grant(member)
      state(member).write_token(grant: 'rig', boot_id: 'boot')
      []
    end

    # What the agent run after a start does
    def tend(member)
      return unless has?('tuning/durable_writes')

      @version ||= PuppetX::Galera::InstalledVersion.ask('mariadbd')
      PuppetX::Galera::Tuning::DurableWrites.new(member.server, member.datadir).apply(release: @version, answers: true)
    end

    def admit_joiners(donor)
      login = PuppetX::Galera::SstAccount.new(SST_ACCOUNT).create(donor.server)
      PuppetX::Galera::SstSecretFile.new("#{OPTIONS}/80-galera-sst.cnf", 'mysql').write(login)
    end

    private

    def has?(name)
      File.exist?("#{folder}/lib/puppet_x/galera/#{name}.rb")
    end

    def state(member)
      PuppetX::Galera::MemberState.new(member.path('member'), member.path('member-run'))
    end

    def run_plan(parameters)
      Dir.mktmpdir do |modules|
        File.symlink(folder, "#{modules}/galera")
        output, errors, status = Open3.capture3(
          program('planctl'), 'run', "#{__dir__}/option_file.plan", '--plan=galera::host::option_file', '--state',
          "--modulepath=#{modules}", *parameters.map { |name, value| "--set=#{name}=#{JSON.generate(value)}" }
        )
        raise errors unless status.success?

        JSON.parse(output)['processes'].values.first.dig('variables', 'file', 'parameters', 'content')
      end
    end

    # Does not overwrite existing files, because some tests corrupt them on purpose. All members share one self-signed
    # key, because generating a key takes seconds.
    def give_keys(member)
      own = Certificates.files(member.name)
      files = { 'ca.pem' => own['certs/ca.pem'],
                'member.pem' => own.values_at("private_keys/#{member.name}.pem", "certs/#{member.name}.pem").join,
                'self-signed.pem' => (self_signed if has?('member/self_signed_certificate')) }
      FileUtils.mkdir_p(member.path('member/tls'))
      files.compact.each do |name, text|
        next if File.exist?(file = member.path("member/tls/#{name}"))

        File.write(file, text, perm: 0o600)
        FileUtils.chown('mysql', 'mysql', file)
      end
    end

    def self_signed
      @self_signed ||= Dir.mktmpdir do |state|
        PuppetX::Galera::SelfSignedCertificate.new(state, nil).create
        File.read("#{state}/#{PuppetX::Galera::SelfSignedCertificate::FILE}")
      end
    end
  end

  # The control without the module: only what Galera requires, and a start as by the package's unit.
  class GaleraAlone
    def install
      require 'puppet_x/galera/mariadb/server'
    end

    # With a zero state UUID a full transfer follows. If one was interrupted, InnoDB cannot open what it has left.
    def unit_file(member)
      recovery = "grep -qs '^uuid: .*[1-9a-f]' #{member.data('grastate.dat')} && galera_recovery"
      "ExecStart=mariadbd $(case $MYSQLD_OPTS in *start_position*) ;; *) #{recovery} ;; esac) $MYSQLD_OPTS\n"
    end

    def option_file(member)
      <<~CNF
        [galera]
        wsrep_on = ON
        wsrep_provider = /usr/lib/galera/libgalera_smm.so
        wsrep_provider_options = "#{member.provider_options}"
        wsrep_cluster_name = #{CLUSTER}
        wsrep_cluster_address = gcomm://#{(member.cluster.reject(&:arbitrator?) - [member]).map(&:address).join(',')}
        wsrep_node_name = #{member.name}
        wsrep_node_address = #{member.address}
        binlog_format = ROW
        innodb_autoinc_lock_mode = 2
      CNF
    end

    # A watcher reports a member without this file as held.
    def prepare(member)
      FileUtils.touch(member.path('member/released'))
    end

    def grant(member)
      unless File.directory?(member.data('mysql'))
        member.run('mariadb-install-db', '--user=mysql', '--skip-test-db', '--skip-log-bin', '--wsrep-on=OFF')
      end
      ['--wsrep-new-cluster']
    end

    def tend(_member); end
    def admit_joiners(_donor); end
  end

  CURRENT = Release.new(ROOT)
  ALONE = GaleraAlone.new
end
