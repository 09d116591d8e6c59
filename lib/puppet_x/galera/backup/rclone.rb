# frozen_string_literal: true

require 'tempfile'
require_relative '../system/command'
require_relative 'error'
require_relative 'location'

module PuppetX
  module Galera
    module Backup
      # Calls rclone for one location. Its whole configuration is in its environment: no secret is in a command line,
      # and it uses neither the machine's rclone.conf nor credentials that it finds by itself.
      class Rclone
        OPTIONS = %w[--config=/dev/null --retries=1 --contimeout=15s --timeout=2m --stats=0 --log-level=ERROR
                     --ignore-checksum --multi-thread-streams=0].freeze
        INHERITED = /\A(RCLONE_|AWS_|SSH_AUTH_SOCK\z|JOURNAL_STREAM\z|INVOCATION_ID\z)/.freeze
        TIMEOUT = 300
        NO_FOLDER = 3
        UNDECRYPTABLE = Regexp.union('failed to authenticate decrypted block', 'bad magic string',
                                     'too short to be encrypted', 'truncated block header').freeze
        # A connection that breaks, or a file whose last block does not decrypt.
        SHORT = 'unexpected EOF'
        BLOCK = 65_536
        # What it appends to the name of an encrypted file.
        SUFFIX = '.bin'
        ADVICE = {
          /no space left|quota exceeded|SSH_FX_FAILURE/i => 'if its disk is full, make room or keep fewer backups',
          /knownhosts/ => "list all of the server's host keys in sftp_host_keys ('ssh-keyscan' prints them)",
          /unable to authenticate/ => 'check the user, and sftp_private_key or sftp_password',
          /NoSuchBucket/ => 'create the bucket',
          /InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied|Forbidden/ =>
            'check s3_access_key_id, s3_secret_access_key and the permissions of that key',
          /permission denied|read-only file system/i => 'allow this member to read and write there',
          /dial tcp|timeout|timed out|connection re/i => 'check that this member can reach it'
        }.freeze

        def initialize(config, location)
          @config = config
          @location = location
        end

        # How rclone names a path of the repository.
        def remote(path = '')
          "repository:#{path}"
        end

        def command(*arguments, attempts: 3)
          ['rclone', *OPTIONS, "--low-level-retries=#{attempts}", *arguments]
        end

        def try(*arguments, timeout: TIMEOUT)
          Command.run(*command(*arguments), timeout: timeout, env: environment)
        end

        def run(action, *arguments, timeout: TIMEOUT)
          result = try(*arguments, timeout: timeout)
          result.ok? ? result.out : raise(error(action, result.complaint))
        end

        # Whether the file can be read without decrypting it.
        def readable?(path)
          try('cat', '--discard', "storage:#{@location.path}/#{path}#{SUFFIX}").ok?
        end

        # +action+: such as 'write to'. +output+: what rclone has printed.
        def error(action, output)
          reason = output.lines.grep(/\S/).last(3).join(' ').split(%r{\d{4}/\d\d/\d\d \d\d:\d\d:\d\d }).last.to_s
                         .gsub(/\s+/, ' ').sub(/\AFailed to .*?: (?=\S)(last error was: )?/, '').strip[0, 400]
          advice = ADVICE.find { |pattern, _| output.match?(pattern) }&.last
          Error.new("cannot #{action} the repository #{@location}: #{reason}", advice)
        end

        def environment
          @environment ||= begin
            crypt = { type: 'crypt', remote: "storage:#{@location.path}", password: obscure(@config.key),
                      filename_encryption: 'off' }
            ENV.keys.grep(INHERITED).to_h { |name| [name, nil] }
               .merge({ 'AWS_EC2_METADATA_DISABLED' => 'true' }, variables('REPOSITORY', crypt),
                      variables('STORAGE', send(@location.kind)))
          end
        end

        def inspect
          "#<#{self.class} #{@location}>"
        end

        private

        def variables(remote, options)
          options.compact.to_h { |name, value| ["RCLONE_CONFIG_#{remote}_#{name.upcase}", value.to_s] }
        end

        def folder
          { type: 'local', no_set_modtime: true }
        end

        def s3
          { type: 's3', provider: @config.s3_endpoint.match?(/\.amazonaws\.com\b/) ? 'AWS' : 'Other', env_auth: false,
            endpoint: @config.s3_endpoint, region: @config.s3_region, access_key_id: @config.s3_access_key_id,
            secret_access_key: @config.s3_secret_access_key, no_check_bucket: true }
        end

        # The server need not offer a shell. rclone wants a private key on one line.
        def sftp
          { type: 'sftp', host: @location.host, port: @location.port, user: @location.user,
            known_hosts_file: known_hosts, shell_type: 'none', disable_hashcheck: true, set_modtime: false,
            key_pem: @config.sftp_private_key&.gsub(/\r?\n/) { '\n' },
            pass: @config.sftp_password && obscure(@config.sftp_password) }
        end

        def known_hosts
          # An rclone without this option would ignore it, and accept any host.
          unless local('help', 'backend', 'sftp').include?('--sftp-known-hosts-file')
            raise Error.new('this rclone cannot check the host key of an SFTP server', 'install rclone 1.54 or newer')
          end

          host = @location.host.delete('[]')
          name = @location.port == Location::SSH_PORT ? host : "[#{host}]:#{@location.port}"
          @known_hosts = Tempfile.new('galera-known-hosts')
          @known_hosts.write(@config.sftp_host_keys.map { |key| "#{name} #{key}\n" }.join)
          @known_hosts.close
          @known_hosts.path
        end

        def obscure(secret)
          local('obscure', '-', input: "#{secret}\n").strip
        end

        def local(*arguments, input: '')
          result = Command.run('rclone', '--config=/dev/null', *arguments, input: input)
          return result.out if result.ok?

          raise Error.new("cannot run rclone: #{result.complaint}", 'install the package rclone')
        end
      end
    end
  end
end
