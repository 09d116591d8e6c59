# frozen_string_literal: true

# For `puppetserver ruby`: compiles a member's catalog as a Puppet Server in FIPS mode does, whose Ruby cannot load
# OpenSSL. Prints the admission that each key signs.
#
#   puppetserver ruby without_openssl.rb MODULEPATH KEY CERTIFICATE [KEY CERTIFICATE]...

require 'tmpdir'

Dir.mktmpdir do |directory|
  File.write(File.join(directory, 'openssl.rb'), "raise LoadError, 'no OpenSSL in FIPS mode'\n")
  $LOAD_PATH.unshift(directory)
  require 'puppet'
  abort 'Puppet does not take this for FIPS mode' unless Puppet::Util::Platform.jruby_fips?

  Puppet.initialize_settings(['--confdir', directory, '--vardir', directory, '--certname', 'puppet'])
  Puppet.settings.preferred_run_mode = :server # in which types do not load their providers
  Puppet::Util::Log.newdestination(:console)
  Puppet::Util::ExecutionStub.set { raise 'this Ruby cannot fork' } # so plans are not checked
  Puppet[:code] = "galera::host { 'member': cluster => 'shop', address => '192.0.2.1' }"
  modulepath, *files = ARGV
  types = Dir.children("#{modulepath}/galera/lib/puppet/type").map { |file| File.basename(file, '.rb').to_sym }
  files.each_slice(2) do |key, certificate|
    Puppet[:hostprivkey] = key
    Puppet[:hostcert] = certificate
    environment = Puppet::Node::Environment.create(:production, [modulepath])
    facts = Puppet::Node::Facts.new('db1', 'networking' => { 'ip' => '192.0.2.1' })
    node = Puppet::Node.new('db1', environment: environment, facts: facts)
    node.trusted_data = { 'certname' => 'db1', 'authenticated' => 'remote', 'extensions' => {} }
    catalog = Puppet.override(current_environment: environment) do
      types.each { |type| Puppet::Type.type(type) or abort "the type #{type} does not load" }
      Puppet::Parser::Compiler.compile(node)
    end
    puts "admission #{catalog.resource('Plan_process', 'Galera::Host[member]')[:admission]}"
  end
end
