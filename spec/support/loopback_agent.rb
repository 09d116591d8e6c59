# frozen_string_literal: true

require 'fileutils'
require 'rbconfig'
require_relative 'daemon'
require_relative 'native_library'
require_relative 'node'

# A node of a rolling group whose runs are real `puppet apply` processes, with a Daemon as their orchestrator. Its
# service only counts its restarts.
class LoopbackAgent
  # The folder for `--modulepath`
  def self.install_module(directory)
    FileUtils.mkdir_p(target = "#{directory}/modules/galera")
    %w[manifests functions types plans metadata.json].each do |part|
      FileUtils.cp_r(Dir["#{NativeLibrary::ROOT}/#{part}"], target)
    end
    Node.write_plugins("#{target}/lib", native: true)
    FileUtils.mkdir_p("#{target}/files")
    File.symlink(File.dirname(Daemon::PROGRAM), "#{target}/files/bin")
    File.dirname(target)
  end

  attr_reader :certname

  # The daemon must have the certname among its `compilers`, since the node signs its own admission.
  def initialize(daemon, certname, modules)
    @daemon = daemon
    @certname = certname
    @modules = modules
    @runs = 0
    certificate, key = daemon.identity(certname)
    { 'host.pem' => certificate.to_pem, 'host.key' => key.to_pem, 'restarts' => '', 'puppet' => Node::COMMAND,
      "vardir/client_yaml/facts/#{certname}.yaml" => facts }.each do |name, text|
      daemon.file("#{certname}/#{name}", text)
    end
  end

  def path(name)
    File.join(@daemon.directory, certname, name)
  end

  def restarts
    File.readlines(path('restarts')).size
  end

  # A Node::Running. A +setting+ that differs from the last one notifies the service.
  def start(setting: nil, wait: 120)
    File.write(path('site.pp'), manifest(setting, wait))
    log = path("log.#{@runs += 1}")
    environment = NativeLibrary.environment.merge('NODE_LIB' => "#{@modules}/galera/lib")
    pid = spawn(environment, RbConfig.ruby, path('puppet'), 'apply', *settings, path('site.pp'), %i[out err] => log)
    Node::Running.new(pid, log, path(''))
  end

  # The output of a run without failures or warnings
  def run(**options)
    running = start(**options)
    raise running.output unless running.wait.zero? && !running.output.match?(/^(Error|Warning): (?!Facter)/)

    running.output
  end

  private

  def facts
    "--- !ruby/object:Puppet::Node::Facts\nname: #{certname}\nvalues: { clientcert: #{certname} }\n"
  end

  def manifest(setting, wait)
    <<~PUPPET
      #{"file { '#{path('web.conf')}': content => '#{setting}', notify => Service['web'] }" if setting}
      service { 'web': ensure => running, provider => base, status => '/bin/true', restart => 'echo >> #{path('restarts')}' }
      galera::rolling_service { 'web':
        group => 'web', wait => #{wait}, health_command => 'true', orchestrator_url => 'https://localhost:#{@daemon.port}',
      }
    PUPPET
  end

  def settings
    places = %w[vardir confdir codedir rundir logdir publicdir].flat_map { |name| ["--#{name}", path(name)] }
    [*places, '--color=false', '--modulepath', @modules, '--certname', certname, '--hostcert', path('host.pem'),
     '--hostprivkey', path('host.key'), '--localcacert', @daemon.ca, '--certificate_revocation', 'false',
     '--facts_terminus', 'yaml']
  end
end
