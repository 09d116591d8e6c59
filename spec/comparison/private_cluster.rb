# frozen_string_literal: true

require 'fileutils'
require 'timeout'
require 'tmpdir'
require_relative '../../lib/puppet_x/galera/mariadb/server'

# Three Galera servers on the loopback interface. db2 writes a binary log.
class PrivateCluster
  NAMES = %w[db1 db2 db3].freeze
  # A fake of a ServerCommand
  Options = Struct.new(:options) { define_method(:main_pid) { 0 } }

  def initialize
    @directory = Dir.mktmpdir.tap { |path| File.chmod(0o777, path) }
    @pids = {}
    system('mariadb-install-db', '--no-defaults', "--datadir=#{path('db1')}", '--user=mysql', '--skip-test-db',
           '--innodb-log-file-size=16M', out: File::NULL, exception: true)
    start('db1', '--wsrep-new-cluster')
    start('db2', '--log-bin=bin', '--log-slave-updates')
    start('db3')
  end

  def server(name)
    PuppetX::Galera::Server.new(command: Options.new(settings(name)))
  end

  # Returns when all members have applied it.
  def sql(text, on: 'db1')
    server(on).execute("#{text};\n").tap do
      NAMES.each { |name| server(name).execute("SET wsrep_sync_wait = 1; SELECT 1 FROM mysql.db LIMIT 0;\n") }
    end
  end

  # On one member only
  def local(name, text)
    sql("SET wsrep_on = OFF; #{text}", on: name)
  end

  def log(name)
    File.binread("#{path(name)}.log")
  end

  # After a clean stop, during which it yields. It does not wait for the server to join.
  def restart(name)
    Process.kill('TERM', @pids[name])
    Process.wait(@pids[name])
    yield if block_given?
    @pids[name] = spawn('mariadbd', *settings(name), %i[out err] => "#{path(name)}.log")
  end

  def stop
    @pids.each_value { |pid| Process.kill('KILL', pid) && Process.wait(pid) }
    FileUtils.rm_rf(@directory)
  end

  private

  def path(name)
    File.join(@directory, name)
  end

  def start(name, *options)
    FileUtils.mkdir_p(path(name))
    FileUtils.chown('mysql', 'mysql', path(name))
    @pids[name] = spawn('mariadbd', *settings(name), *options, %i[out err] => "#{path(name)}.log")
    Timeout.timeout(180) { sleep 0.5 until server(name).status.synced? }
  rescue Timeout::Error
    raise "#{name} did not start:\n#{File.readlines("#{path(name)}.log").last(30).join}"
  end

  def settings(name)
    address = "127.0.0.1:45#{name[-1]}0"
    %W[--no-defaults --user=mysql --datadir=#{path(name)} --socket=#{path(name)}.sock --port=330#{name[-1]}
       --innodb-log-file-size=16M --innodb-flush-log-at-trx-commit=2 --max-allowed-packet=4M --binlog-format=ROW
       --innodb-autoinc-lock-mode=2 --wsrep-on=ON --wsrep-provider=/usr/lib/galera/libgalera_smm.so
       --wsrep-cluster-address=gcomm://127.0.0.1:4510 --wsrep-node-address=#{address} --wsrep-slave-threads=4
       --wsrep-provider-options=gcache.size=32M;gmcast.listen_addr=tcp://#{address}]
  end
end
