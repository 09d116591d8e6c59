# frozen_string_literal: true

$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'timeout'
require 'puppet_x/galera/backup/archiver'
require 'puppet_x/galera/backup/contents'
require 'puppet_x/galera/backup/preparation'
require 'puppet_x/galera/backup/run'
require 'puppet_x/galera/backup/target'
require_relative '../rig/rig'

# A real cluster of two members that archive their logs when the test says so. Only for tools/with-mariadb.
class ArchivedCluster
  BACKUP = PuppetX::Galera::Backup
  LOGS = BACKUP::Logs
  QUIET = ->(_) {}
  RESTORED = '/var/lib/restored'
  # Nothing is synced: these tests are about logs, and commit much.
  SETTINGS = ['innodb_log_file_size = 8M', 'innodb_flush_method = nosync', 'debug_no_sync', 'sync_binlog = 0',
              'loose_innodb_data_file_write_through = OFF'].freeze
  PROVIDER = %w[gcache.size=32M repl.causal_read_timeout=PT10M].freeze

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

  # Yields the first server before the second one copies its data. A replay must cope with any engine, so the members
  # take local writes.
  def initialize(*settings)
    system('cp', '-a', '/var/lib/mysql', '/var/lib/pristine', exception: true)
    logging = LOGS::Settings.new([], '', [], 'db1')
    @servers = Rig.members(2, home: true, provider: PROVIDER, local_writes: true,
                              settings: [*SETTINGS, logging.content, logging.dynamic_content, *settings])
    @servers.last.settings += ['gtid_domain_id = 22']
    Rig.form(*@servers) do |first|
      first.sql("DROP DATABASE IF EXISTS sys; #{BACKUP::Tables::CREATE} #{LOGS::Source::CREATE}")
      yield first if block_given?
    end
    @members = %w[db1 db2].zip(@servers).to_h { |name, one| [name, Member.new(name, one.server)] }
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
    @servers.map { |one| one.log.lines.last(300).join }.join("\n")
  end

  # The next cluster begins with the package's data again.
  def stop
    @servers.each(&:remove)
    FileUtils.rm_r('/var/lib/mysql')
    File.rename('/var/lib/pristine', '/var/lib/mysql')
  end
end
