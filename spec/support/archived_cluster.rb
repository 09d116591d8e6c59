# frozen_string_literal: true

$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'timeout'
require 'puppet_x/galera/backup/archiver'
require 'puppet_x/galera/backup/contents'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/target'
require_relative 'galera_server'

# A real cluster of two members that archive their logs when the test says so. Only for tools/with-mariadb.
class ArchivedCluster
  BACKUP = PuppetX::Galera::Backup
  LOGS = BACKUP::Logs
  QUIET = ->(_) {}
  RESTORED = '/var/lib/restored'
  PROVIDER = 'gcache.size=32M;repl.causal_read_timeout=PT10M'
  SETTINGS = ['innodb_log_file_size = 8M', 'innodb_flush_method = nosync', 'debug_no_sync',
              'innodb_autoinc_lock_mode = 2', "wsrep_provider_options = '#{PROVIDER}'"].freeze
  SECOND = %W[--datadir=/var/lib/db2 --socket=/run/mysqld/db2.sock --pid-file=/run/mysqld/db2.pid --port=3307
              --gtid-domain-id=22 --wsrep-cluster-address=gcomm://127.0.0.1:4567 --wsrep-node-address=127.0.0.1:4577
              --wsrep-provider-options=#{PROVIDER};gmcast.listen_addr=tcp://127.0.0.1:4577].freeze

  # A server, and the parts of its archiver.
  class Member < LOGS::Source
    attr_reader :config, :spool, :report

    def initialize(name, server)
      @name = name
      super('mariadb')
      @server = server
    end

    # Begins with the current log.
    def use(repository, settings = {})
      @config = BACKUP::Config.new('name' => 'nightly', 'cluster' => 'c1', 'member' => @name, 'verify' => false,
                                   'repository' => repository, 'key' => 'sixteen letters!', 'binlogs' => true,
                                   'rehearse_every' => 1, **settings)
      FileUtils.rm_rf("/var/lib/spool-#{@name}")
      @spool = LOGS::Spool.new('nightly', directory: "/var/lib/spool-#{@name}")
      @report = LOGS::Report.new(@name == 'db1' ? 'nightly' : @name)
      @uploader = LOGS::Uploader.new(config, self, spool, report)
      restart_archiver
    end

    def restart_archiver
      @collector&.close
      @collector = LOGS::Collector.new(spool, self, @name).tap(&:poll)
    end

    def archive
      @collector.poll
      @collector.seal
      @uploader.call(LOGS::Uploader::Round.new(state, Time.now.to_i, @collector.seqno))
    end
  end

  attr_reader :repository, :members

  # Yields the first GaleraServer before the second member copies its data.
  def initialize(*settings)
    system('cp', '-a', '/var/lib/mysql', '/var/lib/pristine', exception: true)
    logging = LOGS::Settings.new([], '', [], 'db1')
    @first = GaleraServer.new(*SETTINGS, logging.content, logging.dynamic_content, *settings)
    @first.sql("DROP DATABASE IF EXISTS sys; #{BACKUP::Tables::CREATE} #{LOGS::Source::CREATE}")
    yield @first if block_given?
    @members = { 'db1' => Member.new('db1', PuppetX::Galera::Server.new), 'db2' => Member.new('db2', start_second) }
  end

  # An empty schema `shop`, and an empty repository
  def reset(location = '/srv/backups', settings = {})
    sql("DROP DATABASE IF EXISTS shop; CREATE DATABASE shop; DELETE FROM #{BACKUP::Tables::REPOSITORIES}", schema: nil)
    FileUtils.rm_rf('/srv/backups')
    everywhere('FLUSH LOCAL BINARY LOGS')
    members.each_value { |member| member.use(location, settings) }
    @repository = BACKUP::Repository.new(members['db1'].config)
    mark
  end

  # The member has applied all earlier writes before it begins. With +force+, errors are part of the output.
  def sql(statements, on: 'db1', force: false, schema: 'shop')
    text = "SET wsrep_sync_wait = 15; SELECT 1 FROM mysql.db LIMIT 0; SET wsrep_sync_wait = 0;\n" \
           "#{"USE #{schema};" if schema}\n#{statements}"
    out, status = Open3.capture2e('mariadb', '--no-defaults', '--skip-ssl', '-BN', '--default-character-set=utf8mb4',
                                  "--socket=#{members[on].server.socket}", *('--force' if force), stdin_data: text)
    status.success? || force ? out.chomp : raise(out)
  end

  def everywhere(statements, **options)
    members.keys.map { |name| sql(statements, on: name, **options) }
  end

  # Commits a transaction, and returns its seqno.
  def mark
    members['db1'].write_marker('db1')
    everywhere("SHOW STATUS LIKE 'wsrep_last_committed'", schema: nil).last.split.last.to_i
  end

  # Returns its id.
  def back_up(on: 'db1')
    mark
    BACKUP::Run.new(members[on].config, QUIET, server: members[on].server).call.fetch('id')
  end

  def archive(names = members.keys)
    mark
    members.values_at(*names).each(&:archive)
  end

  # As a member receives it
  def target(request = { 'latest' => true })
    BACKUP::Target.from_h(repository, JSON.parse(JSON.generate(BACKUP::Target.resolve(repository, request).to_h)))
  end

  # Returns what the block returns for the private Session.
  def restore(target, &block)
    BACKUP::Preparation.new(repository, target, QUIET).examine(RESTORED, &block)
  ensure
    FileUtils.rm_rf(RESTORED)
  end

  def contents(name)
    session = PuppetX::Galera::Session.new(members[name].server, raw: false)
    session.until_closed { BACKUP::Contents.new(session, QUIET) }
  end

  def whole?
    members.values.all? { |member| member.server.status.synced? }
  end

  # The ends of the servers' logs
  def errors
    [GaleraServer::LOG, '/tmp/db2.log'].map { |log| File.binread(log).lines.last(300).join }.join("\n")
  end

  # The next cluster begins with the package's data again.
  def stop
    Process.kill('KILL', @second)
    Process.wait(@second)
    @first.stop('KILL')
    FileUtils.rm_r(%w[/var/lib/mysql /var/lib/db2])
    File.rename('/var/lib/pristine', '/var/lib/mysql')
  end

  private

  def start_second
    FileUtils.mkdir_p('/var/lib/db2')
    FileUtils.chown('mysql', 'mysql', '/var/lib/db2')
    @second = spawn('mariadbd', '--user=mysql', *SECOND, %i[out err] => '/tmp/db2.log')
    command = Struct.new(:options, :main_pid) do
      define_method(:script) { |name| PuppetX::Galera::Server.new.command.script(name) }
    end
    server = PuppetX::Galera::Server.new(command: command.new(SECOND, @second))
    Timeout.timeout(180) { sleep(0.3) until server.status.synced? }
    server
  rescue Timeout::Error
    raise "db2 did not start:\n#{File.readlines('/tmp/db2.log').last(30).join}"
  end
end
