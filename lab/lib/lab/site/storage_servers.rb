# frozen_string_literal: true

require 'tmpdir'

module Lab
  # MinIO and rclone's SFTP server, in the network of the Puppet Server's host.
  module StorageServers
    SECRET = 'the-secret-of-the-lab'

    # Yields the parameters of galera::backup for each kind of repository.
    def self.run
      Dir.mktmpdir do |home|
        FileUtils.mkdir_p(%W[#{home}/s3/backups #{home}/sftp/backups])
        Shell.run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', "#{home}/key")
        pids = commands(home).map do |command|
          spawn('nsenter', "--net=#{Network.namespace_path(Settings::SERVER)}", *command,
                %i[out err] => [Settings.path('storage.log'), 'a'])
        end
        yield repositories(File.read("#{home}/key.pub").split.take(2).join(' '))
      ensure
        pids&.each { |pid| Process.wait(pid) if Process.kill('KILL', pid) }
      end
    end

    def self.commands(home)
      [%W[env MINIO_ROOT_USER=lab MINIO_ROOT_PASSWORD=#{SECRET} MINIO_UPDATE=off MINIO_BROWSER=off
          #{minio} server --address=:9000 #{home}/s3],
       %W[#{rclone(home)} serve sftp --addr=:2022 --user=lab --pass=#{SECRET} --key=#{home}/key #{home}/sftp]]
    end

    def self.rclone(home)
      root = Roots.provide([Platform::DEFAULT.name]).values.first
      Shell.run('dpkg-deb', '--extract', *Dir["#{root}/srv/packages/rclone_*.deb"], home)
      "#{home}/usr/bin/rclone"
    end

    def self.minio
      prefix = File.join(Settings.project_dir, 'build/minio')
      install = %W[micromamba create --yes --prefix #{prefix} --override-channels --channel conda-forge minio-server
                   minio-client]
      "#{prefix}/bin/minio".tap { |program| Shell.run(*install) unless File.exist?(program) }
    end

    def self.repositories(host_key)
      address = Settings.address(Settings::SERVER)
      { 'folder' => { 'repository' => Settings::REPOSITORY },
        's3' => { 'repository' => 's3://backups/lab', 's3_endpoint' => "http://#{address}:9000",
                  's3_access_key_id' => 'lab', 's3_secret_access_key' => SECRET },
        'sftp' => { 'repository' => "sftp://lab@#{address}:2022/backups", 'sftp_password' => SECRET,
                    'sftp_host_keys' => host_key } }
    end
    private_class_method :commands, :rclone, :minio, :repositories
  end
end
