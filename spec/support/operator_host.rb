# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'
require_relative 'privileges'

# Runs commands as on a host whose agent has a certificate of a Daemon's CA, and has downloaded this module's plugins.
# Its settings take the place of /etc/puppet in a mount namespace, since a task has no option for them.
class OperatorHost
  ROOT = File.expand_path('../..', __dir__)
  # The commands are those of Debian's Puppet. The gem has other paths than /etc/puppet.
  WITHOUT_BUNDLE = 'PATH=$(echo "$PATH" | sed "s|$GEM_HOME/bin:||"); ' \
                   'unset GEM_HOME GEM_PATH RUBYOPT RUBYLIB BUNDLER_SETUP'

  attr_reader :directory

  # +server+: the host of the default orchestrator. Without one, a command that names none connects nowhere.
  def initialize(daemon, identity = daemon.own, server: 'not a host')
    @directory = Dir.mktmpdir('operator-host')
    write('etc/puppet.conf', <<~TEXT)
      [main]
      certname = #{identity.first.subject.to_a.first[1]}
      server = #{server}
      hostcert = #{write('host.pem', identity.first.to_pem)}
      hostprivkey = #{write('host.key', identity.last.to_pem)}
      localcacert = #{daemon.ca}
      certificate_revocation = false
      #{%w[codedir libdir logdir rundir ssldir vardir].map { |name| "#{name} = #{path(name)}" }.join("\n")}
    TEXT
    File.symlink(File.join(ROOT, 'lib'), path('libdir'))
    @mounts = { '/etc/puppet' => path('etc') }
  end

  def remove
    FileUtils.remove_entry(directory)
  end

  def path(name)
    File.join(directory, name)
  end

  def write(name, text)
    FileUtils.mkdir_p(File.dirname(path(name)))
    File.write(path(name), text, perm: 0o700)
    path(name)
  end

  # Commands see +source+ at +target+.
  def mount(source, target)
    @mounts[target] = source
  end

  # The arguments for Process.spawn
  def command(*words)
    Privileges.need(:user_namespaces)
    script = 'while [ "$1" != -- ]; do mount --bind "$2" "$1"; shift 2; done; shift; exec "$@"'
    script = "#{WITHOUT_BUNDLE}; #{script}" if ENV.key?('BUNDLE_BIN_PATH')
    ['unshare', '--map-root-user', '--mount', 'sh', '-ec', script, 'sh', *@mounts.flatten, '--', *words]
  end

  # [exit code, standard output, standard error]
  def run(*words, environment: {}, **options)
    out, err, status = Open3.capture3(environment, *command(*words), **options)
    [status.exitstatus, out.force_encoding(Encoding::UTF_8), err.force_encoding(Encoding::UTF_8)]
  end
end
