# frozen_string_literal: true

require 'json'
require 'open3'
require 'rbconfig'
require 'tmpdir'

# In a process of its own: it changes Puppet's autoloader.
RSpec.describe 'files/quick_autoload.rb' do
  file = File.expand_path('../../../files/quick_autoload.rb', __dir__)

  around do |example|
    Dir.mktmpdir('autoload') do |directory|
      @directory = directory
      Dir.mkdir("#{directory}/demo")
      example.run
    end
  end

  def write(name, text)
    File.write("#{@directory}/demo/#{name}.rb", text)
  end

  # What the script prints, by `p`, after each of these files is loaded first.
  def evaluate(script, *first)
    words = ["-I#{@directory}", *first.flat_map { |one| ['-e', "require '#{one}'"] }, '-e', <<~RUBY]
      require 'puppet'
      Puppet.initialize_settings(["--confdir=#{@directory}", "--vardir=#{@directory}"])
      Puppet::Util::Log.newdestination(:console)
      ENVIRONMENT = Puppet::Node::Environment.create(:demo, [])
      LOADER = Puppet::Util::Autoload
      def load_demo(name)
        LOADER.load_file("demo/\#{name}", ENVIRONMENT)
      end
      $count = 0
      #{script}
    RUBY
    said, status = Open3.capture2e(RbConfig.ruby, *words)
    raise said unless status.success?

    said.gsub(/\e\[[\d;]*m/, '')
  end

  it 'has Ruby itself add the files that Puppet loads to its list, each once' do
    write('one', '$count += 1; p $LOADED_FEATURES.include?(__FILE__)')
    script = "p load_demo('one'), require('demo/one'), $count, LOADER.loaded?('demo/one'), " \
             "$LOADED_FEATURES.count { |one| one.end_with?('/demo/one.rb') }"
    expect(evaluate(script, file)).to eq("false\ntrue\nfalse\n1\ntrue\n1\n")
    expect(evaluate(script)).to start_with("true\n") # Puppet does so beforehand
  end

  it 'loads a file again that has changed' do
    write('one', '$count += 1')
    expect(evaluate("load_demo('one'); load_demo('one'); p $count", file)).to eq("2\n")
  end

  it 'knows no file that is not there' do
    expect(evaluate("p load_demo('none')", file)).to eq("false\n")
  end

  ['raise "no luck"', 'require "no/such/library"', 'def ('].each do |broken|
    it "reports what is wrong with a file as Puppet does: #{broken}" do
      write('broken', broken)
      script = "begin; load_demo('broken'); rescue Puppet::Error => e; puts e.message; end"
      expect(evaluate(script, file).lines.last).to eq(evaluate(script).lines.last)
      expect(evaluate(script, file)).to include('Could not autoload demo/broken')
    end
  end
end
