# frozen_string_literal: true

require 'open3'
require 'tmpdir'

RSpec.describe 'the Ruby that a Puppet Server loads' do
  root = File.expand_path('../..', __dir__)
  # It prints what one process makes of a day in each environment, and then whether PuppetX exists.
  server = <<~'RUBY'
    require 'puppet'
    Puppet.initialize_settings(["--environmentpath=#{ARGV.shift}"])
    Puppet.settings.preferred_run_mode = :server
    ARGV.each do |name|
      facts = Puppet::Node::Facts.new('a', 'os' => { 'family' => 'Debian' }, 'networking' => { 'ip' => '192.0.2.1' })
      node = Puppet::Node.new('a', environment: name, facts: facts)
      node.trusted_data = { 'certname' => 'a' }
      puts Puppet::Parser::Compiler.compile(node).resource('Galera_backup[b]')[:settings]['keep_for']
      types = Dir.children("#{node.environment.module('galera').path}/lib/puppet/type")
      Puppet.override(current_environment: node.environment) { types.each { |file| Puppet::Type.type(file[/\w+/]) } }
    end
    p Object.const_defined?(:PuppetX)
  RUBY

  it 'is that of each environment, and defines nothing that an earlier release uses' do
    Dir.mktmpdir do |folder|
      %w[production branch].each do |name|
        copy, manifests = FileUtils.mkdir_p(%W[#{folder}/#{name}/modules/galera #{folder}/#{name}/manifests])
        FileUtils.cp_r(Dir["#{root}/{lib,manifests,types,plans,data,files,templates,hiera.yaml,metadata.json}"], copy)
        File.write("#{manifests}/site.pp", <<~PUPPET)
          class { 'galera::member': cluster => 'c' }
          galera::backup { 'b': cluster => 'c', key => Sensitive('k'), keep_for => '1d' }
        PUPPET
      end
      duration = "#{folder}/branch/modules/galera/lib/puppet_x/galera/system/duration.rb"
      File.write(duration, File.read(duration).sub('=> 86_400', '=> 7'))
      output, errors, = Open3.capture3(RbConfig.ruby, '-e', server, folder,
                                       *%w[production branch production])
      expect(output.split).to eq(%w[86400 7 86400 false]), output + errors
    end
  end
end
