# frozen_string_literal: true

require_relative '../machines/debian_packages'

module Lab
  # What years of operation leave on a site's database machines, and Puppet does not manage.
  module SiteHistory
    # What Debian's mariadb-server recommends, without Perl's templates for mariadb-report
    PACKAGES = ['pv', *%w[bzip2 lz4 lzma lzo snappy].map { |name| "mariadb-plugin-provider-#{name}" }].freeze
    IN_DATADIR = { '/var/lib/mysql/keys.txt' => "1;#{'1ab0' * 16}\n",
                   '/var/lib/mysql/server_audit.log.1' => "yesterday\n" }.freeze
    FOR_OWN_TOOLS = <<~CNF
      [client]
      user = monitor
      password = Of-the-site-1
      [mariabackup]
      user = nightly
      password = Of-the-site-2
      tables-exclude = ^(app|lab)[.]
      [xtrabackup]
      compress = quicklz
    CNF
    FOR_SERVER = <<~CNF
      [mysqld]
      plugin_load_add = simple_password_check;server_audit;file_key_management
      server_audit_logging = ON
      server_audit_events = QUERY_DDL,QUERY_DCL
      file_key_management_filename = /var/lib/mysql/keys.txt
      innodb_encrypt_tables = ON
      innodb_encrypt_log = ON
      thread_handling = pool-of-threads
    CNF
    # On three members, that is one TRUNCATE in three seconds. The SELECT fails until `start_job`.
    JOB = <<~UNIT
      [Service]
      ExecStart=sh -c 'while sleep 9; do mariadb --no-defaults -e "SELECT 1 FROM site.work; TRUNCATE site.work"; done'
      StandardOutput=null
      [Install]
      WantedBy=multi-user.target
    UNIT

    module_function

    # To a machine on which MariaDB is installed, and has not started yet
    def give(machine, job:)
      install_packages(machine) unless machine.platform.suite == 'bullseye' || machine.platform.imitation
      give_files(machine, FOR_OWN_TOOLS + FOR_SERVER)
      return unless job

      machine.write('/etc/systemd/system/site-job.service', JOB)
      machine.run('systemctl', 'enable', '--now', 'site-job')
    end

    def give_files(machine, options)
      machine.write("#{machine.platform.imitation ? '/etc/my.cnf.d' : '/etc/mysql/conf.d'}/site.cnf", options)
      machine.write('/root/.my.cnf', "[client]\nuser = root\n", mode: 0o600)
      IN_DATADIR.each { |path, text| machine.write(path, text, mode: 0o600) }
      machine.run('chown', 'mysql:', *IN_DATADIR.keys)
      machine.sync
    end

    def start_job(machine)
      machine.run('mariadb', '--execute',
                  'CREATE DATABASE IF NOT EXISTS site; CREATE TABLE IF NOT EXISTS site.work (id INT PRIMARY KEY)')
    end

    def lost_files(machines)
      machines.product(IN_DATADIR.keys).filter_map do |machine, path|
        "#{machine.name}:#{path}" unless machine.try('cat', path).out == IN_DATADIR[path]
      end
    end

    def install_packages(machine)
      tree = Roots.provide(["#{machine.platform.name}#{Roots::INSTALLED}"]).values.first
      path = DebianPackages.once("#{tree}-recommended", installed: tree, from: machine.platform,
                                                        command: ['install', *PACKAGES])
      Shell.run('cp', '-rT', path, File.join(machine.disk, 'srv/recommended'))
      machine.run('sh', '-c', 'dpkg --install /srv/recommended/*.deb && systemctl stop mariadb')
    end
    private_class_method :install_packages
  end
end
