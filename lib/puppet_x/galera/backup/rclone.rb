# frozen_string_literal: true

require 'tempfile'
require_relative '../system/command'
require_relative 'error'
require_relative 'location'
require_relative 'rclone_options'
require_relative 'retries'

module PuppetX
  module Galera
    module Backup
      # Calls rclone for one location. Its whole configuration is in its environment: no secret is in a command line,
      # and it uses neither the machine's rclone.conf nor credentials that it finds by itself.
      class Rclone
        # Newer versions print the error with which they end as a notice.
        OPTIONS = %w[--config=/dev/null --retries=1 --stats=0 --log-level=NOTICE --ignore-checksum --use-server-modtime
                     --multi-thread-streams=0].freeze
        DEFAULTS = { 'contimeout' => '15s', 'timeout' => '2m' }.freeze
        INHERITED = /\A(RCLONE_|AWS_|SSH_AUTH_SOCK\z|JOURNAL_STREAM\z|INVOCATION_ID\z)/.freeze
        TIMEOUT = 300
        RETRY_SECONDS = 180
        # Until the storage has answered once, a wrong address is as likely as a brief fault.
        FIRST_RETRY_SECONDS = 15
        NO_FOLDER = 3
        DENIED = /AccessDenied|Forbidden|status ?code: 403|permission denied|not permitted|read-only file/i.freeze
        COLD = /Object in GLACIER|InvalidObjectState/.freeze
        UNDECRYPTABLE = Regexp.union('failed to authenticate decrypted block', 'bad magic string',
                                     'too short to be encrypted', 'truncated block header').freeze
        # A connection that breaks, or a file whose last block does not decrypt.
        SHORT = 'unexpected EOF'
        BLOCK = 65_536
        # What encryption adds to a file, and to each block.
        HEADER = 32
        BLOCK_HEADER = 16
        # What it appends to the name of an encrypted file.
        SUFFIX = '.bin'
        ADVICE = {
          /no space left|quota exceeded|SSH_FX_FAILURE/i => 'if its disk is full, make room or keep fewer backups',
          /knownhosts/ => "list all of the server's host keys in sftp_host_keys ('ssh-keyscan' prints them)",
          /unable to authenticate/ => 'check the user, and sftp_private_key or sftp_password',
          /NoSuchBucket/ => 'create the bucket',
          COLD => "retrieve the files from cold storage with the provider's tools",
          /crypted hash differ/ =>
            'if the bucket encrypts with KMS, set s3-server-side-encryption and s3-sse-kms-key-id in rclone_options',
          /ExpiredToken|InvalidToken/ => 'renew s3_session_token and its access key',
          /to open.*SignatureDoesNotMatch/ =>
            'the service changes a signed header, as Google does: set s3-provider or s3-v2-auth in rclone_options',
          # Newer versions sign that header in every request.
          /api error SignatureDoesNotMatch/ =>
            'check s3_access_key_id and s3_secret_access_key. If the service changes a signed header, as Google ' \
            'does, set s3-provider or s3-v2-auth in rclone_options',
          /proxyconnect|Proxy ?Authentication/ => 'check s3_proxy',
          /x509:/ => "add the server's CA to the system's trust store, or set ca-cert in rclone_options",
          /InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied|Forbidden/ =>
            'check s3_access_key_id, s3_secret_access_key and the permissions of that key',
          /BadRequest/ => 'check s3_region, and with a temporary key renew s3_session_token',
          /permission denied|read-only file system/i => 'allow this member to read and write there',
          /dial tcp|timeout|timed out|no progress|connection re/i => 'check that this member can reach it'
        }.freeze

        # The size of the contents of an encrypted file; 0 if none has this size.
        def self.decrypted_size(bytes)
          blocks, rest = (bytes - HEADER).divmod(BLOCK_HEADER + BLOCK)
          return 0 if blocks.negative? || rest.between?(1, BLOCK_HEADER)

          (blocks * BLOCK) + [rest - BLOCK_HEADER, 0].max
        end

        class << self
          # Words before each program that touches a repository, or nil
          attr_accessor :wrapper
        end

        def initialize(config, location)
          @config = config
          @location = location
          @options = RcloneOptions.new(DEFAULTS.merge(config.rclone_options))
        end

        # How rclone names a path of the repository.
        def remote(path = '')
          "repository:#{path}"
        end

        def command(*arguments, attempts: 3)
          ['rclone', *OPTIONS, "--low-level-retries=#{attempts}", *arguments]
        end

        # The encrypted files, as they are stored. Without the slash rclone asks for an object with the folder's name,
        # which a key for only that folder must not.
        def raw_remote
          "storage:#{@location.path}#{'/' if @location.kind == :s3}"
        end

        # Repeats the call while it fails for a temporary reason.
        def try(*arguments, timeout: TIMEOUT)
          retries = Retries.new(retry_seconds)
          loop do
            result = once(*arguments, timeout: timeout)
            return result if result.ok? || result.timed_out
            return result unless result.err.match?(Retries::TEMPORARY) && retries.pause
          end
        end

        def once(*arguments, timeout:)
          result = execute(*command(*arguments), timeout: timeout, env: environment)
          @answered = true if result.ok?
          result
        end

        # A mount does its own retries.
        def retry_seconds
          return 0 if @location.kind == :folder

          @answered ? RETRY_SECONDS : FIRST_RETRY_SECONDS
        end

        # Runs any program that uses the storage. Here +timeout+ always counts seconds without progress.
        def execute(*command, timeout:, **options)
          Command.run(*Rclone.wrapper, *command, timeout: @stall = Command::Stall.new(timeout), **options)
        ensure
          @stall = nil
        end

        # For how many seconds the current program has made no progress. Another thread may ask.
        def waiting
          @stall&.activity&.idle || 0
        end

        def run(action, *arguments, timeout: TIMEOUT)
          result = try(*arguments, timeout: timeout)
          result.ok? ? result.out : raise(error(action, result.complaint))
        end

        # From one local directory into another.
        def decrypt(source, target, timeout:)
          execute(*command('copy', '--no-check-dest', remote, target),
                  timeout: timeout, env: environment.merge(variables('REPOSITORY', remote: source)))
        end

        # +action+: such as 'write to'. +output+: what rclone has printed.
        def error(action, output)
          advice = ADVICE.find { |pattern, _| output.match?(pattern) }&.last
          kind = output.match?(DENIED) ? Denied : Error
          kind.new("cannot #{action} the repository #{@location}: #{reason(output)}", advice)
        end

        def environment
          @environment ||= begin
            crypt = { type: 'crypt', remote: raw_remote, password: obscure(@config.key), filename_encryption: 'off' }
            storage = send(@location.kind).merge(@options.backend(@location.kind))
            ENV.keys.grep(INHERITED).to_h { |name| [name, nil] }
               .merge({ 'AWS_EC2_METADATA_DISABLED' => 'true' }, proxy, @options.environment,
                      variables('REPOSITORY', crypt), variables('STORAGE', storage))
          end
        end

        def inspect
          "#<#{self.class} #{@location}>"
        end

        private

        # After a failed deletion, the last message only counts the files.
        def reason(output)
          last = output[/Couldn't delete: (.*)/, 1] ||
                 output.lines.grep(/\S/).last(3).join(' ').split(%r{\d{4}/\d\d/\d\d \d\d:\d\d:\d\d }).last.to_s
          last.gsub(/\s+/, ' ').sub(/\A(NOTICE: |CRITICAL: )?Failed to .*?: (?=\S)(last error was: )?/, '')
              .strip[0, 400]
        end

        def proxy
          url = @config.s3_proxy
          url ? { 'HTTP_PROXY' => url, 'HTTPS_PROXY' => url, 'NO_PROXY' => nil, 'no_proxy' => nil } : {}
        end

        def variables(remote, options)
          options.compact.to_h { |name, value| ["RCLONE_CONFIG_#{remote}_#{name.upcase}", value.to_s] }
        end

        def folder
          { type: 'local', no_set_modtime: true }
        end

        # The service checks each upload against its Content-MD5. rclone's own checks after it fail with KMS, and
        # where versions cannot be read.
        def s3
          { type: 's3', provider: @config.s3_endpoint.match?(/\.amazonaws\.com\b/) ? 'AWS' : 'Other', env_auth: false,
            endpoint: @config.s3_endpoint, region: @config.s3_region, access_key_id: @config.s3_access_key_id,
            secret_access_key: @config.s3_secret_access_key, session_token: @config.s3_session_token,
            no_check_bucket: true, no_head: true, use_multipart_etag: false, upload_concurrency: 3 }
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
